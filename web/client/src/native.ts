// The entry point `parley-chat/native`: the parts that an app in React Native needs beside the core.

import type { Chat } from "./index.js";

export { fileFrom, type FileSource } from "./files/source.js";
export { placeOf, type PushPlace } from "./push/place.js";
export { setPushToken } from "./push/token.js";

/** The part of React Native's `AppState` that the library uses. */
export interface AppState {
  currentState: string | null | undefined;
  addEventListener(event: "change", listener: (state: string) => void): { remove(): void };
}

/** Calls `chat.setBackground` when the app leaves or returns. Returns a function that ends this. */
export function followAppState(chat: Chat, appState: AppState): () => void {
  chat.setBackground(appState.currentState === "background");
  const subscription = appState.addEventListener("change", state => {
    if (state === "active" || state === "background") // iOS is `inactive` for a moment, as under a system dialog.
      chat.setBackground(state === "background");
  });
  return () => subscription.remove();
}

/** The part of `@react-native-community/netinfo` that the library uses. */
export interface NetInfo {
  addEventListener(listener: (state: {
    type: string; isConnected: boolean | null; isInternetReachable?: boolean | null; details?: object | null;
  }) => void): () => void;
}

/** Connects without a pause, or tests the connection, when the network changes. Returns a function that ends this. */
export function followNetInfo(chat: Chat, netInfo: NetInfo): () => void {
  let known: string | undefined;
  return netInfo.addEventListener(({ type, isConnected, isInternetReachable, details }) => {
    // NetInfo also reports each change of the signal's strength.
    const network = [type, isConnected, isInternetReachable, (details as { ipAddress?: string })?.ipAddress].join();
    if (network !== known && chat.state.name !== "refused")
      chat.reconnect();
    known = network;
  });
}
