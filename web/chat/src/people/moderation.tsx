import { h } from "preact";

import { isMuted, type Conversation } from "../client.js";
import { dialogOnDemand } from "../parts/on_demand.js";
import { mayActOn } from "../room/ranks.js";
import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { t } from "../texts/index.js";
import { openMuteMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";

const Ban = dialogOnDemand(all => all.Ban);

/**
 * What the user may do about the author of a message in this room. It offers the undo of a mute or a ban that is known:
 * a large room loads only its first members, and the bans need `see_log`.
 */
export function moderationItems(at: Point, room: Room, author: string): MenuItem[] {
  // Only a user who sees the room's log gets a push.
  const change = (what: Parameters<Conversation["changeMembers"]>[1], success?: string) =>
    attempt(room.conversation.changeMembers([author], what).then(() => inBackground(room.load())), success);
  const mute = (muted_until: number | "forever") => change({ muted_until }, t("authorMuted"));
  const member = room.members.find(({ name }) => name === author);
  const isBanned = room.banned.some(({ name }) => name === author);
  return mayActOn(room, author) ? [
    room.may("mute") && !isBanned && (isMuted(member) ? ["bell", t("unmuteMember"), () => change({ muted_until: 0 })]
      : ["mute", t("muteAuthor"), () => openMuteMenu(at, mute)]),
    room.may("ban") && (isBanned ? ["check", t("unban"), () => change({ change: "unban" })]
      : ["ban", t("banAuthor"), () => openOverlay(() => <Ban room={room} names={[author]} />)]),
  ] : [];
}
