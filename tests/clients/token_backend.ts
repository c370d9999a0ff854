// An app's backend on loopback, which issues the short tokens of one user.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

export class TokenBackend {
  /** For `tokens` of an adapter's `open`. */
  url = "";
  readonly #server = createServer((request, response) => {
    if (this.line.down)
      return void response.destroy();
    this.issue(decodeURIComponent(request.url!.slice(1)))
      .then(({ token }) => response.end(token), () => response.writeHead(503).end());
  });

  /** The backend is unreachable while `line` is down. */
  constructor(public issue: (device: string) => Promise<{ token: string }>, readonly line: { down: boolean }) {}

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1").unref(), "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return this;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }
}
