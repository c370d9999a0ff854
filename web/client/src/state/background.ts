import type { Conversation } from "../index.js";
import type { Timer } from "../util/basics.js";
import type { Stop } from "./observable.js";

/** The least time before a request that has failed for the moment is made again. */
const minPauseMs = 1000;

/** Ignores the failure of a request that the user did not make and that is repeated later. */
export function inBackground(request: Promise<unknown>): void {
  request.catch(() => undefined);
}

/** Calls `again` after a pause if the error says that the same request may succeed later. Returns the timer. */
export function ifRetryable(error: unknown, again: () => void): Timer | undefined {
  const { retryable, retryAfterMs = 0 } = (error ?? {}) as { retryable?: boolean; retryAfterMs?: number };
  return retryable ? setTimeout(again, Math.max(retryAfterMs, minPauseMs)) : undefined;
}

export function every(ms: number, action: () => void): Stop {
  const timer = setInterval(action, ms);
  return () => clearInterval(timer);
}

/** Calls `action` when the conversation has a new record. */
export function onNewHead(conversation: Conversation, action: () => void): Stop {
  let head = conversation.info?.head;
  return conversation.on("change", ({ info }) => {
    if (info?.head !== head)
      action();
    head = info?.head;
  });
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
