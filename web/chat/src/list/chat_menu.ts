import type { Conversation } from "../client.js";
import { contactItems } from "../people/contacts.js";
import { reportItem } from "../people/report.js";
import { isMuted } from "../state/chat_list.js";
import type { Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { openMenu, openMuteMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";

export function openChatMenu(at: Point, session: Session, conversation: Conversation, first: MenuItem[] = []): void {
  const { info, peer } = conversation;
  const change = (what: Parameters<Conversation["change"]>[0]) => attempt(conversation.change(what));
  const items: MenuItem[] = !info ? [] : [
    info.unread > 0 && ["checks", t("markRead"), () => attempt(conversation.read())],
    ["pin", t(info.pinned ? "unpin" : "pin"), () => change({ pinned: !info.pinned })],
    isMuted(info) ? ["bell", t("unmute"), () => change({ muted_until: 0 })]
      : ["mute", t("mute"), () => openMuteMenu(at, until => change({ muted_until: until }))],
    [info.hidden ? "eye" : "hide", t(info.hidden ? "unhideChat" : "hideChat"), () => change({ hidden: !info.hidden })],
  ];
  openMenu(at, [...first, ...items, ...peer ? contactItems(session, peer)
    : [reportItem("reportRoom", (reason, text) => conversation.report(reason, { text }), conversation.sealed)]]);
}
