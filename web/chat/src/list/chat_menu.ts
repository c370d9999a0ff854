import { isMuted, type Conversation, type Notify } from "../client.js";
import { contactItems } from "../people/contacts.js";
import { reportItem } from "../people/report.js";
import { conversationAt, navigate, routeOf } from "../state/route.js";
import type { Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { openChoice, openMuteMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";
import { activeSurface } from "../ui/surface.js";

const levels: Notify[] = ["all", "mentions", "none"];

/** Opening a chat removes the mark, so this closes it. */
export function markUnread({ chat }: Session, conversation: Conversation, from: number): void {
  const surface = activeSurface()!;
  if (conversationAt(chat, routeOf(surface.address.path())) === conversation) {
    surface.closedAsUnread = conversation;
    navigate("");
  }
  attempt(conversation.change({ unread_from: from }));
}

export function chatItems(at: Point, session: Session, conversation: Conversation): MenuItem[] {
  const { info, peer } = conversation;
  const change = (what: Parameters<Conversation["change"]>[0]) => attempt(conversation.change(what));
  const hasList = activeSurface()?.layout !== "chat";
  const items: MenuItem[] = !info ? [] : [
    info.unread > 0 || info.unread_from ? ["checks", t("markRead"), () => attempt(conversation.read())]
      : hasList && info.head > 0 && ["unread", t("markUnread"), () => markUnread(session, conversation, info.head)],
    hasList && ["pin", t(info.pinned ? "unpin" : "pin"), () => change({ pinned: !info.pinned })],
    isMuted(info) ? ["bell", t("unmute"), () => change({ muted_until: 0 })]
      : ["mute", t("mute"), () => openMuteMenu(at, until => change({ muted_until: until }))],
    ["bell", t("notifyFor"), () => openChoice(at, t("notifyLead"), levels.map(level => [level, t(`notify_${level}`)]),
      info.notify ?? "all", notify => change({ notify }))],
    hasList && [info.hidden ? "eye" : "hide", t(info.hidden ? "unhideChat" : "hideChat"),
      () => change({ hidden: !info.hidden })],
  ];
  return [...items, ...peer ? contactItems(session, peer)
    : [reportItem("reportRoom", (reason, text) => conversation.report(reason, { text }), conversation.sealed)]];
}
