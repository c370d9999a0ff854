// An app with a list on its screen, short tokens and `max_backlog`, behind a proxy that counts bytes.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

import type { Backend } from "../../../web/client/src/backend.js";
import type { ConversationsPage } from "../../../web/client/src/wire/json.js";
import type { User } from "../../../web/test/users.js";
import { eventually, until } from "../../../web/test/wait.js";
import { Adapter } from "../adapter.js";
import type { Row } from "../protocol.js";
import { TokenBackend } from "../token_backend.js";
import { CountingProxy } from "./counting_proxy.js";

const maxBacklog = Number(process.env.PARLEY_MAX_BACKLOG ?? 5);

export class App {
  readonly #folder = mkdtempSync(join(tmpdir(), "parley-store-"));
  #adapter: Adapter | undefined;
  #logins = 0;

  private constructor(readonly library: string, readonly user: User, readonly proxy: CountingProxy,
    readonly tokens: TokenBackend) {}

  static async create(library: string, user: User, backend: Backend, compression: boolean): Promise<App> {
    const proxy = await new CountingProxy(Number(new URL(user.node.url).port), compression).start();
    const tokens = new TokenBackend(device => backend.issueToken(`@${user.name}`, { device, seconds: 86_400 }), proxy);
    return new App(library, user, proxy, await tokens.start());
  }

  get #running(): Adapter {
    return this.#adapter!;
  }

  /** Returns when the list and the open chat are current, and the line is idle. */
  async start(openChat?: string): Promise<void> {
    const adapter = this.#adapter = await Adapter.start(this.library);
    adapter.onLine = line => this.#logins += Number(line.state?.name === "online");
    await this.#logsIn(async () => {
      const [url, user, store] = [this.proxy.url, this.user.name, join(this.#folder, "store")];
      await adapter.call("open", { url, user, store, tokens: this.tokens.url, max_backlog: maxBacklog }).done;
      await adapter.call("list", {}).done;
      if (openChat)
        await adapter.call("window", { to: openChat }).done;
    });
    await eventually(async () => {
      await this.proxy.idle();
      await this.#checkScreen(openChat);
    });
  }

  async reconnect(): Promise<void> {
    await this.#logsIn(() => this.proxy.cut());
    await this.proxy.idle();
  }

  /** Returns the bytes from and to the app while `action` runs. */
  async count(action: () => Promise<void>): Promise<{ sent: number; received: number }> {
    const { sent, received } = this.proxy;
    await action();
    return { sent: this.proxy.sent - sent, received: this.proxy.received - received };
  }

  /** Loads the whole list, and goes offline. */
  async loadAndDisconnect(): Promise<void> {
    await this.#running.call("list", { all: true }).done;
    await this.proxy.idle();
    this.proxy.down = true;
    this.proxy.cut();
    await delay(1000);
  }

  /** Queues messages one after the other, and returns the milliseconds of CPU that the app has needed. */
  async queue(to: string, count: number): Promise<number> {
    const cpu = () => readFileSync(`/proc/${this.#running.pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 13)
      .reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
    const before = cpu();
    for (let i = 0; i < count; ++i)
      assert.ok(await this.#running.call("send", { to, text: `message ${i}` }).queued);
    return cpu() - before;
  }

  async stop(): Promise<void> {
    await this.#running.call("close", {}).done;
    await this.#running.kill();
  }

  async remove(): Promise<void> {
    await this.#adapter?.kill();
    this.tokens.stop();
    rmSync(this.#folder, { recursive: true });
  }

  async #logsIn(action: () => unknown): Promise<void> {
    const before = this.#logins;
    await action();
    await until(() => this.#logins > before);
  }

  async #checkScreen(openChat?: string): Promise<void> {
    const { conversations } = await this.user.http<ConversationsPage>("GET", "conversations?previews=true&limit=20");
    const shown = (await this.#running.call("list", {}).done).conversations.slice(0, 20);
    assert.deepEqual(shown.map(x => [x.conversation, x.unread, x.last?.text]),
      conversations.map(x => [x.conversation, x.unread, (x.preview as Row | undefined)?.text]));
    if (openChat) {
      const { messages } = await this.#running.call("window", { to: openChat }).done;
      const lastTexts = (all: { text?: string }[]) => all.slice(-10).map(x => x.text);
      assert.deepEqual(lastTexts(messages), lastTexts(await this.user.history(openChat)));
    }
  }
}
