// Bots write in one room and in a ring of direct chats while their connections are cut. Then all is checked.

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";

import type { Proxy } from "../../../test/proxy.js";
import type { User } from "../../../test/users.js";
import { becomes, eventually, until } from "../../../test/wait.js";
import type { ListPage, Message } from "../../src/index.js";
import { chatOf, type Bot, type Observation, type Target } from "./bot.js";
import { judge } from "./judge.js";

export type Action<A, R> = (bot: Bot, argument: A) => R | Promise<R>;

/** A user's program, as the trial drives it. */
export interface Player {
  user: User;
  proxy: Proxy;
  /** Each of its logins makes a new device, so a duplicate of its connection would be another sender. */
  temporary?: boolean;
  /** Runs in the tab that the user sees, in any tab, or in all. An action cannot use variables around it. */
  run<A, R>(where: "front" | "any" | "all", action: Action<A, R>, argument?: A): Promise<R[]>;
  /** May restart the program, or change its tabs. Returns what it did. */
  disturb(round: number): Promise<string | undefined>;
  calm?(): Promise<void>;
  observations(): Promise<Observation[]>;
}

export const anyOf = <T>(all: T[]): T => all[Math.floor(Math.random() * all.length)]!;

export const wantedCuts = (sample: number): number => Number(process.env.PARLEY_CUTS ?? sample);

export class Trial {
  readonly #counts: Record<string, number> = { cuts: 0, messages: 0 };
  readonly #written: { sender: string; conversation: string; text: string }[] = [];
  #room = { room: "", seq: 0 };
  #failed = false;

  constructor(readonly players: Player[], readonly cuts: number) {}

  /** Returns a summary. */
  async run(): Promise<string> {
    await this.#all(player => this.#online(player));
    const [owner, ...others] = this.players.map(x => x.user);
    this.#room = await owner!.http("POST", "rooms", { title: "all", members: others.map(x => x.name) });
    await this.#all(player => this.#play(player));
    await this.#all(player => this.#drain(player));
    for (const player of this.players) { // No login follows, so the library has to count these itself.
      for (const target of this.#targets(player))
        await this.#send(player, target);
      await this.#drain(player);
    }
    await this.#all(player => this.#check(player));
    const verdict = judge(await this.#all(async player => ({
      name: player.user.name,
      memberships: this.#targets(player).map(x => [x.conversation, x.peer ? 1 : this.#room.seq + 1]),
      observations: await player.observations(),
    })));
    return `${Object.entries(this.#counts).map(x => x.join(" ")).join(", ")}; ${verdict}`;
  }

  #all<T>(action: (player: Player) => Promise<T>): Promise<T[]> {
    const all = Promise.all(this.players.map(action));
    all.catch(() => this.#failed = true);
    return all;
  }

  #count(what: string | undefined, by = 1): void {
    if (what)
      this.#counts[what] = (this.#counts[what] ?? 0) + by;
  }

  #targets(player: Player): Target[] {
    const { players } = this;
    const peers = new Set([1, -1].map(by => players.at((players.indexOf(player) + by) % players.length)!.user.name));
    return [{ conversation: this.#room.room },
      ...[...peers].map(peer => ({ conversation: chatOf(player.user.name, peer), peer }))];
  }

  #online(player: Player): Promise<void> {
    return becomes(() => player.run("front", bot => bot.isOnline() || bot.chat.state), [true]);
  }

  async #send(player: Player, target = anyOf(this.#targets(player))): Promise<void> {
    const texts = Array.from({ length: anyOf([1, 1, 3]) }, () => `text ${++this.#counts.messages!}`);
    const [accepted] = await player.run("any", (bot, x) => bot.send(x.target, x.texts), { target, texts });
    if (accepted)
      this.#written.push(...texts.map(text => ({ sender: player.user.name, conversation: target.conversation, text })));
  }

  async #play(player: Player): Promise<void> {
    const { proxy, user, temporary } = player;
    proxy.delayed = 0.1;
    for (let round = 1; this.#counts.cuts! < this.cuts && !this.#failed; ++round) {
      // Some cuts hit a login.
      await (Math.random() < 0.8 ? this.#online(player)
        : until(async () => proxy.openStreams || (await player.run("front", bot => bot.isOnline()))[0]));
      if (Math.random() < 0.3)
        await player.run("any", (bot, x) => bot.read(x.conversation), anyOf(this.#targets(player)));
      await this.#send(player);
      this.#count(await player.disturb(round));
      if (Math.random() < 0.2)
        proxy.stall("answers");
      await this.#send(player);
      await delay(Math.random() * 30); // Varies the moment of the cut.
      if (round % (temporary ? 100 : 15) === 5) {
        await user.revokeDevices();
        this.#count("revocations");
      }
      const duplicate = round % 4 === 0 && !temporary;
      const cuts = duplicate ? proxy.cutAndDuplicate() : proxy.cut();
      this.#count("cuts", cuts);
      this.#count("duplicated connections", duplicate ? cuts : 0);
    }
    await player.calm?.();
  }

  #drain(player: Player): Promise<void> {
    return becomes(async () => {
      await this.#online(player);
      return (await player.run("all", bot => bot.unfinished())).flat();
    }, []);
  }

  async #check(player: Player): Promise<void> {
    const { user } = player;
    for (const { conversation } of this.#targets(player)) {
      const history = (await user.history(conversation)).filter(x => x.type === "message");
      const own = (x: Pick<Message, "sender" | "conversation">) =>
        x.sender === user.name && x.conversation === conversation;
      assert.deepEqual(history.filter(own).map(x => x.text), this.#written.filter(own).map(x => x.text));
      const last = history.filter(x => !own(x)).at(-1)!;
      await eventually(async () => {
        await this.#online(player);
        assert.ok((await player.observations()).some(x => x.what === "delivered" && x.text === last.text));
        const { conversations } = await user.http<ListPage>("GET", "conversations");
        const { read, unread } = conversations.find(x => x.conversation === conversation)!;
        assert.ok(read <= history.filter(own).at(-1)!.seq); // A write reads only what its author saw.
        for (const count of [unread, ...await player.run("all", (bot, id) => bot.unread(id), conversation)])
          assert.equal(count, history.filter(x => x.seq > read && !own(x)).length);
      });
    }
  }
}
