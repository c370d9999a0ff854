// The trial of node_bots.test.ts in Chromium, with IndexedDB. Bots also reload, open, switch, freeze and close tabs.

import assert from "node:assert/strict";
import { test } from "node:test";

import type { BrowserContext } from "playwright-core";

import { openBrowser } from "../../test/browser.js";
import { Proxy } from "../../test/proxy.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import type { Observation } from "./support/bot.js";
import { Tab } from "./support/tab.js";
import { anyOf, Trial, wantedCuts, type Action, type Player } from "./support/trial.js";

const script = ["reloads", "opened tabs", "freezes", "thaws", "opened tabs", "switches", "reloads", "freezes", "thaws",
  "switches", "closed tabs", "closed tabs", "reloads", "reloads"] as const;

/** The first tab must get every message once. So it is never closed, and reloads only while it is alone. */
class BrowserPlayer implements Player {
  readonly #tabs: Tab[] = [];
  readonly #others: Tab[] = [];
  #front!: Tab;
  #step = 0;

  constructor(readonly context: BrowserContext, readonly user: User, readonly proxy: Proxy) {}

  async open(): Promise<this> {
    await this.#front?.setVisible(false);
    if (this.#tabs.push(this.#front = await Tab.open(this.context, this.user, this.proxy)) > 1)
      this.#others.push(this.#front);
    return this;
  }

  run<A, R>(where: "front" | "any" | "all", action: Action<A, R>, argument?: A): Promise<R[]> {
    const awake = this.#tabs.filter(tab => !tab.frozen);
    const tabs = { front: [this.#front], any: [anyOf(awake)], all: awake }[where];
    return Promise.all(tabs.map(tab => tab.run(action, argument)));
  }

  async disturb(round: number): Promise<string | undefined> {
    if (this.#step >= script.length && round % 8) // The first pass is quick, so that a sample has all of it.
      return;
    const step = script[this.#step++ % script.length]!;
    if (step === "reloads")
      await this.#tabs.at(-1)!.page.reload();
    else if (step === "opened tabs")
      await this.open();
    else if (step === "thaws")
      await this.calm();
    else if (step === "closed tabs")
      await this.#close();
    else
      await this.#switch(step === "freezes");
    return step;
  }

  async calm(): Promise<void> {
    for (const tab of this.#tabs)
      await tab.thaw();
  }

  async observations(): Promise<Observation[]> {
    const all = [...await this.#tabs[0]!.observations()];
    for (const tab of this.#others)
      all.push(...(await tab.observations()).filter(x => x.what !== "delivered"));
    return all;
  }

  async checkOrderInOtherTabs(): Promise<void> {
    for (const tab of this.#others) {
      const last = new Map<string, number>();
      for (const { conversation, seq } of (await tab.observations()).filter(x => x.what === "delivered")) {
        assert.ok(seq! > (last.get(conversation) ?? 0), `seq ${seq} came after ${last.get(conversation)}`);
        last.set(conversation, seq!);
      }
    }
  }

  async #switch(freeze: boolean): Promise<void> {
    await this.#front.setVisible(false);
    if (freeze)
      await this.#front.freeze();
    this.#front = anyOf(this.#tabs.filter(tab => tab !== this.#front));
    await this.#front.setVisible(true);
  }

  async #close(): Promise<void> {
    const tab = this.#tabs.pop()!;
    await tab.close();
    if (tab === this.#front)
      await (this.#front = anyOf(this.#tabs)).setVisible(true);
    await becomes(async () => {
      await this.#front.run(bot => bot.isOnline());
      const first = new Set(await this.#tabs[0]!.received());
      return (await tab.received()).filter(text => !first.has(text));
    }, []);
  }
}

test("bots in Chromium lose, duplicate and reorder nothing", async t => {
  const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);
  t.after(() => Promise.all([browser.close(), node.remove()]));
  const players = await Promise.all(Array.from({ length: 3 }, async () =>
    new BrowserPlayer(await browser.newContext(), await User.create(node), await new Proxy(node.port).start()).open()));
  t.diagnostic(await new Trial(players, wantedCuts(40)).run());
  for (const player of players)
    await player.checkOrderInOtherTabs();
});
