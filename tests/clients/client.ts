// One user's program: an adapter with its store, behind a proxy of its own.

import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { User } from "../../web/test/users.js";
import { becomes, eventually } from "../../web/test/wait.js";
import type { Adapter, Adapters, Call } from "./adapter.js";
import type { FrameProxy } from "./frame_proxy.js";
import type { Commands, Delivery, Feature, Line, ListRow, Opening, Place, Row, Window } from "./protocol.js";

export const addressOf = (to: string | { name: string }): string => typeof to === "string" ? to : `@${to.name}`;

export const allStored = (calls: Call<Place>[]): Promise<Place[]> => Promise.all(calls.map(call => call.done));

export const filesIn = (folder: string): string[] => readdirSync(folder, { withFileTypes: true })
  .flatMap(x => x.isDirectory() ? filesIn(join(folder, x.name)) : x.isFile() ? join(folder, x.name) : []);

/** Returns the text of each message, or else the name of its file. */
export const textsOf = ({ messages }: Window): (string | undefined)[] =>
  messages.filter(x => x.type === "message").map(x => x.text || x.file);

async function queued<T>(call: Call<T>): Promise<Call<T>> {
  if (!await call.queued)
    assert.fail(`"queued" is missing before ${JSON.stringify(await call.done)}`);
  return call;
}

export class Client {
  /** The store lies alone in it. */
  folder = mkdtempSync(join(tmpdir(), "parley-store-"));
  /** Replaces fields of each later `open`. */
  opening: Partial<Opening> = {};
  state: Line["state"];
  readonly lines: Line[] = [];
  readonly received: Delivery[] = [];
  readonly #ownFolder = this.folder;
  #adapter: Adapter | undefined;

  constructor(readonly adapters: Adapters, readonly user: User, readonly proxy: FrameProxy) {}

  get name(): string {
    return this.user.name;
  }

  get pid(): number {
    return this.#adapter!.pid;
  }

  /** Whether the library has reported a failure of its store, in any of the ways that the protocol allows. */
  get storeFailed(): boolean {
    return this.lines.some(x => x.store_failed ?? (x.error ?? x.state)?.code === "store_failed");
  }

  has(feature: Feature): boolean {
    return this.#adapter!.features.includes(feature);
  }

  call<C extends keyof Commands>(command: C, fields: Commands[C][0]): Promise<Commands[C][1]> {
    return this.start(command, fields).done;
  }

  start<C extends keyof Commands>(command: C, fields: Commands[C][0]): Call<Commands[C][1]> {
    return this.#adapter!.call(command, fields);
  }

  // -- the chat ----------------------------------------------------------------------------------

  async open(): Promise<void> {
    this.#adapter ??= await this.adapters.take();
    this.#adapter.onLine = line => {
      this.lines.push(line);
      this.state = line.state ?? this.state;
      if (line.message)
        this.received.push(line.message);
    };
    this.state = undefined;
    const [user, jwt] = [this.name, this.opening.tokens ? undefined : this.user.jwt];
    await this.call("open", { url: this.proxy.url, user, jwt, store: join(this.folder, "store"), ...this.opening });
  }

  async reopen(): Promise<void> {
    await this.call("close", {});
    await this.open();
  }

  async kill(): Promise<void> {
    await this.#adapter?.kill();
    this.#adapter = undefined;
  }

  /** Waits until the chat is online. After a refusal it signs in again, as a user would. */
  online(): Promise<void> {
    return eventually(async () => {
      if (this.state?.name === "refused")
        await this.reopen();
      assert.equal(this.state?.name, "online");
    });
  }

  /** Runs `action`, and waits until the library has logged in on a later connection. */
  async reconnects(action: () => unknown = () => this.proxy.cut()): Promise<void> {
    const from = this.lines.length;
    await action();
    await eventually(() => assert.ok(this.lines.slice(from).some(x => x.state?.name === "online"), "no new login"));
  }

  async goOffline(): Promise<void> {
    this.proxy.goDown();
    await eventually(() => assert.notEqual(this.state?.name, "online"));
  }

  /** Starts the app again, without a network. */
  async reopenOffline(): Promise<void> {
    await this.call("close", {});
    this.proxy.goDown();
    await this.open();
  }

  async goOnline(): Promise<void> {
    this.proxy.down = false;
    await this.online();
  }

  /** Closes the chat, and returns those of the texts that a file of the store has. */
  async closeAndFind(...texts: string[]): Promise<string[]> {
    await this.call("close", {});
    const files = filesIn(this.folder).map(path => readFileSync(path));
    return texts.filter(text => files.some(bytes => bytes.includes(text)));
  }

  /** Resolves when the library has read all that the proxy has forwarded, and the proxy all that the library wrote. */
  async roundTrip(): Promise<void> {
    await this.call("request", { name: "ping", fields: {} });
  }

  /** With `reuse`, the adapter goes on to the next scenario. */
  async end(reuse: boolean): Promise<void> {
    if (reuse && this.#adapter) {
      await this.call("close", {});
      this.adapters.giveBack(this.#adapter);
    } else {
      await this.kill();
    }
    this.proxy.stop();
    rmSync(this.#ownFolder, { recursive: true });
  }

  // -- messages ----------------------------------------------------------------------------------

  begin(to: string | User, text: string): Call<Place> {
    return this.#adapter!.call("send", { to: addressOf(to), text });
  }

  /** Resolves when the node has stored the message. */
  send(to: string | User, text: string): Promise<Place> {
    return this.begin(to, text).done;
  }

  /** Resolves when the messages are in the store. */
  queue(to: string | User, ...texts: string[]): Promise<Call<Place>[]> {
    return Promise.all(texts.map(text => queued(this.begin(to, text))));
  }

  /** Resolves when the command's entry is in the store. */
  enqueue<C extends keyof Commands>(command: C, fields: Commands[C][0]): Promise<Call<Commands[C][1]>> {
    return queued(this.#adapter!.call(command, fields));
  }

  /** Sends a file that vanishes as soon as it is queued. */
  beginFile(to: string, name: string, bytes: string | Buffer, text?: string): Call<Place> {
    const folder = mkdtempSync(join(tmpdir(), "parley-picked-"));
    writeFileSync(join(folder, name), bytes);
    const call = this.#adapter!.call("send_file", { to, path: join(folder, name), text });
    return { ...call, queued: call.queued.finally(() => rmSync(folder, { recursive: true })) };
  }

  queueFile(to: string, name: string, bytes: string | Buffer = `the bytes of ${name}`): Promise<Call<Place>> {
    return queued(this.beginFile(to, name, bytes));
  }

  /** Waits until these are all texts that the application has got. */
  gets(...texts: string[]): Promise<void> {
    return becomes(() => this.received.map(x => x.text), texts);
  }

  async view(to: string | User): Promise<Row[]> {
    return (await this.call("view", { to: addressOf(to) })).messages;
  }

  async list(): Promise<ListRow[]> {
    return (await this.call("list", {})).conversations;
  }

  /** Waits until a part of the conversation's window is as expected. */
  sees<T>(to: string, part: (window: Window) => T, expected: T): Promise<void> {
    return becomes(async () => part(await this.call("window", { to })), expected);
  }

  /** Waits until these are all messages of the conversation's window. */
  shows(to: string, ...texts: string[]): Promise<void> {
    return this.sees(to, textsOf, texts);
  }

  /** The last frames and lines, for the report of a failure. */
  describe(): string {
    const frames = this.proxy.log.slice(-30).map(x => `${x.link} ${x.kind} ${x.id ?? ""} ${JSON.stringify(x.value)}`);
    return [`frames of ${this.name}:`, ...frames, "lines:", ...this.lines.slice(-15).map(x => JSON.stringify(x))]
      .map(line => line.slice(0, 240)).join("\n");
  }
}
