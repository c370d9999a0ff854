import type { Conversation, Said, Shown } from "../client.js";
import type { Room } from "../state/room.js";

export interface MessageProps {
  conversation: Conversation;
  message: Shown & Said;
  tabIndex?: number;
}

/** The props of a part of a message that offers actions. */
export interface ActiveProps extends MessageProps {
  room: Room;
}
