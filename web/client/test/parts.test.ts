// The parts that need no node.

import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { test } from "node:test";

import { until } from "../../test/wait.js";
import { Cache } from "../src/device/cache.js";
import { ConversationList } from "../src/device/conversation_list.js";
import { Incoming } from "../src/device/incoming.js";
import { Outgoing } from "../src/device/outgoing.js";
import type { Receiver } from "../src/device/receiver.js";
import { emptyChat } from "../src/device/sender.js";
import type { Session } from "../src/device/session.js";
import { Sha256 } from "../src/files/sha256.js";
import { fileFrom } from "../src/files/source.js";
import { upload } from "../src/files/upload.js";
import { directId, memory, userId, type Entry, type Message } from "../src/index.js";
import type { FallbackStore } from "../src/store/fallback.js";
import { MessageCache } from "../src/store/message_cache.js";
import { Writer } from "../src/store/writer.js";
import { pick } from "../src/wire/messages.js";
import type { ConversationInfo, ListRow } from "../src/wire/types.js";

const said = (seq: number, more?: object): Message =>
  ({ type: "message", conversation: "c", seq, ordinal: seq, time: seq, sender: "bob", sender_id: "b", ...more });

const seqs = (all: Message[]) => all.map(x => x.seq);

const entry = (counter: number): Entry =>
  ({ key: `${counter}`, conversation: "c", member: "send", fields: {}, time: 0, device: "d", counter });

test("ids are those that nodes compute", () => {
  assert.equal(userId("Ada"), "b46a36d6f095f82d3858cb18b758498c");
  assert.equal(directId("ada", "bob"), "1848847733cd22c7585452d1670cc23e");
  assert.equal(directId("bob", "@ada"), directId("ada", "bob"));
});

test("a hash does not depend on the pieces", () => {
  const bytes = Uint8Array.from({ length: 1000 }, (_, i) => i);
  for (const piece of [64, 192, 960]) {
    const hash = new Sha256();
    for (let at = 0; at < 960; at += piece)
      hash.add(bytes.buffer.slice(at, at + piece));
    assert.equal(hash.end(bytes.subarray(960)), createHash("sha256").update(bytes).digest("hex"));
  }
});

test("a hash is padded rightly at any length", () => {
  for (let length = 0; length < 130; ++length) {
    const bytes = new Uint8Array(length);
    assert.equal(new Sha256().end(bytes), createHash("sha256").update(bytes).digest("hex"));
  }
});

test("an upload has the right hash around each slice and part, and lets timers run", async t => {
  let now = 0;
  t.mock.method(performance, "now", () => now += 10);
  const fetch = () => Promise.resolve(new Response('{"stored": true}'));
  for (const size of [0, 1, 8191, 8192, 8193, 1 << 20, (1 << 20) + 1]) {
    const bytes = randomBytes(size);
    const read = (from: number, length: number) => Promise.resolve(bytes.subarray(from, from + length));
    const file = fileFrom({ type: "", size, read });
    let turns = 0;
    const timer = setInterval(() => ++turns);
    const { sha256 } = await upload(file, fetch).finally(() => clearInterval(timer));
    assert.equal(sha256, createHash("sha256").update(bytes).digest("hex"));
    assert.ok(size < 1 << 20 || turns > 10, `${turns} turns of the event loop`);
  }
});

test("an upload waits for a proxy's Retry-After, or until it is aborted", async () => {
  const file = fileFrom({ type: "", size: 0, read: () => Promise.resolve(new Uint8Array()) });
  const busy = (seconds: number) => new Response("busy", { status: 503, headers: { "Retry-After": `${seconds}` } });
  const responses = [busy(2), new Response('{"stored": true}')];
  const begun = performance.now();
  await upload(file, () => Promise.resolve(responses.shift()!));
  assert.ok(performance.now() - begun >= 2000);

  const controller = new AbortController();
  const fetch = (_: string, { signal }: RequestInit) => {
    signal!.throwIfAborted();
    setImmediate(() => controller.abort());
    return Promise.resolve(busy(60));
  };
  await assert.rejects(upload(file, fetch, { signal: controller.signal }), { name: "AbortError" });
});

test("messages are handed over in order, each once", () => {
  const incoming = new Incoming(4);
  assert.deepEqual([5, 7, 5, 6].map(seq => seqs(incoming.add(said(seq), 0))), [[5], [], [], [6, 7]]);
});

test("a hole is read after a second, and what history lacks is skipped", () => {
  const incoming = new Incoming(1);
  incoming.add(said(4), 0);
  assert.deepEqual([incoming.due(999), incoming.due(1000)], [false, true]);
  assert.deepEqual(seqs(incoming.fill([said(2)], 3)), [2, 4]);
  assert.equal(incoming.due(9999), false);
});

test("previous names the unanswered entry before, and nothing overtakes", () => {
  const outgoing = new Outgoing();
  const [first, second] = [entry(10), entry(20)];
  outgoing.entries.add(first).add(second);
  assert.deepEqual(outgoing.next(new Set([first]), "d", 0), [second, 10]);
  assert.deepEqual(outgoing.next(new Set([second]), "d", 0), [first, 0]);
  assert.equal(outgoing.next(new Set([first]), "another device", 0), undefined);
  outgoing.notBefore = 100;
  assert.equal(outgoing.next(new Set(), "d", 99), undefined);
});

test("a writer is fenced once a later term has begun", async () => {
  const store = memory();
  let fenced = 0;
  const [first, second] = [new Writer(store, () => ++fenced), new Writer(store, assert.fail)];
  assert.ok(await first.claim() && await first.write(["size", "me", 1]) && await second.claim());
  assert.deepEqual([await first.write(["size", "me", 2]), await store.read("size"), fenced], [false, [1], 1]);
});

test("the cache drops its oldest messages at 50 MB", async () => {
  const store = memory();
  const writer = new Writer(store, assert.fail);
  const cache = new MessageCache(store, writer, { identity: { word: "", devices: [], counter: 0 }, update() {} });
  const text = "x".repeat(16_000); // 32 kB
  const add = (from: number, to: number) => {
    for (let time = from; time < to; ++time)
      cache.add(said(1, { conversation: `${time}.`, time, text }));
    return writer.write();
  };
  await add(0, 1500);
  assert.equal((await store.read("messages")).length, 1500);
  await add(1500, 1600);
  await until(async () => (await store.read("messages")).length < 1250);
  const times = (await store.read("messages")).map(x => x.time);
  assert.ok(times.length > 1200 && Math.min(...times) === 1600 - times.length);
});

test("a page that waits for the store does not undo an edit that arrived after it", async () => {
  const store = memory();
  const writer = new Writer(store, assert.fail);
  const cache = new MessageCache(store, writer, { identity: { word: "", devices: [], counter: 0 }, update() {} });
  const original = said(1, { text: "old" });
  cache.add(original);
  cache.change(original.conversation, () => {});
  cache.change(original.conversation, records => records.set(1, original));
  cache.add({ ...said(2, { text: "new" }), type: "revision", change: "edit", target: 1 });
  await cache.settled;
  await writer.write();
  assert.deepEqual((await store.read("messages")).map(x => "text" in x && x.text), ["new"]);
});

function newCache() {
  const store = memory();
  const writer = new Writer(store, assert.fail);
  const session = { identity: { user: "ada" }, update() {} } as unknown as Session;
  const list = new ConversationList(session, [], () => undefined);
  const cache =
    new Cache(session, store as FallbackStore, writer, 0, list, {} as Receiver, assert.fail, () => undefined);
  return { store, writer, cache };
}

test("a page does not undo an edit that has overtaken it", async () => {
  const { store, writer, cache } = newCache();
  const conversation = directId("ada", "bob");
  const original = said(1, { conversation, text: "old" });
  cache.add(original);
  cache.add({ ...said(2, { conversation, text: "new" }), type: "revision", change: "edit", target: 1 });
  await cache.messages.settled;
  cache.take("history", { conversation, back: true, folded: true }, { messages: [original], head: 1 }, 1);
  await cache.messages.settled;
  await writer.write();
  assert.deepEqual((await store.read("messages")).map(x => "text" in x && x.text), ["new"]);
});

for (const [name, change] of Object.entries({ retention: { kept_from: 2 }, "a removal": { last_seq: 1 } }))
  test(`the cache drops messages after ${name}, also if the row was stored before a kill`, async () => {
    const { store, writer, cache } = newCache();
    const row = { conversation: "c", kind: "room", first_seq: 1, last_seq: 0, ...change } as ConversationInfo;
    await writer.write(["messages", "c1", said(1)], ["list", "c", row]);
    cache.setRow("c", row, row);
    await cache.messages.settled;
    await writer.write();
    assert.deepEqual(await store.read("messages"), []);
  });

/** All ways to merge two sequences, each of which keeps its order. */
function interleavings<T>(one: T[], other: T[]): T[][] {
  if (!one.length || !other.length)
    return [[...one, ...other]];
  return [...interleavings(one.slice(1), other).map(rest => [one[0]!, ...rest]),
    ...interleavings(one, other.slice(1)).map(rest => [other[0]!, ...rest])];
}

test("the unread count is exact in every order in which rows and messages arrive", () => {
  const session = { identity: { user: "ada", exact: true } } as Session;
  const messages = [4, 5, 6, 7].map(seq => said(seq));
  const rows = [3, 4, 6, 7].map(head =>
    ({ conversation: "c", head, read: 2, unread: head - 2, mentions: 0, last: said(head) }) as ListRow);
  const pairs = rows.flatMap(first => rows.map(second => [first, second]));
  for (const events of pairs.flatMap(pair => interleavings<ListRow | Message>(pair, messages))) {
    const order = JSON.stringify(events);
    const list = new ConversationList(session, [], (_, row) => assert.equal(row!.unread, row!.head - 2, order));
    events.forEach(x => "seq" in x ? list.add(x) : list.update(x));
    assert.deepEqual([list.rows.get("c")!.unread, list.rows.get("c")!.last!.seq], [5, 7], order);
  }
});

test("a record behind a gap leaves the counts to the node", () => {
  const session = { identity: { user: "ada", exact: true } } as Session;
  for (const sender of ["ada", "bob"]) {
    const list = new ConversationList(session, [], () => undefined);
    const shown = () => [pick(list.rows.get("c")!, ["head", "read", "unread"]), list.rows.get("c")!.last!.seq];
    list.announce(emptyChat("c", "bob"), true); // As after a revocation, which empties the list.
    list.doubtful.clear();
    list.add(said(90, { sender }));
    assert.deepEqual([...shown(), ...list.doubtful], [{ head: 0, read: 0, unread: 0 }, 90, "c"]);
    list.update({ conversation: "c", head: 89, read: 0, unread: 42, mentions: 0 } as ListRow);
    assert.deepEqual([...shown(), ...list.doubtful], [{ head: 90, read: 0, unread: sender === "ada" ? 42 : 43 }, 90]);
  }
});

test("a read mark leaves the messages unread that the cache does not have yet", () => {
  const session = { identity: { user: "ada", exact: true } } as Session;
  const list = new ConversationList(session, [], () => undefined);
  list.update({ conversation: "c", head: 9, read: 2, unread: 7, mentions: 0, last: said(9) } as ListRow);
  list.markRead("c", 4, [said(3), said(4)]);
  assert.equal(list.rows.get("c")!.unread, 5);
});
