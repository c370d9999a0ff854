// A TCP proxy on loopback that counts the bytes in both directions.

import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";

const idleMs = 3000;

export class CountingProxy {
  url = "";
  /** Refuses new connections. */
  down = false;
  sent = 0;
  received = 0;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer({ noDelay: true }, client => this.#accept(client));

  /** Without `compression`, it removes the client's offer of that from the WebSocket handshake. */
  constructor(readonly port: number, readonly compression: boolean) {}

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1").unref(), "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return this;
  }

  cut(): void {
    this.#sockets.forEach(socket => socket.destroy());
  }

  async idle(): Promise<void> {
    for (let before = -1; before !== this.sent + this.received; await delay(idleMs))
      before = this.sent + this.received;
  }

  #accept(client: Socket): void {
    if (this.down)
      return void client.destroy();
    const node = connect({ port: this.port, host: "127.0.0.1", noDelay: true });
    client.on("data", bytes => {
      const isEdited = !this.compression && bytes.toString("latin1", 0, 14) === "GET /v1/stream";
      const passed = isEdited ? Buffer.from(bytes.toString().replace(/^sec-websocket-extensions:.*\r\n/im, "")) : bytes;
      this.sent += passed.length;
      node.write(passed);
    });
    node.on("data", bytes => this.received += bytes.length).pipe(client);
    for (const [socket, other] of [[client, node], [node, client]] as const) {
      this.#sockets.add(socket);
      socket.on("error", () => undefined).on("close", () => {
        this.#sockets.delete(socket);
        other.end();
      });
    }
  }
}
