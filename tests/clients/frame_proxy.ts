// A proxy on loopback that reads the frames of JSON over WebSocket. It passes HTTP on unread.

import { once } from "node:events";
import { createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { pipeline, type Duplex } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";

import { WebSocket, WebSocketServer } from "ws";

import type { ClientFrame, ServerFrame } from "../../web/client/src/wire/json.js";
import { eventually } from "../../web/test/wait.js";

type Members<F, Arrow extends string> = { [M in Exclude<keyof F, "id"> & string as `${Arrow} ${M}`]-?: F[M] & object };

/** The values of frames by their kind: "> send" goes to the node, and "< sent" comes from it. */
type Values = Members<ClientFrame, ">"> & Members<ServerFrame, "<">;

export type Kind = keyof Values;

export interface Frame<K extends Kind = Kind> {
  kind: K;
  id?: number;
  /** An interceptor may change it. */
  value: Values[K];
  /** Counts the connections from 1. */
  link: number;
  /** When the frame reached the proxy, in milliseconds. */
  time: number;
  /** Forwards the frame on its connection, once for each call. */
  pass(): void;
  /** Answers a request in the node's place. */
  answer(name: string, value: object): void;
}

interface Link {
  client: WebSocket;
  node: WebSocket;
  /** The messages that the client wrote. */
  written: string[];
}

export interface Held<K extends Kind> {
  frames: Frame<K>[];
  /** Waits until so many frames are held. */
  count(wanted: number): Promise<Frame<K>[]>;
  /** Stops holding. The held frames are lost. */
  drop(): void;
  /** Stops holding, and forwards the held frames. */
  release(): void;
}

const protocol = "parley.json.1";
const ignore = () => undefined;

/** JavaScript rounds the time "for ever", which is 2^63 - 1, to a number that does not fit into 64 signed bits. */
const textOf = (frame: object) => JSON.stringify(frame).replaceAll(`":${2 ** 63}`, `":${2n ** 63n - 1n}`);

async function atLeast<T>(wanted: number, what: string, all: () => T[]): Promise<T[]> {
  return eventually(() => {
    if (all().length < wanted)
      throw new Error(`the proxy saw ${all().length} of ${wanted} frames "${what}"`);
    return all();
  });
}

export class FrameProxy {
  url = "";
  /** Refuses new connections. */
  down = false;
  /** Takes new connections and never answers, like a network without a route. */
  silent = false;
  /** The share of frames that wait up to 30 ms. */
  delayed = 0;
  /** Every frame that has reached the proxy. */
  readonly log: Frame[] = [];
  /** The times at which a WebSocket was asked for. */
  readonly attempts: number[] = [];
  /** The method and path of each HTTP request. */
  readonly requests: string[] = [];
  /** The next HTTP requests get these responses, as from a proxy whose node is away. */
  readonly failures: [status: number, body: string][] = [];
  #countdown: { frames: number; action: () => void } | undefined;
  #heldUploads: (() => void)[] | undefined;
  readonly #links: Link[] = [];
  readonly #interceptors = new Set<{ kind: Kind; take: (frame: never) => boolean }>();
  readonly #upgrader = new WebSocketServer({ noServer: true });
  readonly #server = createServer((request, response) => this.#relay(request, response))
    .on("upgrade", (request, socket, head) => this.#accept(request, socket, head));

  /** `port` is the node's. */
  constructor(public port: number) {}

  /** The client's end of the latest connection. */
  get socket(): WebSocket {
    return this.#links.at(-1)!.client;
  }

  /** Whether the node has accepted a login on a connection that is still open. */
  get loggedIn(): boolean {
    return this.frames("< session").some(x => this.#links[x.link - 1]!.client.readyState === WebSocket.OPEN);
  }

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1").unref(), "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return this;
  }

  stop(): void {
    this.goDown();
    this.#server.close().closeAllConnections();
  }

  // -- frames ------------------------------------------------------------------------------------

  frames<K extends Kind>(kind: K): Frame<K>[] {
    return this.log.filter((frame): frame is Frame & Frame<K> => frame.kind === kind);
  }

  /** Waits until the log has so many frames of a kind that pass the test, and returns the last of those. */
  async seen<K extends Kind>(kind: K, nth = 1, test: (frame: Frame<K>) => unknown = () => true): Promise<Frame<K>> {
    return (await atLeast(nth, kind, () => this.frames(kind).filter(test)))[nth - 1]!;
  }

  /** `take` returns true to keep a frame from being forwarded. The returned function ends the interception. */
  intercept<K extends Kind>(kind: K, take: (frame: Frame<K>) => boolean): () => void {
    const interceptor = { kind, take };
    this.#interceptors.add(interceptor);
    return () => void this.#interceptors.delete(interceptor);
  }

  /** Keeps the next frame of a kind from being forwarded, and gives it to `handle`. */
  takeNext<K extends Kind>(kind: K, handle: (frame: Frame<K>) => void = ignore): void {
    const stop = this.intercept(kind, frame => {
      stop();
      handle(frame);
      return true;
    });
  }

  rewrite<K extends Kind>(kind: K, change: (value: Values[K]) => unknown): () => void {
    return this.intercept(kind, ({ value }) => {
      change(value);
      return false;
    });
  }

  /** Answers each request of a kind with this error, in the node's place. */
  refuse(kind: Kind, error: object): void {
    this.intercept(kind, frame => {
      frame.answer("error", error);
      return true;
    });
  }

  /**
   * A held request or answer keeps its credit (S6). Three pages use that up, and then even a ping waits in the library.
   * If the library may ask for that many, use `refuse` or narrow the `test`.
   */
  hold<K extends Kind>(kind: K, test: (value: Values[K]) => boolean = () => true): Held<K> {
    const frames: Frame<K>[] = [];
    const drop = this.intercept(kind, frame => test(frame.value) && frames.push(frame) > 0);
    const release = () => {
      drop();
      frames.forEach(frame => frame.pass());
    };
    return { frames, count: wanted => atLeast(wanted, kind, () => frames), drop, release };
  }

  /** Keeps the requests of uploads from the node until `release`. */
  holdUploads(): { begun(): Promise<unknown>; release(): void } {
    const held = this.#heldUploads = [] as (() => void)[];
    const release = () => {
      this.#heldUploads = undefined;
      held.forEach(relay => relay());
    };
    return { begun: () => atLeast(1, "upload", () => held), release };
  }

  /** Sends one WebSocket message to the client. */
  insert(message: object): void {
    this.socket.send(JSON.stringify(message));
  }

  // -- connections -------------------------------------------------------------------------------

  /** Returns how many connections were cut. */
  cut(): number {
    const open = this.#open();
    for (const { client, node } of open) {
      client.terminate();
      node.terminate();
    }
    return open.length;
  }

  /** Runs `action` when the node has sent so many more frames. It replaces an earlier call. */
  afterFrames(frames: number, action: () => void = ignore): void {
    this.#countdown = { frames, action };
  }

  /** Cuts, and plays what the client wrote to the node again, while the client reconnects. */
  cutAndDuplicate(): number {
    for (const { written } of this.#open())
      setTimeout(() => {
        const node = this.#dial().on("open", () => {
          written.forEach(message => node.send(message));
          setTimeout(() => node.terminate(), 200);
        });
      }, Math.random() * 150);
    return this.cut();
  }

  goDown(): void {
    this.down = true;
    this.cut();
  }

  #open(): Link[] {
    return this.#links.filter(({ client }) => client.readyState === WebSocket.OPEN);
  }

  #dial(): WebSocket {
    return new WebSocket(`ws://127.0.0.1:${this.port}/v1/stream`, protocol, { perMessageDeflate: false })
      .on("error", ignore);
  }

  #relay(incoming: IncomingMessage, response: ServerResponse): void {
    if (this.down)
      return void response.destroy();
    const { method, url: path, headers } = incoming;
    if (this.#heldUploads && path!.startsWith("/v1/files"))
      return void this.#heldUploads.push(() => this.#relay(incoming, response));
    this.requests.push(`${method} ${path}`);
    const failure = this.failures.shift();
    if (failure)
      return void incoming.resume().once("end", () => response.writeHead(failure[0]).end(failure[1]));
    const outgoing = request({ host: "127.0.0.1", port: this.port, method, path, headers, agent: false },
      answer => pipeline(answer, response.writeHead(answer.statusCode!, answer.headers), ignore));
    response.once("close", () => outgoing.destroy());
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  }

  #accept(incoming: IncomingMessage, socket: Duplex, head: Buffer): void {
    this.attempts.push(performance.now());
    if (this.down)
      return void socket.destroy();
    if (this.silent)
      return void socket.on("error", ignore).on("end", () => socket.destroy()).resume();
    const node = this.#dial().once("close", () => socket.end());
    socket.on("error", ignore).once("close", () => node.close());
    node.once("open", () => this.down ? node.terminate() : this.#upgrader.handleUpgrade(incoming, socket, head,
      client => {
        const link: Link = { client: client.on("error", ignore), node: node.removeAllListeners("close"), written: [] };
        this.#links.push(link);
        client.on("message", (data: Buffer) => link.written.push(data.toString()));
        this.#forward(">", client, node);
        this.#forward("<", node, client);
      }));
  }

  #forward(arrow: ">" | "<", from: WebSocket, to: WebSocket): void {
    const link = this.#links.length;
    let queue: Promise<unknown> = Promise.resolve();
    from.on("close", () => void queue.then(() => to.close()));
    from.on("message", (data: Buffer) => {
      for (const { id, ...rest } of [JSON.parse(data.toString()) as { id?: number }].flat()) {
        const [name, value] = Object.entries(rest)[0] as [string, Values[Kind]];
        const frame: Frame = {
          kind: `${arrow} ${name}` as Kind, id, value, link, time: performance.now(),
          pass: () => {
            const text = textOf({ id, [name]: frame.value });
            if (Math.random() < this.delayed)
              queue = queue.then(() => delay(Math.random() * 30));
            queue = queue.then(() => to.send(text));
          },
          answer: (member, fields) => from.send(JSON.stringify({ id, [member]: fields })),
        };
        this.log.push(frame);
        if (arrow === "<" && this.#countdown && this.#countdown.frames-- === 0)
          this.#countdown.action();
        if (![...this.#interceptors].some(({ kind, take }) => kind === frame.kind && take(frame as never)))
          frame.pass();
      }
    });
  }
}
