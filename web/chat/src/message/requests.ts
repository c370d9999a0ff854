// The requests about a message that need more than one call of the SDK.

import type { Conversation, Reason, Said, Shown } from "../client.js";
import { errorCode } from "../texts/index.js";

export const quickReactions = ["👍", "❤️", "😂", "🎉", "😮"];
export const reportReasons: Reason[] = ["spam", "abuse", "threat", "sexual", "minor", "illegal", "other"];
/** A report takes 1 KiB of text. */
const quotedLength = 150;

export function reactOrUndo(conversation: Conversation, { seq, reacted }: Shown, reaction: string): Promise<unknown> {
  const remove = () => conversation.unreact(seq, reaction);
  return reacted?.includes(reaction) ? remove() : conversation.react(seq, reaction).catch((error: unknown) => {
    if (errorCode(error) !== "unchanged") // The user's earlier reaction need not be in the view.
      throw error;
    return remove();
  });
}

/** A live room stores nothing, so there the report quotes the message. */
export function reportMessage(conversation: Conversation, { seq, sender, text }: Said, reason: Reason, note: string) {
  return conversation.report(reason, seq > 0 ? { seqs: [seq], text: note }
    : { user: sender, text: `“${text?.slice(0, quotedLength) ?? ""}” ${note}` });
}
