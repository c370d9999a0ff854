// Connects the stores of ../state to React.

import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from "react";

import { fromTime, isLoggedOut, nextExpiry, stateOf, unexpired, type ChatState, type Observable } from "../internal.js";
import { ignore } from "../util/basics.js";
import { useChat } from "./provider.js";

export const none: readonly never[] = [];

const subscribeToNothing = () => ignore;

/** A logout replaces the state, and with it all stores that were made for it. */
export function useChatState(): ChatState {
  const chat = useChat();
  const subscribe = useCallback((listener: () => void) => chat.on("state", listener), [chat]);
  return useSyncExternalStore(subscribe, () => stateOf(chat), () => stateOf(chat));
}

/** Returns undefined after a logout. */
export function useUntilLogout<Value>(value: Value): Value | undefined {
  return isLoggedOut(useChatState().chat) ? undefined : value;
}

/** Returns a new result of `read` when the store or an input has changed, so components can memoize on it. */
export function useSnapshot<Value>(store: Observable | undefined, read: () => Value, inputs: unknown[] = []): Value {
  const revisionOf = () => store?.revision;
  const revision = useSyncExternalStore(store?.subscribe ?? subscribeToNothing, revisionOf, revisionOf);
  return useMemo(read, [store, revision, ...inputs]);
}

/** Leaves out the messages that have disappeared, and renders again when more do. */
export function useUnexpired<Item extends object>(items: readonly Item[]): readonly Item[] {
  const chat = useChat();
  const [round, setRound] = useState({});
  const left = useMemo(() => unexpired(chat, items), [chat, items, round]);
  useEffect(() => fromTime(chat, nextExpiry(left), () => setRound({})), [left]);
  return left;
}
