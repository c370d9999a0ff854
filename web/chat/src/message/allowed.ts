// Decides which actions on a message the node would accept from the user.

import type { Said } from "../client.js";
import { deletedName } from "../people/names.js";
import { mayOutrank } from "../room/ranks.js";
import type { Room } from "../state/room.js";
import type { Session } from "../state/session.js";

const hourUs = 3600e6;
/** As `edit_within` and `recall_within` in schema/limits/messages.hpp. */
const [editWithinUs, recallWithinUs] = [24 * hourUs, 48 * hourUs];

export function allowedActions({ chat, people, keys }: Session, room: Room, message: Said) {
  const { peer = "", sealed } = room.conversation;
  const { seq, sender, poll, tally } = message;
  const own = sender === chat.user;
  const age = chat.now() - message.time;
  const stored = seq > 0; // Nothing can refer to a waiting or live message.
  const open = stored && peer !== deletedName && !people.isBlocked(peer) && (!sealed || !!keys.present);
  const isOpenPoll = !!poll && !tally?.ended && (poll.ends ?? Infinity) > chat.now() && !sealed;
  return {
    react: open && room.may("react"),
    quote: open && room.may("write"),
    replyInThread: open && room.may("reply"),
    edit: open && own && message.text !== undefined && !poll && age < editWithinUs && room.may("edit"),
    endPoll: open && isOpenPoll && room.may(own ? "write" : "recall_others"),
    pin: stored && room.may("pin"),
    recall: stored && (own ? age < recallWithinUs && room.may("recall_own")
      : room.may("recall_others") && mayOutrank(room, sender)),
  };
}
