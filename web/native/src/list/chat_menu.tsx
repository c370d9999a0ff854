import type { ReactElement } from "react";

import type { Conversation } from "../../../client/src/index.js";
import { deletedName } from "../../../client/src/internal.js";
import { isMuted } from "../../../client/src/list.js";
import { blockItem, reportItem } from "../people/safety.js";
import { t } from "../shared.js";
import { useChatState } from "../state.js";
import { mutePage, Sheet, type Page } from "../ui/sheet.js";

/** An open conversation would be marked as read again, so only the list offers the marks. */
export function ChatMenu({ conversation, inList, onClose }:
  { conversation: Conversation; inList?: boolean; onClose: () => void }): ReactElement {
  const state = useChatState();
  const { info, peer, sealed } = conversation;
  const title = state.people.titleOf(conversation);
  const change = (what: Parameters<Conversation["change"]>[0]) => conversation.change(what);
  const settings: Page["items"] = info && [
    inList && (info.unread > 0 || info.unread_from
      ? { icon: "checks", label: t("markRead"), run: () => conversation.read() }
      : info.head > 0 && { icon: "unread", label: t("markUnread"), run: () => change({ unread_from: info.head }) }),
    { icon: "pin", label: t(info.pinned ? "unpin" : "pin"), run: () => change({ pinned: !info.pinned }) },
    isMuted(info) ? { icon: "bell", label: t("unmute"), run: () => change({ muted_until: 0 }) }
      : { icon: "mute", label: t("mute"), opens: mutePage(title, muted_until => change({ muted_until })) },
  ];
  const safety: Page["items"] = !peer
    ? [reportItem("reportRoom", (reason, text) => conversation.report(reason, { text }), sealed)]
    : peer === state.chat.user || peer === deletedName ? []
      : [reportItem("reportPerson", (reason, text) => state.chat.report(peer, reason, text)), blockItem(state, peer)];
  return <Sheet label={t("chatOptions")} subject={{ conversation }} onClose={onClose}
    page={{ title, items: [...settings ?? [], ...safety] }} />;
}
