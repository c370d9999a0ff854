// Connects the state that the SDK keeps for screens to React.

import { useCallback, useMemo, useSyncExternalStore } from "react";

import type { Conversation } from "../../client/src/index.js";
import { stateOf, type ChatState, type Observable, type Room } from "../../client/src/internal.js";
import { useChat } from "../../client/src/react.js";
import { t } from "./shared.js";

/** Renders the component again when the store changes. */
export function useObserved<Store extends Observable>(store: Store): Store {
  useSyncExternalStore(store.subscribe, () => store.revision);
  return store;
}

/** It also renders the component again when names, avatars or blocks change. A logout replaces the state. */
export function useChatState(): ChatState {
  const chat = useChat();
  const subscribe = useCallback((listener: () => void) => chat.on("state", listener), [chat]);
  const state = useSyncExternalStore(subscribe, () => stateOf(chat));
  useObserved(state.people).deletedLabel = t;
  return state;
}

export function useSharedRoom(conversation: Conversation): Room {
  const state = useChatState();
  return useObserved(useMemo(() => state.room(conversation), [state, conversation]));
}
