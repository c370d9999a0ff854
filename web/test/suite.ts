import { after, afterEach, describe } from "node:test";

type Cleanup = () => unknown;

const deferred: Cleanup[] = [];

/** Runs when the current test has ended, the last one first. */
export const defer = (cleanup: Cleanup): void => void deferred.unshift(cleanup);

/** Tests, and what ends after them. */
export function suite(name: string, end: Cleanup, tests: () => void): void {
  describe(name, () => {
    afterEach(async () => {
      for (const cleanup of deferred.splice(0))
        await cleanup();
    });
    after(end);
    tests();
  });
}
