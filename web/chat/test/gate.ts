// Stands between a page and its node, and holds or refuses the page's requests of one kind.

import type { Page, WebSocketRoute } from "playwright-core";

import { until } from "../../test/wait.js";

type Request = { id?: number };

export class Gate {
  #socket: WebSocketRoute | undefined;
  /** Set while requests are held. Each function sends one of them on. */
  #held: (() => void)[] | undefined;
  #refusals = 0;

  private constructor(private readonly member: string | undefined) {}

  /** Without `member` it concerns all requests. The gate is open, and works from the page's next load. */
  static async before(page: Page, member?: string): Promise<Gate> {
    const gate = new Gate(member);
    await page.routeWebSocket(/stream/, socket => gate.#route(socket));
    return gate;
  }

  hold(): void {
    this.#held = [];
  }

  untilHeld(): Promise<void> {
    return until(() => this.#held?.length);
  }

  release(): void {
    this.#held?.forEach(send => send());
    this.#held = undefined;
  }

  /** Answers the next request as a node does that is too busy. */
  refuseOne(): void {
    ++this.#refusals;
  }

  /** Ends the page's connection, so that it makes a new one. */
  async cut(): Promise<void> {
    await this.#socket?.close();
  }

  #route(socket: WebSocketRoute): void {
    const server = (this.#socket = socket).connectToServer();
    socket.onMessage(text => {
      for (const request of [JSON.parse(String(text)) as Request | Request[]].flat()) {
        const send = () => server.send(JSON.stringify(request));
        const isMeant = !this.member || this.member in request;
        if (isMeant && this.#refusals > 0) {
          --this.#refusals;
          socket.send(JSON.stringify({ id: request.id, error: { code: "overloaded", text: "", retryable: true } }));
        } else if (isMeant && this.#held) {
          this.#held.push(send);
        } else {
          send();
        }
      }
    });
  }
}
