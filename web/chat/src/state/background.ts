import type { Chat } from "../client.js";

/** The least time before a request that has failed for the moment is made again. */
const minPauseMs = 1000;

/** Ignores the failure of a request that the user did not make and that is repeated later. */
export function inBackground(request: Promise<unknown>): void {
  request.catch(() => undefined);
}

/** Calls `again` after a pause if the error says that the same request may succeed later. Returns the timer. */
export function ifRetryable(error: unknown, again: () => void): number | undefined {
  const { retryable, retryAfterMs = 0 } = error as { retryable?: boolean; retryAfterMs?: number };
  return retryable ? window.setTimeout(again, Math.max(retryAfterMs, minPauseMs)) : undefined;
}

/** Calls `load` on each connection, and again while a busy node refuses it. Returns a function that calls it now. */
export function keepLoaded(chat: Chat, load: () => Promise<void>): () => void {
  let timer: number | undefined;
  const run = () => {
    clearTimeout(timer);
    if (chat.state.name === "online")
      load().catch((error: unknown) => {
        clearTimeout(timer);
        timer = ifRetryable(error, run);
      });
  };
  chat.on("state", run);
  run();
  return run;
}

/** Merges all calls within `ms` into one call at the end of that time. */
export function throttle(ms: number, action: () => void): () => void {
  let due = false;
  return () => {
    if (!due)
      setTimeout(() => {
        due = false;
        action();
      }, ms);
    due = true;
  };
}
