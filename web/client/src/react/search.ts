import { useEffect, useMemo, useState } from "react";

import type { Conversation, Message, Profile, RoomInfo } from "../index.js";
import { Loaded, MessageSearch, typingPauseMs } from "../internal.js";
import { none, useChatState, useSnapshot, useUnexpired } from "./stores.js";

export interface SearchState {
  /** Newest first, without those of blocked users. */
  messages: readonly Message[];
  searching: boolean;
  hasMore: boolean;
  more: () => void;
  error: Error | undefined;
}

/** Searches one conversation, or without one all, when the user pauses in typing. */
export function useSearch(text: string, conversation?: Conversation): SearchState {
  const state = useChatState();
  const search = useMemo(() => new MessageSearch(state, conversation), [state, conversation]);
  const hits = useUnexpired(search.hits);
  const messages = useSnapshot(state.people, () => hits.filter(hit => !state.people.isBlocked(hit.sender)), [hits]);
  useEffect(() => void search.find(text), [search, text]);
  return useSnapshot(search, () => {
    const { searching, hasMore, more, error } = search;
    return { messages, searching, hasMore, more, error };
  }, [messages]);
}

export interface DirectoryState {
  people: readonly Profile[];
  rooms: readonly RoomInfo[];
  searching: boolean;
  error: Error | undefined;
}

/** Searches the user's directory when the user pauses in typing. */
export function useDirectory(text: string): DirectoryState {
  const { chat, searcher } = useChatState();
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), typingPauseMs);
    return () => clearTimeout(timer);
  }, [text]);
  const find = () => Promise.all([searcher.people(chat, settled), searcher.rooms(chat, settled)]);
  const found = useMemo(() => new Loaded(chat, find), [chat, searcher, settled]);
  return useSnapshot(found, () => {
    const { value, error } = found;
    const [people, rooms] = value ?? [none, none];
    return { people, rooms, searching: !!text && (text !== settled || !(value ?? error)), error };
  }, [text]);
}
