// A browser's subscription to Web Push. `parley-chat/push` and the web chat both manage it with these functions.

export type Registration = Pick<ServiceWorkerRegistration, "pushManager">;

/** Keeps the present subscription if it is for this key, unless `anew` is set. */
export async function subscribe({ pushManager }: Registration, key: string, anew = false): Promise<PushSubscription> {
  const present = await pushManager.getSubscription();
  if (present && !anew && keyOf(present) === key)
    return present;
  await present?.unsubscribe();
  return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
}

export async function unsubscribe({ pushManager }: Registration): Promise<void> {
  await (await pushManager.getSubscription())?.unsubscribe();
}

/** Returns the key that a browser has subscribed with, in base64 for URLs. */
function keyOf({ options }: PushSubscription): string {
  const bytes = new Uint8Array(options.applicationServerKey ?? new ArrayBuffer(0));
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
