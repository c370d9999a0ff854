// Fills a node with rooms and messages, over one WebSocket with many requests in flight.

import assert from "node:assert/strict";
import { once } from "node:events";

import { WebSocket } from "ws";

import type { ServerFrame } from "../../../web/client/src/wire/json.js";
import { Dice } from "../../../web/client/test/schedules/driver.js";
import type { User } from "../../../web/test/users.js";

const inFlight = 48;

export class Writer {
  readonly #dice = new Dice(1);
  /** Random words of a vocabulary compress about as well as prose. */
  readonly #words = Array.from({ length: 2000 }, () =>
    Array.from({ length: 2 + this.#dice.below(7) }, () => this.#dice.pick("eeettaaooiinnsshrdlcumwfgypb")).join(""));
  readonly #pending = new Map<number | undefined, (frame: ServerFrame) => void>();
  #lastId = 0;

  private constructor(readonly socket: WebSocket) {
    socket.on("message", (data: Buffer) => [JSON.parse(data.toString()) as ServerFrame].flat()
      .forEach(frame => this.#pending.get(frame.id)?.(frame)));
    socket.on("close", () => assert.fail("the node has closed the writer's connection"));
  }

  static async start({ node, name, jwt }: User): Promise<Writer> {
    const writer = new Writer(new WebSocket(`${node.url.replace("http", "ws")}/v1/stream`, "parley.json.1",
      { perMessageDeflate: false }));
    await once(writer.socket, "open");
    await writer.#request({ hello: {} });
    await writer.#request({ login: { name, jwt, auto_ack: true } });
    return writer;
  }

  close(): void {
    this.socket.removeAllListeners("close").terminate();
  }

  /** Returns their ids. */
  async createRooms(count: number, member: User): Promise<string[]> {
    const requests = Array.from({ length: count },
      (_, i) => ({ create_room: { nonce: i + 1, title: this.#text(2), members: [member.name] } }));
    return (await this.#requestAll(requests)).map(frame => frame.change!.room);
  }

  /** Writes so many messages of eight words to each room. */
  async write(rooms: string[], count: number): Promise<void> {
    await this.#requestAll(Array.from({ length: count }, () => rooms.map(to => ({ send: { to, text: this.#text(8) } })))
      .flat());
  }

  #text(words: number): string {
    return Array.from({ length: words }, () => this.#words[this.#dice.below(this.#words.length)]).join(" ");
  }

  async #requestAll(requests: object[]): Promise<ServerFrame[]> {
    const answers: ServerFrame[] = [];
    const queue = requests.entries();
    await Promise.all(Array.from({ length: inFlight }, async () => {
      for (const [i, request] of queue)
        answers[i] = await this.#request(request);
    }));
    return answers;
  }

  async #request(request: object): Promise<ServerFrame> {
    const id = ++this.#lastId;
    this.socket.send(JSON.stringify({ id, ...request }));
    const frame = await new Promise<ServerFrame>(resolve => this.#pending.set(id, resolve));
    this.#pending.delete(id);
    if (frame.error && !frame.error.retryable)
      throw new Error(`${JSON.stringify(request)}: ${frame.error.text}`);
    return frame.error ? this.#request(request) : frame;
  }
}
