// Views keep their messages current. These functions are for messages that are in no view.

import type { Chat, Conversation, Message } from "../index.js";
import { revised, tombstone } from "../wire/messages.js";
import type { Stop } from "./observable.js";

export interface Change {
  seq: number;
  isGone: boolean;
  /** Takes the message with that seq, and returns it as it is now. */
  apply: (message: Message) => Message;
}

/** Reports the messages that are edited, recalled or hidden. */
export function onChange(chat: Chat, conversation: Conversation, listener: (change: Change) => void): Stop {
  const stops = [
    conversation.on("revision", revision => {
      const { target: seq, change } = revision;
      if (change === "edit" || change === "recall")
        listener({ seq, isGone: change === "recall", apply: message => revised(message, revision) });
    }),
    chat.on("push", ({ member, value }) => {
      if (member === "hidden" && value.conversation === conversation.id)
        value.seqs.forEach(seq => listener({ seq, isGone: true, apply: message => tombstone(message, "hidden") }));
    }),
  ];
  return () => stops.forEach(stop => stop());
}

/** A device that was offline may have missed changes. */
export const onOnline = (chat: Chat, action: () => void): Stop =>
  chat.on("state", ({ name }) => name === "online" && action());
