// The checks of a history: the phone, its cache and a new device must all show what the HTTP API has.

import { setTimeout as delay } from "node:timers/promises";

import { getOrAdd } from "../../../web/client/src/util/basics.js";
import { timeout, until } from "../../../web/test/wait.js";
import { compareFields, compareLists, compareTimelines, withExpirable } from "./differences.js";
import { Phone } from "./phone.js";
import { compareFiles, comparePictures, compareSenders, compareTotals } from "./screens.js";
import type { Stage } from "./step.js";
import type { ApiRecord, Conversation } from "./world.js";

/** A line is idle after so many milliseconds without a request. */
const idleMs = 2000;
/** A view or a cache must have at least so many of a conversation's last messages. */
const enough = 100;

const seqOfLast = (count: number, timeline: ApiRecord[]) => timeline.slice(-count)[0]?.seq ?? Infinity;

const isMessage = ({ type }: { type: string }) => type === "message";

export class Check {
  /** The differences that all checks so far have found, each with the step after which it first appeared. */
  readonly problems = new Map<string, number>();
  #step = 0;

  constructor(readonly stage: Stage, readonly note: (line: string) => void) {}

  /** With `restart`, the phone also starts without a network, before any view can repair its cache. */
  async run(step: number, restart: boolean): Promise<void> {
    const { phone, ledger } = this.stage;
    this.#step = step;
    await this.#settle();
    await this.#agree("outbox", () => ledger.problems());
    await this.#agree("phone", () => this.#list(phone));
    if (restart) {
      await this.#agree("idle", () => this.#requestsWhileIdle());
      await this.#offline();
      await phone.connect();
    }
    await this.#online("phone", phone);
    phone.uncached.clear();
    await Promise.all([this.#newDevice(), this.#agree("idle", () => this.#requestsWhileIdle())]);
  }

  #report(what: string, lines: string[]): void {
    lines.forEach(line => getOrAdd(this.problems, `${what}: ${line}`, () => this.#step));
  }

  /** Waits until `differences` finds none. After a first failure, the later parts only add to the report. */
  async #agree(what: string, differences: () => string[] | Promise<string[]>): Promise<void> {
    this.note(`check: ${what}`);
    const deadline = performance.now() + (this.problems.size ? 3000 : timeout);
    for (let pause = 20; ; pause = Math.min(2 * pause, 2000)) {
      const found = await differences();
      if (!found.length || performance.now() > deadline)
        return this.#report(what, found);
      await delay(pause);
    }
  }

  /** Empties the outbox, and lets the node finish what it has to delete. */
  async #settle(): Promise<void> {
    const { world, phone, ledger } = this.stage;
    const { client, proxy } = phone;
    proxy.afterFrames(Infinity);
    proxy.delayed = 0;
    await phone.connect();
    await this.#agree("outbox", async () => compareFields("entries", await client.call("outbox", {}), { waiting: 0 }));
    for (const { id: to } of world.conversations) {
      (await client.call("refused", { to })).messages.forEach(x => ledger.refused(x.text ?? "", x.code));
      await client.call("discard", { to });
    }
    await until(async () => {
      const soon = await world.now() + 600e6;
      return !(await world.allRecords()).some(x => x.type === "message" && x.expires! < soon);
    });
    await world.node.advance(11); // Retention deletes within ten seconds.
    await world.allRecords();
  }

  async #requestsWhileIdle(): Promise<string[]> {
    const { client, proxy } = this.stage.phone;
    const [frames, requests] = [proxy.log.length, proxy.requests.length];
    await delay(idleMs);
    await client.roundTrip().catch(() => undefined); // A token may expire at any time.
    const sent = proxy.log.slice(frames).filter(x => /^> (?!ping|pong)/.test(x.kind))
      .map(x => `${x.kind} ${JSON.stringify(x.value)}`);
    return [...new Set([...sent, ...proxy.requests.slice(requests)])].map(x => `the phone keeps sending ${x}`);
  }

  async #list({ client }: Phone): Promise<string[]> {
    const { world } = this.stage;
    const [{ conversations, totals }, api] = [await client.call("list", {}), await world.listPage("which=shown")];
    return [...compareLists(conversations, api.conversations, world),
      ...client.has("filters") ? compareTotals("totals", totals, conversations, api) : []];
  }

  async #unreadList({ client }: Phone): Promise<string[]> {
    const { conversations, totals } = await client.call("list", { filter: { unread: true } });
    const api = await this.stage.world.listPage("which=shown&unread=true");
    const current = (rows: { conversation: string; last_seq?: number }[]) =>
      ({ rows: rows.filter(x => !x.last_seq).map(x => x.conversation) });
    return [...compareFields("unread list", current(conversations), current(api.conversations)),
      ...compareTotals("unread totals", totals, conversations, api)];
  }

  async #offline(): Promise<void> {
    const { world, phone, ledger } = this.stage;
    const found = await phone.client.closeAndFind(...ledger.erased, ...ledger.erasedUsers);
    this.#report("store", found.map(text => `its files have the erased ${text}`));
    phone.proxy.goDown();
    await phone.open();
    await this.#agree("offline", () => this.#list(phone));
    const rows = await world.list("all");
    for (const conversation of world.conversations) {
      const { id: to, label } = conversation;
      const row = rows.find(x => x.conversation === to)!;
      const [timeline, pins] = [withExpirable(await world.timeline(conversation)), await world.pins(conversation)];
      const mayLack = row.last_seq || phone.settings.maxBacklog || phone.uncached.has(conversation);
      const from = mayLack ? Infinity : Math.max(row.first_seq, seqOfLast(enough, timeline));
      await phone.client.call("window", { to, size: 200 });
      await phone.client.call("move", { to, where: "older" }); // It responds when the view has read the cache.
      await this.#agree("offline", async () => {
        const window = await phone.client.call("window", { to });
        return [...compareTimelines(label, window.messages, timeline, from),
          ...window.pins.length ? compareFields(label, window, { pins }) : []];
      });
      await phone.client.call("close_window", { to });
      if (!mayLack && phone.threads.has(conversation))
        await this.#offlineThread(conversation, phone.threads.get(conversation)!, row.first_seq);
    }
  }

  /** The API does not show to which thread a tombstone belongs, so only the messages count. */
  async #offlineThread(conversation: Conversation, thread: number, from: number): Promise<void> {
    const { world, phone: { client } } = this.stage;
    const [to, replies] = [conversation.id, (await world.timeline(conversation, thread)).filter(isMessage)];
    await this.#agree("offline", async () => compareTimelines(`${conversation.label} thread ${thread}`,
      (await client.call("window", { to, thread, size: 200 })).messages.filter(isMessage), replies, from));
    await client.call("close_window", { to, thread });
  }

  async #online(what: string, phone: Phone): Promise<void> {
    const { world } = this.stage;
    const left = (await world.list("all")).filter(x => x.last_seq).map(x => x.conversation);
    for (const conversation of world.conversations) {
      if (left.includes(conversation.id) && phone.views.delete(conversation)) // Its open view gets no changes.
        await phone.client.call("close_window", { to: conversation.id });
      await this.#view(what, phone, conversation);
      const root = (await world.timeline(conversation)).filter(x => x.replies && x.type === "message").at(-1);
      if (root)
        await this.#view(what, phone, conversation, root.seq);
      if (root && !left.includes(conversation.id))
        phone.threads.set(conversation, root.seq);
    }
    await this.#agree(what, async () => [...await this.#list(phone),
      ...await comparePictures(world, phone.client, await phone.client.list(), await world.list()),
      ...phone.client.has("filters") ? await this.#unreadList(phone) : []]);
  }

  async #view(what: string, { client, views }: Phone, conversation: Conversation, thread?: number): Promise<void> {
    const { world } = this.stage;
    const [to, staysOpen] = [conversation.id, !thread && views.has(conversation)];
    const where = `${conversation.label}${thread ? ` thread ${thread}` : ""}${staysOpen ? " (open view)" : ""}`;
    await client.call("window", { to, thread, size: 200 });
    await this.#agree(what, async () => {
      const [timeline, pins] = [await world.timeline(conversation, thread), await world.pins(conversation)];
      const window = await client.call("window", { to, thread });
      const shown = JSON.stringify(window);
      return [...compareTimelines(where, window.messages, timeline, seqOfLast(staysOpen ? 1 : enough, timeline)),
        ...compareFields(where, window, thread ? {} : { pins }),
        ...this.stage.ledger.erasedUsers.filter(x => shown.includes(x)).map(x => `${where} has the erased ${x}`),
        ...await compareSenders(where, world, client, { to, thread }, window.messages),
        ...await compareFiles(where, world, client, { to, thread }, window.messages, timeline)];
    });
    if (!staysOpen)
      await client.call("close_window", { to, thread });
  }

  async #newDevice(): Promise<void> {
    const { world, phone } = this.stage;
    const device = await Phone.create(world, phone.client.adapters, phone.settings);
    try {
      await device.open();
      await device.connect();
      await this.#agree("new device", () => this.#list(device));
      await this.#online("new device", device);
    } finally {
      await device.end(true);
    }
  }
}
