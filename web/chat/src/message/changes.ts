import { useEffect } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useSession } from "../state/session.js";

/** Reports the edits and deletions of a conversation, for messages that are in no view. It keeps its first listener. */
export function useChanges(conversation: Conversation, changed: (seq: number, isGone: boolean) => void): void {
  const { chat } = useSession();
  useEffect(() => conversation.on("revision", ({ target, change }) => {
    if (change === "edit" || change === "recall")
      changed(target, change === "recall");
  }), []);
  useEffect(() => chat.on("push", ({ member, value }) => {
    if (member === "hidden" && value.conversation === conversation.id)
      value.seqs.forEach(seq => changed(seq, true));
  }), []);
}
