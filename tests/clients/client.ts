// One user's program: an adapter with its store, behind a proxy of its own.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { User } from "../../web/test/users.js";
import { becomes, eventually } from "../../web/test/wait.js";
import type { Adapter, Adapters, Call } from "./adapter.js";
import type { FrameProxy } from "./frame_proxy.js";
import type { Commands, Delivery, Line, Place, Row } from "./protocol.js";

export const addressOf = (to: string | { name: string }): string => typeof to === "string" ? to : `@${to.name}`;

export const allStored = (calls: Call<Place>[]): Promise<Place[]> => Promise.all(calls.map(call => call.done));

export class Client {
  /** The store lies alone in it. */
  folder = mkdtempSync(join(tmpdir(), "parley-store-"));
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

  call<C extends keyof Commands>(command: C, fields: Commands[C][0]): Promise<Commands[C][1]> {
    return this.#adapter!.call(command, fields).done;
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
    const { name: user, jwt } = this.user;
    await this.call("open", { url: this.proxy.url, user, jwt, store: join(this.folder, "store") });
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
  async queue(to: string | User, ...texts: string[]): Promise<Call<Place>[]> {
    const calls = texts.map(text => this.begin(to, text));
    for (const { queued, done } of calls)
      if (!await queued)
        assert.fail(`"queued" is missing before ${JSON.stringify(await done)}`);
    return calls;
  }

  /** Waits until these are all texts that the application has got. */
  gets(...texts: string[]): Promise<void> {
    return becomes(() => this.received.map(x => x.text), texts);
  }

  async view(to: string | User): Promise<Row[]> {
    return (await this.call("view", { to: addressOf(to) })).messages;
  }

  /** The last frames and lines, for the report of a failure. */
  describe(): string {
    const frames = this.proxy.log.slice(-30).map(x => `${x.link} ${x.kind} ${x.id ?? ""} ${JSON.stringify(x.value)}`);
    return [`frames of ${this.name}:`, ...frames, "lines:", ...this.lines.slice(-15).map(x => JSON.stringify(x))]
      .map(line => line.slice(0, 240)).join("\n");
  }
}
