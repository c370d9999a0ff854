import { h } from "preact";

import { dialogOnDemand } from "../parts/on_demand.js";
import { mayActOn } from "../room/ranks.js";
import type { Room } from "../state/room.js";
import { t } from "../texts/index.js";
import { openMuteMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";

const Ban = dialogOnDemand(all => all.Ban);

/** What the user may do about the author of a message in this room. */
export function moderationItems(at: Point, room: Room, author: string): MenuItem[] {
  const mute = (muted_until: number | "forever") =>
    attempt(room.conversation.changeMembers([author], { muted_until }), t("authorMuted"));
  return mayActOn(room, author) ? [
    room.may("mute") && ["mute", t("muteAuthor"), () => openMuteMenu(at, mute)],
    room.may("ban") && ["ban", t("banAuthor"), () => openOverlay(() => <Ban room={room} names={[author]} />)],
  ] : [];
}
