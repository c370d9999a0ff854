// Calls Parley's HTTP API with an API key. The key stays on the shop's servers.

import { setTimeout as pause } from "node:timers/promises";

/** The headers of a room's PUT that leaves an existing room as it is. */
export const createOnly = { "If-None-Match": "*" };

export class Parley {
  constructor(readonly url: string, readonly key: string) {}

  /** Repeats what Parley refuses for the moment. All of the shop's requests are safe to repeat. */
  async call<T>(method: string, path: string, body: object, headers = {}): Promise<T> {
    for (;;) {
      const response = await fetch(`${this.url}/v1/${path}`, {
        method, body: JSON.stringify(body),
        headers: { "Authorization": `Bearer ${this.key}`, "Content-Type": "application/json", ...headers },
      });
      const answer = JSON.parse(await response.text() || "{}") as T & { retryable?: boolean; title?: string };
      if (response.ok || response.status === 412) // With If-None-Match, the room exists, and the answer has its id.
        return answer;
      if (!answer.retryable)
        throw new Error(`${method} ${path}: ${answer.title}`);
      await pause(1000 * Number(response.headers.get("Retry-After") ?? 1));
    }
  }
}
