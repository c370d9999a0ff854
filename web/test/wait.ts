import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";

/** Generous, for loaded machines. A test that passes never waits this long. */
export const timeout = Number(process.env.PARLEY_TIMEOUT ?? 120) * 1000;

/** Repeats `check` until it no longer throws. After the time-out its error is thrown. */
export async function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  const deadline = performance.now() + timeout;
  for (let pause = 5; ; pause = Math.min(2 * pause, 100))
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadline)
        throw error;
      await delay(pause);
    }
}

export const becomes = (actual: () => unknown, expected: unknown): Promise<void> =>
  eventually(async () => assert.deepEqual(await actual(), expected));

export const until = (condition: () => unknown): Promise<void> =>
  eventually(async () => assert.ok(await condition(), String(condition)));
