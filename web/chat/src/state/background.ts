/** Ignores the failure of a request that the user did not make and that is repeated later. */
export function inBackground(request: Promise<unknown>): void {
  request.catch(() => undefined);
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
