import { useEffect } from "preact/hooks";

import { onChange, onOnline, type Conversation } from "../client.js";
import { useSession } from "../state/session.js";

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
