import { isMuted, type ChatState, type Room } from "../client.js";
import { deletedName } from "../people/names.js";
import type { TextKey } from "../texts/index.js";

export function whyReadOnly({ people }: Pick<ChatState, "people">, room: Room): TextKey | undefined {
  if (people.isBlocked(room.conversation.peer ?? ""))
    return "youBlocked";
  if (room.conversation.peer) // A direct chat whose stay has ended opens again with the user's next message.
    return room.conversation.peer === deletedName ? "peerDeleted" : undefined;
  if (room.isDissolved)
    return "error_dissolved";
  if (room.conversation.info?.last_seq && !room.conversation.isOnlyWatched)
    return "error_not_member";
  if (isMuted(room.me))
    return "youAreMuted";
  return room.isQuiet ? "quiet" : undefined;
}
