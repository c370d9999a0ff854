// The browser's side of push: the service worker, its subscription, its notifications and the badge.

import * as subscription from "../../../client/src/push/subscription.js";
import { alone, type WorkerNews } from "../../worker/contract.js";
import { pageError } from "../texts/index.js";

/** Browsers have none without HTTPS, and some have none in a private window. */
const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;

/** Why this browser cannot get push, if it cannot. */
export function obstacle(): "push_insecure" | "push_unsupported" | undefined {
  if (!isSecureContext)
    return "push_insecure";
  return workers && "PushManager" in window && "Notification" in window ? undefined : "push_unsupported";
}

/** Resolves when the worker is active. `serviceWorker.ready` may give one that a logout has removed. */
export async function installWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await workers!.register("/parley-worker.js");
  const next = registration.installing ?? registration.waiting;
  while (next && !registration.active && next.state !== "redundant")
    await new Promise(resolve => next.addEventListener("statechange", resolve, { once: true }));
  return registration;
}

/** Returns the function that stops listening. */
export function onWorkerNews(listener: (news: WorkerNews) => void): () => void {
  const forward = (event: MessageEvent<WorkerNews>) => listener(event.data);
  workers?.addEventListener("message", forward);
  return () => workers?.removeEventListener("message", forward);
}

/** Keeps the present subscription if it is for this key, unless `anew`. */
export async function subscribe(key: string, anew: boolean): Promise<PushSubscription> {
  try {
    return await subscription.subscribe(await installWorker(), key, anew);
  } catch {
    throw pageError("push_failed");
  }
}

export async function shownNotifications(): Promise<Notification[]> {
  const registration = await workers?.getRegistration();
  return registration?.getNotifications ? alone(() => registration.getNotifications()) : [];
}

export async function setBadge(count: number): Promise<void> {
  await navigator.setAppBadge?.(count).catch(() => undefined);
}

/** Ends the subscription, and removes what it has shown. It needs no node, and never rejects. */
export async function unsubscribe(): Promise<void> {
  await workers?.getRegistration()
    .then(registration => registration && subscription.unsubscribe(registration)).catch(() => undefined);
  await shownNotifications().then(all => all.forEach(notification => notification.close()), () => undefined);
  await setBadge(0);
}

/** The same for a user who is gone. Without its worker, not even a push that has just arrived can be shown. */
export async function removeWorker(): Promise<void> {
  await unsubscribe();
  await workers?.getRegistration().then(registration => registration?.unregister()).catch(() => undefined);
}
