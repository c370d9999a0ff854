// Keeps a phone's push tokens registered. Any login may be that of a new device, or at a restored node.

import type { Chat, ParleyError, PushTarget } from "../index.js";
import { ifRetryable } from "../state/background.js";
import type { Timer } from "../util/basics.js";

/** By chat, and by app and kind of token: the function that ends the registering. */
const stops = new WeakMap<Chat, Map<string, () => void>>();

/**
 * Takes a token at any time, and gives it to the node after each login. It replaces an earlier one of the same app.
 * `onError` gets the node's final refusals. Returns a function that ends this; `chat.setPush()` then removes the token.
 */
export function setPushToken(chat: Chat, target: PushTarget,
  onError: (error: ParleyError) => void = console.error): () => void {
  if (typeof target?.app !== "string" || typeof (target.token ?? target.fid) !== "string")
    throw new TypeError("setPushToken takes { app, token }, both as strings; Expo has the token in `data`");
  const name = `${target.app} ${!!target.voip}`;
  const ofChat = stops.get(chat) ?? new Map<string, () => void>();
  let retry: Timer | undefined;
  const register = () => {
    clearTimeout(retry);
    if (chat.state.name === "online" && ofChat.get(name) === stop)
      chat.setPush(target).catch((error: ParleyError) => {
        if (chat.state.name === "online" && !(retry = ifRetryable(error, register)))
          onError(error);
      });
  };
  const stopListening = chat.on("state", register);
  const stop = () => {
    stopListening();
    clearTimeout(retry);
    if (ofChat.get(name) === stop)
      ofChat.delete(name);
  };
  ofChat.get(name)?.();
  stops.set(chat, ofChat.set(name, stop));
  register();
  return stop;
}
