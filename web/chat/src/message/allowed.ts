// Decides which actions on a message the node would accept from the user.

import type { ChatState, Room, Said } from "../client.js";
import { deletedName } from "../people/names.js";
import { mayActOn, mayOutrank } from "../room/ranks.js";

const hourUs = 3600e6;
/** As `edit_within` and `recall_within` in schema/limits/messages.hpp. */
const [editWithinUs, recallWithinUs] = [24 * hourUs, 48 * hourUs];

interface User extends Pick<ChatState, "chat" | "people"> {
  keys: { present?: boolean };
}

export function allowedActions({ chat, people, keys }: User, room: Room, message: Said) {
  const { peer = "", sealed } = room.conversation;
  const { seq, sender, poll, tally } = message;
  const own = sender === chat.user;
  const age = chat.now() - message.time;
  const stored = seq > 0; // Nothing can refer to a waiting or live message.
  const open = stored && peer !== deletedName && !people.isBlocked(peer) && (!sealed || !!keys.present);
  const isLive = room.conversation.info?.kind === "live" && !stored && !!chat.state.channels;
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
    clearLive: isLive && (own ? room.may("recall_own") : mayActOn(room, sender) && room.may("recall_others")),
  };
}
