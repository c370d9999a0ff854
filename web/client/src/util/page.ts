// The page around the library. Servers and workers have none.

export const inPage = (): boolean => typeof document === "object";

export const isHidden = (): boolean => inPage() && document.hidden;

/** Listens to an event of the window or the document, until `signal` aborts. */
export function onPage(event: string, listener: () => void, signal?: AbortSignal): void {
  if (inPage())
    addEventListener(event, listener, { signal, capture: true });
}

/** Runs `action` when no other tab has the lock of this name. Where tabs share no locks, it does nothing. */
export async function withLock(name: string, action: () => unknown): Promise<undefined> {
  if (inPage())
    await navigator.locks?.request(`parley ${name}`, action).catch(() => undefined);
}
