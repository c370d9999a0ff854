import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from "react";

import type { GrowingText } from "../growing.js";
import type { Conversation, ParleyError, Shown, State, View, ViewOptions } from "../index.js";
import { Activity, conversationError, draftKey } from "../internal.js";
import { LiveList, type ListState, type LiveListOptions } from "../list.js";
import { useChat } from "./provider.js";
import { none, useChatState, useSnapshot, useUntilLogout } from "./stores.js";

/** Returns the state of the connection. */
export function useConnection(): State {
  const chat = useChat();
  const subscribe = useCallback((listener: () => void) => chat.on("state", listener), [chat]);
  return useSyncExternalStore(subscribe, () => chat.state, () => chat.state);
}

/** Returns the live list, and a function that loads its next page. `options` need not be the same object each time. */
export function useConversations(options: LiveListOptions = {}): ListState & { more: () => Promise<boolean> } {
  const chat = useChat();
  const list = useMemo(() => new LiveList(chat, options), [chat, JSON.stringify(options)]);
  const state = useSyncExternalStore(list.subscribe, list.get, list.get);
  return useMemo(() => ({ ...state, more: () => list.more() }), [list, state]);
}

export interface Messages {
  /** Oldest first. */
  messages: readonly Shown[];
  /** The first page is in, or without a connection what was cached. */
  loaded: boolean;
  /** Why the node refuses the history, as for a room that the user has not joined. */
  error?: ParleyError;
  /** Loads earlier messages. False: that was the beginning. */
  older: () => Promise<boolean>;
  /** For `jump` and the like. It is undefined in the first render for a conversation. */
  view?: View;
}

const noMessages: Messages = { messages: [], loaded: false, older: () => Promise.resolve(false) };

/** Returns the last messages of a conversation, and keeps them current. */
export function useMessages(conversation: Conversation | undefined, options: ViewOptions = {}): Messages {
  const open = useUntilLogout(conversation);
  const subject = useMemo(() => ({ conversation: open, options }), [open, JSON.stringify(options)]);
  const [shown, setShown] = useState<[subject: object, Messages]>();
  useEffect(() => {
    const { conversation, options } = subject;
    if (!conversation)
      return;
    const { info, peer, id } = conversation;
    const malformed = !info && conversationError(peer ? `@${peer}` : id);
    if (malformed)
      console.error(`parley-chat: ${malformed.message}`);
    const view = conversation.view(options); // It sends requests, so a render must not make it.
    const older = () => view.older();
    let [loaded, mounted] = [false, true];
    const show = () => mounted && setShown([subject, { messages: view.get(), loaded, error: view.error, older, view }]);
    const stop = view.subscribe(show);
    void view.loaded.then(() => {
      loaded = true;
      show();
    });
    return () => {
      mounted = false;
      stop();
      conversation.leave(view);
    };
  }, [subject]);
  const result = shown?.[0] === subject ? shown[1] : noMessages;
  const state = useChatState();
  useEffect(() => open && state.draft(draftKey(open, options.thread)).renewFrom(result.messages), [result.messages]);
  return result;
}

/** Returns the names of the members who are writing. A name goes with its message, or after 6 seconds. */
export function useTyping(conversation: Conversation | undefined): readonly string[] {
  const chat = useUntilLogout(useChat());
  const activity = useMemo(() => chat && conversation && new Activity(chat, conversation, false), [chat, conversation]);
  return useSnapshot(activity, () => activity?.typing ?? none);
}

/** Returns the `text` of each member's last signal, for as long as `useTyping` would have the name. */
export function useSignals(conversation: Conversation | undefined): readonly { user: string; text: string }[] {
  const chat = useUntilLogout(useChat());
  const activity = useMemo(() => chat && conversation && new Activity(chat, conversation), [chat, conversation]);
  return useSnapshot(activity, () => activity?.signals ?? none);
}

/** `stop` is for one that is `stoppable`. */
export type GrowingMessage = GrowingText & { stop: () => Promise<void> };

/** Returns the messages that are still being written. Each goes when it is stored. */
export function useGrowing(conversation: Conversation | undefined): readonly GrowingMessage[] {
  const state = useChatState();
  const { growing, people } = state;
  const all = useSyncExternalStore(growing.subscribe, growing.get, growing.get);
  return useSnapshot(people, () => !conversation ? none
    : state.growingIn(conversation).map(item => ({ ...item, stop: () => growing.stop(item) })), [all, conversation]);
}
