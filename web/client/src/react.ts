// The entry point `parley-chat/react`: hooks for React and React Native.

import {
  createContext, createElement, useCallback, useContext, useEffect, useMemo, useState, useSyncExternalStore,
  type ReactElement, type ReactNode,
} from "react";

import type { Chat, Conversation, Shown, State, View, ViewOptions } from "./index.js";
import { typingLasts } from "./limits.js";
import { LiveList, type ListState, type LiveListOptions } from "./list.js";
import type { Timer } from "./util/basics.js";

const ChatContext = createContext<Chat | undefined>(undefined);

/** Gives a chat to the hooks below it. The program connects and closes that chat. */
export function ChatProvider({ chat, children }: { chat: Chat; children?: ReactNode }): ReactElement {
  return createElement(ChatContext.Provider, { value: chat }, children);
}

export function useChat(): Chat {
  const chat = useContext(ChatContext);
  if (!chat)
    throw new Error("the hooks of parley-chat need a <ChatProvider> above them");
  return chat;
}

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
  /** Loads earlier messages. False: that was the beginning. */
  older: () => Promise<boolean>;
  /** For `jump` and the like. It is undefined in the first render for a conversation. */
  view?: View;
}

const noMessages: Messages = { messages: [], loaded: false, older: () => Promise.resolve(false) };

/** Returns the last messages of a conversation, and keeps them current. */
export function useMessages(conversation: Conversation | undefined, options: ViewOptions = {}): Messages {
  const subject = useMemo(() => ({ conversation, options }), [conversation, JSON.stringify(options)]);
  const [shown, setShown] = useState<[subject: object, Messages]>();
  useEffect(() => {
    const { conversation, options } = subject;
    if (!conversation)
      return;
    const view = conversation.view(options); // It sends requests, so a render must not make it.
    const older = () => view.older();
    let [loaded, mounted] = [false, true];
    const show = () => mounted && setShown([subject, { messages: view.get(), loaded, older, view }]);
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
  return shown?.[0] === subject ? shown[1] : noMessages;
}

const nobody: readonly string[] = [];

/** Returns the names of the members who are writing. A name goes with its message, or after 6 seconds. */
export function useTyping(conversation: Conversation | undefined): readonly string[] {
  const chat = useChat();
  const [names, setNames] = useState(nobody);
  useEffect(() => {
    if (!conversation)
      return;
    const timers = new Map<string, Timer>();
    const end = (name: string) => {
      clearTimeout(timers.get(name));
      if (timers.delete(name))
        setNames([...timers.keys()]);
    };
    const stops = [
      conversation.on("typing", name => {
        clearTimeout(timers.get(name));
        timers.set(name, setTimeout(() => end(name), typingLasts));
        setNames([...timers.keys()]);
      }),
      chat.on("message", message => message.conversation === conversation.id && end(message.sender)),
    ];
    return () => {
      stops.forEach(stop => stop());
      timers.forEach(timer => clearTimeout(timer));
      setNames(nobody);
    };
  }, [chat, conversation]);
  return names;
}
