// The entry point `parley-chat/push`: keeps a browser's subscription to Web Push and the node's record of it alike.

import { ParleyError, type Chat, type PushState, type PushTarget } from "./index.js";
import { subscribe, unsubscribe, type Registration } from "./push/subscription.js";
import { ignore } from "./util/basics.js";

/** `app` is the name of a push app of the node; by default its first one for Web Push. */
export type WebPushOptions = Partial<Pick<PushTarget, "app" | "words" | "hide_text" | "thread_mentions">>;

/**
 * Subscribes the browser, unless it has a subscription for the node's present key, and gives that to the node. Call it
 * at each start. A logout or a revocation then cancels the subscription, also without a connection to the node.
 */
export async function enablePush(chat: Chat, registration: Registration, options: WebPushOptions = {}):
  Promise<PushState> {
  const { apps } = await chat.pushState();
  const app = apps.find(({ name, provider }) => provider === "web" && name === (options.app ?? name));
  if (!app)
    throw new ParleyError("unsupported", `the node has no Web Push app${options.app ? ` called ${options.app}` : ""}`);
  const subscription = await subscribe(registration, app.public_key!);
  const stop = chat.on("state", ({ code }) => {
    if (code === "logged_out" || code === "revoked") {
      stop();
      unsubscribe(registration).catch(ignore);
    }
  });
  return chat.setPush({ ...options, app: app.name, subscription });
}

/** Cancels the subscription first, so that notifications end even if the node cannot be reached. */
export async function disablePush(chat: Chat, registration: Registration): Promise<PushState> {
  await unsubscribe(registration);
  return chat.setPush();
}
