// A TCP proxy on loopback that cuts, delays, stalls and duplicates connections.

import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";

interface Link {
  client: Socket;
  node: Socket;
  /** Everything that the client wrote, if this is a stream: a WebSocket, or frames over TCP. */
  recorded?: Buffer[];
  stalled?: "answers" | "both";
}

export class Proxy {
  url = "";
  /** Refuses new connections. */
  down = false;
  /** The share of chunks that wait up to 30 ms. */
  delayed = 0;
  /** Bytes from clients, and streams, so far. */
  bytes = 0;
  streams = 0;
  /** Cuts all connections when `bytes` has reached this. */
  cutAt = Infinity;
  readonly #links = new Set<Link>();
  readonly #server = createServer({ noDelay: true }, client => this.#accept(client));

  constructor(public port: number) {}

  get openStreams(): number {
    return [...this.#links].filter(link => link.recorded).length;
  }

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1").unref(), "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return this;
  }

  /** Returns how many streams were cut. */
  cut(): number {
    const count = this.openStreams;
    this.#links.forEach(link => this.#close(link));
    return count;
  }

  /** Cuts, and plays what each stream's client wrote to the node again, while the client reconnects. */
  cutAndDuplicate(): number {
    for (const { recorded } of this.#links)
      if (recorded)
        setTimeout(() => this.#replay(recorded), Math.random() * 150);
    return this.cut();
  }

  /** The current connections stay open, and lose what is written. */
  stall(which: Link["stalled"] = "both"): void {
    this.#links.forEach(link => link.stalled = which);
  }

  goDown(): void {
    this.down = true;
    this.cut();
  }

  #dial(): Socket {
    return connect({ port: this.port, host: "127.0.0.1", noDelay: true });
  }

  #accept(client: Socket): void {
    if (this.down)
      return void client.destroy();
    const link: Link = { client, node: this.#dial() };
    this.#links.add(link);
    let isFirst = true;
    client.on("data", (data: Buffer) => {
      const isTcp = isFirst && data[0] === 0;
      isFirst = false;
      // Node may open a WebSocket on a connection that `fetch` has used.
      if (isTcp || data.subarray(0, 14).toString() === "GET /v1/stream") {
        link.recorded = [];
        ++this.streams;
      }
      link.recorded?.push(data);
      if ((this.bytes += data.length) >= this.cutAt) {
        this.cutAt = Infinity;
        this.cut();
      }
    });
    this.#forward(link, client, link.node);
    this.#forward(link, link.node, client);
  }

  #forward(link: Link, from: Socket, to: Socket): void {
    let queue: Promise<unknown> = Promise.resolve();
    from.on("data", data => {
      if (link.stalled === "both" || (link.stalled && from === link.node))
        return;
      if (Math.random() < this.delayed)
        queue = queue.then(() => new Promise(resolve => setTimeout(resolve, Math.random() * 30)));
      queue = queue.then(() => to.write(data));
    });
    from.on("error", () => undefined).on("close", () => void queue.then(() => {
      this.#links.delete(link);
      to.end(); // A reset could lose the last words.
    }));
  }

  #close(link: Link): void {
    this.#links.delete(link);
    link.client.destroy();
    link.node.destroy();
  }

  #replay([handshake, ...frames]: Buffer[]): void {
    const socket = this.#dial().on("error", () => undefined);
    socket.write(handshake!);
    socket.once("data", () => {
      socket.write(Buffer.concat(frames));
      setTimeout(() => socket.destroy(), 200);
    });
  }
}
