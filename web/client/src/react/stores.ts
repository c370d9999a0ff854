// Connects the stores of ../state to React.

import { useEffect, useMemo, useState, useSyncExternalStore } from "react";

import { fromTime, nextExpiry, stateOf, unexpired, type ChatState, type Observable } from "../internal.js";
import { ignore } from "../util/basics.js";
import { useChat } from "./provider.js";

export const none: readonly never[] = [];

const subscribeToNothing = () => ignore;

export const useChatState = (): ChatState => stateOf(useChat());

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
