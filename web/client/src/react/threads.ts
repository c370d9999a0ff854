import { useMemo } from "react";

import type { Conversation, Shown, Thread } from "../index.js";
import { followedThreads, OpenThread } from "../internal.js";
import { none, useChatState, useSnapshot } from "./stores.js";

export interface ThreadState {
  root: Shown | undefined;
  /** Oldest first. */
  replies: readonly Shown[];
  hasOlder: boolean;
  older: () => Promise<boolean>;
  /** Undefined until the node has answered. */
  following: boolean | undefined;
  follow: (following?: boolean) => Promise<void>;
  /** The seq of the last reply while that is unread, else 0. */
  lastUnread: number;
  markRead: () => void;
}

/** Returns the thread of the message with this seq. */
export function useThread(conversation: Conversation, seq: number): ThreadState {
  const state = useChatState();
  const thread = useMemo(() => new OpenThread(state.chat, conversation, seq), [state, conversation, seq]);
  return useSnapshot(thread, () => {
    const { root, replies, hasOlder, older, following, follow, lastUnread, markRead } = thread;
    return { root, replies, hasOlder, older, following, follow, lastUnread, markRead };
  });
}

/** Returns the threads that the user follows, newest root first. */
export function useThreads(conversation: Conversation | undefined):
  { threads: readonly Thread[]; loaded: boolean; error: Error | undefined } {
  const state = useChatState();
  const store = useMemo(() => conversation && followedThreads(state.chat, conversation), [state, conversation]);
  return useSnapshot(store, () => ({ threads: store?.value ?? none, loaded: !!store?.value, error: store?.error }));
}
