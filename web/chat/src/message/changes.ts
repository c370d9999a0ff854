import { useEffect } from "preact/hooks";

import { onChange, onOnline, type Conversation } from "../client.js";
import { useSession } from "../state/session.js";
import { useLoad } from "../ui/hooks.js";

/**
 * Reports the edits and deletions of a conversation, for messages that are in no view. `missed` is called after a
 * reconnect. It keeps its first listeners.
 */
export function useChanges(conversation: Conversation, changed: (seq: number, isGone: boolean) => void,
  missed?: () => void): void {
  const { chat } = useSession();
  useEffect(() => onChange(chat, conversation, ({ seq, isGone }) => changed(seq, isGone)), []);
  useEffect(() => missed && onOnline(chat, missed), []);
}

/** Loads the votes or reactions of a message, and again when one of the user's own changes in the outbox. */
export function useResponses<Value>(conversation: Conversation, seq: number, load: () => Promise<Value>) {
  const { outbox } = useSession().chat;
  const loaded = useLoad(load);
  useEffect(() => outbox.on("change", entry =>
    entry.conversation === conversation.id && entry.fields.target === seq && loaded.reload()), []);
  return loaded;
}
