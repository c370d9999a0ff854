// The contract between the service worker and the page.

/** The `data` of a notification. A test notification has an empty `conversation`. */
export interface Subject {
  user: string;
  conversation: string;
  seq: number;
  kind: "message" | "mention" | "ring" | "deleted" | "test";
  /** When the node sent the push. Push services keep no order. */
  sent?: number;
}

/** The worker tells pages that it has shown the notification of a conversation, or that the user has clicked it. */
export interface WorkerNews {
  what: "shown" | "clicked";
  conversation: string;
}

/** The cache with the copy of the page. */
export const pageCache = "parley-page";

export const notificationsLock = "parley-notifications";

const lockPatienceMs = 3000;

/**
 * For showing and for listing notifications. Chromium forgets one that appears while they are listed, and then nobody
 * can close it. A frozen page may hold the lock, so the job runs without it after a while.
 */
export async function alone<T>(job: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  await navigator.locks.request(notificationsLock, { signal: AbortSignal.timeout(lockPatienceMs) },
    () => result = job()).catch(() => undefined);
  return result ?? job();
}
