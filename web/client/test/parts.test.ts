// The parts that need no node.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";

import { directId, userId } from "../src/ids.js";
import { Incoming } from "../src/incoming.js";
import { Outgoing, type Entry } from "../src/outgoing.js";
import { Sha256 } from "../src/sha256.js";
import { memory } from "../src/store.js";
import type { Message } from "../src/types.js";
import { View } from "../src/view.js";

function said(seq: number, text = `words ${seq}`, more: object = {}): Message {
  return { type: "message", conversation: "c", seq, ordinal: seq, time: seq, sender: "bob", sender_id: "b", text, ...more };
}

const places = (all: Message[]) => all.map(x => x.seq);

function entry(key: number, counter?: number): Entry {
  return { key, conversation: "c", member: "send", fields: { text: `${key}` }, time: key, ...counter && { counter } };
}

test("ids are those that nodes compute", () => {
  assert.equal(userId("Ada"), "b46a36d6f095f82d3858cb18b758498c");
  assert.equal(directId("ada", "bob"), "1848847733cd22c7585452d1670cc23e");
  assert.equal(directId("bob", "@ada"), directId("ada", "bob"));
});

test("a hash does not depend on the pieces", () => {
  const bytes = Uint8Array.from({ length: 1000 }, (_, i) => i);
  for (const piece of [1, 55, 64, 1000]) {
    const hash = new Sha256();
    for (let at = 0; at < bytes.length; at += piece)
      hash.add(bytes.subarray(at, at + piece));
    assert.equal(hash.finish(), createHash("sha256").update(bytes).digest("hex"));
  }
});

test("messages are handed over in order, each once", () => {
  const all = new Incoming();
  assert.deepEqual(places(all.push(said(5), 0)), [5]);
  assert.deepEqual(places(all.push(said(7), 0)), []);
  assert.deepEqual(places(all.push(said(5), 0)), []);
  assert.deepEqual(places(all.push(said(6), 0)), [6, 7]);
  assert.equal(all.takeAck(), 7);
  assert.equal(all.takeAck(), undefined);
});

test("an own message fills its place", () => {
  const all = new Incoming(3);
  assert.deepEqual(places(all.push(said(5), 0)), []);
  assert.deepEqual(places(all.sent(4, 0)), [5]);
});

test("a hole is read from history after a second", () => {
  const all = new Incoming(1);
  all.push(said(4), 0);
  assert.equal(all.missing(999), undefined);
  assert.deepEqual(all.missing(1000), [2, 3]);
  all.read(said(2), false, 1000);
  assert.deepEqual(places(all.beginsAt(4, 1000)), [4]); // The rest is gone.
  assert.equal(all.missing(9999), undefined);
});

test("what comes again is acknowledged again", () => {
  const all = new Incoming(0);
  all.push(said(1), 0);
  assert.equal(all.takeAck(), 1);
  all.disconnected();
  assert.equal(all.takeAck(), undefined); // Nothing was pushed on this line.
  all.push(said(1), 0);
  assert.equal(all.takeAck(), 1);
});

test("previous names the message before that has no answer yet", () => {
  const all = new Outgoing([entry(1, 10), entry(2, 20), entry(3, 30)]);
  const send = () => {
    const [next, previous] = all.next(0)!;
    all.sent(next);
    return [next.key, previous];
  };
  assert.deepEqual([send(), send(), send()], [[1, 0], [2, 10], [3, 20]]);
  all.remove(all.entries[0]!);
  all.disconnected();
  assert.deepEqual([send(), send()], [[2, 0], [3, 20]]);
});

test("nothing overtakes a message that has to wait", () => {
  const all = new Outgoing([entry(1, 10), entry(2, 20)]);
  const [first] = all.next(0)!;
  all.sent(first);
  all.postpone(first, 0, 100);
  assert.equal(all.next(99), undefined);
  assert.equal(all.next(100)![0].key, 1);
});

test("what was refused for good holds nobody up", () => {
  const all = new Outgoing([entry(1, 10), entry(2, 20)]);
  all.entries[0]!.refused = { code: "muted", text: "" };
  assert.deepEqual(all.next(0), [all.entries[1], 0]);
});

test("a view shows what has become of messages", async () => {
  const view = new View({
    conversation: "c", me: { name: "ada", id: "a" },
    entries: () => [entry(1)],
    cached: () => Promise.resolve([]),
    read: () => Promise.resolve({ messages: [said(1), said(2), said(3)], first: 1 }),
  }, 50);
  let told = 0;
  const stop = view.subscribe(() => ++told);
  await view.open();
  view.take([
    said(4, "better", { type: "revision", target: 1, change: "edit" }),
    said(5, "", { type: "revision", target: 2, change: "recall" }),
    said(6, "", { type: "revision", target: 3, change: "react", reaction: "+1", count: 2 }),
  ]);
  const [first, second, third, waiting] = view.get();
  assert.ok(first?.type === "message" && first.text === "better" && first.edited === 4);
  assert.ok(second?.type === "tombstone" && second.why === "recalled");
  assert.ok(third?.type === "message" && third.reactions!["+1"] === 2);
  assert.equal(waiting?.waiting?.key, 1);
  assert.equal(await view.older(), false);
  stop();
  const before = told;
  view.hide([1]);
  assert.equal(told, before);
  assert.equal(view.get()[0]!.type, "tombstone");
});

test("a store keeps the last messages of a conversation", async () => {
  const store = memory();
  for (let seq = 1; seq <= 300; ++seq)
    await store.save([["messages", ["c", seq], said(seq)]]);
  const kept = await store.messages("c");
  assert.equal(kept.length, 200);
  assert.equal(kept.at(-1)!.seq, 300);
});
