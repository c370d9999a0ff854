// Programs of several libraries write in one room and in a ring of direct chats, while their connections are cut and
// duplicated, their tokens revoked and their processes killed. The checker of the swarm judges what they saw.

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";

import { chatOf, type Observation } from "../../web/client/test/support/bot.js";
import { judge, type Witness } from "../../web/client/test/support/judge.js";
import { anyOf } from "../../web/client/test/support/trial.js";
import { eventually } from "../../web/test/wait.js";
import type { Client } from "./client.js";
import type { Delivery, Place } from "./protocol.js";

const keyOf = ({ conversation, seq }: Place) => `${conversation} ${seq}`;

class Player {
  /** The texts that were sent, by the address to which they went. */
  readonly written = new Map<string, string[]>();
  /** The chat ended before these were queued, so the store may have them or not. */
  readonly inDoubt = new Set<string>();
  /** At each kill: how many messages had been delivered, and those of them that may come again. */
  readonly #kills = new Map<number, string[]>();

  constructor(readonly client: Client, readonly targets: string[]) {
    targets.forEach(to => this.written.set(to, []));
  }

  idOf(to: string): string {
    return to.startsWith("@") ? chatOf(this.client.name, to) : to;
  }

  /** Resolves when one attempt is queued. */
  async queue(to: string, text: string): Promise<void> {
    for (let attempt = 1; ; ++attempt) {
      const numbered = `${text}.${attempt}`;
      this.written.get(to)!.push(numbered);
      const hasFile = this.client.has("outbox") && Math.random() < 0.1;
      const call = hasFile ? this.client.beginFile(to, "a.txt", numbered, numbered) : this.client.begin(to, numbered);
      if (await call.queued)
        return;
      this.inDoubt.add(numbered);
      assert.ok(attempt < 10, `${this.client.name} does not queue ${text}`);
      await this.client.online();
    }
  }

  /** A message is unfinished if it is not acknowledged, or is the last one that its conversation has delivered. */
  async killAndStart(): Promise<void> {
    const { client } = this;
    await client.kill();
    const acknowledged = new Map<unknown, number>();
    for (const { conversation, seq } of client.proxy.frames("> ack").flatMap(x => x.value.cursors!))
      acknowledged.set(conversation, Math.max(acknowledged.get(conversation) ?? 0, seq));
    const last = new Map(client.received.map(x => [x.conversation, x]));
    this.#kills.set(client.received.length, client.received
      .filter(x => x.seq > (acknowledged.get(x.conversation) ?? 0) || last.get(x.conversation) === x).map(keyOf));
    await client.open();
  }

  /** The deliveries without the repeats that a kill excuses. */
  deliveries(): Delivery[] {
    let excused = new Set<string>();
    return this.client.received.filter((message, index) => {
      if (this.#kills.has(index))
        excused = new Set([...excused, ...this.#kills.get(index)!]);
      return !excused.delete(keyOf(message));
    });
  }

  /** The sends and their answers, as the proxy saw them. */
  sends(): Observation[] {
    const { proxy } = this.client;
    const sends = new Map(proxy.frames("> send").map(({ link, id, value: { to, counter, text } }) =>
      [`${link} ${id}`, { conversation: this.idOf(to), counter: `${counter}`, text }]));
    return [
      ...[...sends.values()].map(send => ({ what: "invoked" as const, ...send })),
      ...proxy.frames("< sent").map(({ link, id, value: { seq } }) =>
        ({ what: "acknowledged" as const, ...sends.get(`${link} ${id}`)!, text: undefined, seq })),
    ];
  }
}

export class MixedTrial {
  readonly #counts = { cuts: 0, "duplicated connections": 0, revocations: 0, kills: 0, messages: 0 };
  #failed = false;

  constructor(readonly clients: Client[], readonly cuts: number) {}

  /** Returns a summary. */
  async run(): Promise<string> {
    const { clients } = this;
    await Promise.all(clients.map(client => client.open().then(() => client.online())));
    const { room, seq } = await clients[0]!.user.http<{ room: string; seq: number }>("POST", "rooms",
      { title: "all", members: clients.slice(1).map(x => x.name) });
    const players = clients.map((client, i) =>
      new Player(client, [room, ...new Set([1, -1].map(by => `@${clients.at((i + by) % clients.length)!.name}`))]));
    const forAll = <T>(action: (player: Player) => Promise<T>) =>
      Promise.all(players.map(action)).catch((error: unknown) => {
        this.#failed = true;
        throw error;
      });
    await forAll(player => this.#play(player));
    await forAll(player => this.#drain(player));
    const verdict = judge(await forAll(player => this.#witness(player, seq + 1)));
    const repeats = players.reduce((sum, x) => sum + x.client.received.length - x.deliveries().length, 0);
    const inDoubt = players.reduce((sum, x) => sum + x.inDoubt.size, 0);
    const counts = { ...this.#counts, "sends in doubt": inDoubt, "repeats after kills": repeats };
    return `${Object.entries(counts).map(x => x.join(" ")).join(", ")}; ${verdict}`;
  }

  async #write(player: Player): Promise<void> {
    const to = anyOf(player.targets);
    for (let left = anyOf([1, 1, 3]); left; --left)
      await player.queue(to, `text ${++this.#counts.messages}`);
  }

  async #play(player: Player): Promise<void> {
    const { client } = player;
    const { proxy } = client;
    proxy.delayed = 0.1;
    for (let round = 1; this.#counts.cuts < this.cuts && !this.#failed; ++round) {
      if (Math.random() < 0.8) // The other cuts may hit a login.
        await client.online();
      await this.#write(player);
      const answers = Math.random() < 0.2 ? proxy.hold("< sent") : undefined;
      await this.#write(player);
      await delay(Math.random() * 30); // Varies the moment of the cut.
      if (round % 15 === 5) {
        await client.user.revokeDevices();
        ++this.#counts.revocations;
      }
      if (round % 20 === 7) {
        await player.killAndStart();
        ++this.#counts.kills;
      }
      const cuts = round % 4 ? proxy.cut() : proxy.cutAndDuplicate();
      answers?.drop();
      this.#counts.cuts += cuts;
      this.#counts["duplicated connections"] += round % 4 ? 0 : cuts;
    }
  }

  /** Waits until the node has the last message to each address. Then it must have all, once and in order. */
  async #drain({ client, written, inDoubt }: Player): Promise<void> {
    for (const [to, texts] of written) {
      const stored = await eventually(async () => {
        await client.online();
        const own = texts[0] ? (await client.user.history(to)).filter(x => x.sender === client.name && x.text) : [];
        assert.equal(own.at(-1)?.text, texts.at(-1), `${texts.at(-1)} is not the last one\n${client.describe()}`);
        return own.map(x => x.text);
      });
      assert.deepEqual(stored, texts.filter(text => !inDoubt.has(text) || stored.includes(text)));
    }
  }

  async #witness(player: Player, firstInRoom: number): Promise<Witness> {
    const { client, targets } = player;
    const counters = new Map<string, string | undefined>();
    for (const to of targets) {
      const history = (await client.user.history(to)).filter(x => x.type === "message");
      history.forEach(x => counters.set(keyOf(x), x.client_id!.counter));
      const last = history.filter(x => x.sender !== client.name).at(-1);
      await eventually(async () => {
        await client.online();
        assert.ok(!last || client.received.some(x => keyOf(x) === keyOf(last)), client.describe());
        const answered = new Set(client.proxy.frames("< sent").map(x => keyOf(x.value)));
        assert.ok(history.every(x => x.sender !== client.name || answered.has(keyOf(x))), client.describe());
      });
    }
    return {
      name: client.name,
      memberships: targets.map(to => [player.idOf(to), to.startsWith("@") ? 1 : firstInRoom]),
      observations: [
        ...player.sends(),
        ...player.deliveries().map(x => ({ what: "delivered" as const, ...x, counter: counters.get(keyOf(x)) })),
      ],
    };
  }
}
