// Keeps a page from opening WebSockets to a node that is away. After each one that fails, Firefox holds the next one
// back 1.5 times longer, up to a minute (RFC 6455, 7.2.3). It does not hold back `fetch`.

import { failuresBeforeProbing, probeTimeout, socketPenaltyLasts } from "../limits.js";
import { steadyTime } from "../util/basics.js";
import { inPage } from "../util/page.js";

export class Reachability {
  /** By the URL of a node: how many sockets in a row did not open, and when the last one failed. */
  #failures = new Map<string, [count: number, time: number]>();

  /** Call it when a socket has ended. */
  record(url: string, opened: boolean): void {
    if (opened)
      this.#failures.delete(url);
    else
      this.#failures.set(url, [(this.#failures.get(url)?.[0] ?? 0) + 1, steadyTime()]);
  }

  /** Whether to call `answers` before the next socket. Now and then one is tried anyway: a page may forbid `fetch`. */
  isDoubtful(url: string): boolean {
    const [count, time] = this.#failures.get(url) ?? [0, 0];
    return inPage() && count >= failuresBeforeProbing && steadyTime() - time < socketPenaltyLasts;
  }

  /** A proxy answers 502, 503 or 504 for a node that is away. */
  answers(url: string): Promise<boolean> {
    return fetch(`${url}/v1/limits`, { cache: "no-store", signal: AbortSignal.timeout(probeTimeout) })
      .then(({ status }) => status < 502, () => false);
  }
}
