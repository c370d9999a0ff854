// React Native has neither `AbortSignal.timeout` nor `throwIfAborted`, and its signals have no reason.

/** Runs `action` with a signal that aborts after this time. */
export function withTimeout<T>(ms: number, action: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), ms);
  return action(controller.signal).finally(() => clearTimeout(timer));
}

/** Ends early if `signal` aborts. */
export const pause = (ms: number, signal?: AbortSignal): Promise<void> => new Promise(resolve => {
  const end = () => {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
    resolve();
  };
  const timer = setTimeout(end, ms);
  signal?.addEventListener("abort", end);
});

export const reasonOf = (signal: AbortSignal): unknown =>
  signal.reason ?? Object.assign(new Error("aborted"), { name: "AbortError" });

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted)
    throw reasonOf(signal);
}
