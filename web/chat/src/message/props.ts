import type { Conversation, Said, Shown } from "../client.js";

export interface MessageProps {
  conversation: Conversation;
  message: Shown & Said;
  tabIndex?: number;
}
