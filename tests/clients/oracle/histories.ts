// Runs histories against a library, as tests.

import { test } from "node:test";

import { Adapters } from "../adapter.js";
import { runHistory } from "./history.js";

process.setMaxListeners(0); // Each history's node listens for the exit.

export function testHistories(library: string, seeds: number[], steps: number, concurrency = 1): void {
  test(`${library} shows what the HTTP API has`, { concurrency }, async t => {
    const adapters = new Adapters(library);
    t.after(() => adapters.end());
    await Promise.all(seeds.map(seed => t.test(`seed ${seed}, ${steps} steps`,
      async history => history.diagnostic(await runHistory(adapters, seed, steps)))));
  });
}
