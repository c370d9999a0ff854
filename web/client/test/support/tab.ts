// A tab of Chromium with the library in it.

import assert from "node:assert/strict";

import type { BrowserContext, CDPSession, Page } from "playwright-core";

import type { Proxy } from "../../../test/proxy.js";
import { bundle, serve } from "../../../test/site.js";
import type { User } from "../../../test/users.js";
import { timeout } from "../../../test/wait.js";
import type { Observation } from "./bot.js";
import type { Action } from "./trial.js";

const site = await serve({
  "/": "<script type=module src=page.js></script>",
  "/page.js": bundle("client/test/support/page.ts"),
});

export class Tab {
  readonly #observations: Observation[] = [];
  readonly #errors: Error[] = [];
  #debugger: CDPSession | undefined;

  constructor(readonly page: Page) {
    page.setDefaultTimeout(timeout);
    page.on("pageerror", error => this.#errors.push(error));
  }

  static async open(context: BrowserContext, { name, jwt }: User, { url }: Proxy): Promise<Tab> {
    const tab = new Tab(await context.newPage());
    await tab.page.goto(`${site}/?${new URLSearchParams({ url, user: name, jwt })}`);
    return tab;
  }

  get frozen(): boolean {
    return Boolean(this.#debugger);
  }

  /** Fails if the page has had an uncaught error. */
  run<A, R>(action: Action<A, R>, argument?: A): Promise<R> {
    assert.deepEqual(this.#errors, []);
    return this.page.evaluate(`(${String(action)})(globalThis.bot, ${JSON.stringify(argument)})`);
  }

  setVisible(visible: boolean): Promise<void> {
    return this.run((_, x) => setVisible(x), visible);
  }

  /** Stops its scripts without notice, as phones do. It keeps its lock and its socket, and misses broadcasts. */
  async freeze(): Promise<void> {
    const session = this.#debugger = await this.page.context().newCDPSession(this.page);
    await session.send("Debugger.enable");
    await Promise.all([new Promise(resolve => session.once("Debugger.paused", resolve)),
      session.send("Runtime.evaluate", { expression: "setTimeout(() => { debugger; })" })]);
  }

  async thaw(): Promise<void> {
    if (!this.#debugger)
      return;
    await this.#debugger.detach();
    this.#debugger = undefined;
    await this.run(() => new Promise(resolve => setTimeout(resolve))); // Timers stand while it is paused.
    await this.run(() => document.dispatchEvent(new Event("resume")));
  }

  /** Ends the page first, to get its last observations. */
  async close(): Promise<void> {
    await this.page.goto(`${site}/empty`);
    await this.observations();
    await this.page.close();
  }

  async observations(): Promise<Observation[]> {
    if (!this.page.isClosed())
      this.#observations.push(...JSON.parse(await this.run(() => {
        const all = Array.from({ length: Number(sessionStorage.observations ?? 0) },
          (_, i) => sessionStorage.getItem(`observation ${i}`));
        sessionStorage.observations = 0;
        return `[${all.join()}]`;
      })) as Observation[]);
    return this.#observations;
  }

  async received(): Promise<unknown[]> {
    return (await this.observations()).filter(x => x.what === "delivered").map(x => x.text);
  }
}
