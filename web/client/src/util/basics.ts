export type Timer = ReturnType<typeof setTimeout>;

export const ignore = (): undefined => undefined;

/** Milliseconds of a clock that nobody sets. */
export const steadyTime = (): number => performance.now();

export const delay = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms));

/** Resolves with undefined if the promise takes longer. */
export function within<T>(ms: number, promise: Promise<T>): Promise<T | undefined> {
  let timer: Timer;
  return Promise.race([promise, new Promise<undefined>(resolve => timer = setTimeout(() => resolve(undefined), ms))])
    .finally(() => clearTimeout(timer));
}

/**
 * Doubles from 0.1 to 5 seconds, and in the background to 5 minutes. Half of it is random, because many clients lose
 * their node at once.
 */
export const backoff = (failures: number, inBackground?: boolean): number =>
  Math.min(50 * 2 ** failures, inBackground ? 150_000 : 2500) * (1 + Math.random());

/** Unique, but no secret. */
export const randomId = (): string => Math.random().toString(36).slice(2);

export function getOrAdd<K, V>(map: Map<K, V>, key: K, make: () => V): V {
  if (!map.has(key))
    map.set(key, make());
  return map.get(key)!;
}

/** A copy of an object with this value under `key`. Without a value it lacks the key. */
export function withKey<T>({ ...all }: Record<string, T> = {}, key: string, value?: T): Record<string, T> {
  if (value === undefined)
    delete all[key];
  else
    all[key] = value;
  return all;
}
