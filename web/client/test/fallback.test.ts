// The copy in memory that takes over from a failed store.

import assert from "node:assert/strict";
import { it } from "node:test";

import { FallbackStore } from "../src/store/fallback.js";
import { memory } from "../src/store/memory.js";
import type { Change, Entry } from "../src/store/store.js";

const entry = (key: string): Change => ["outbox", key, { key, conversation: "c", member: "send", fields: {}, time: 0 }];
const keysOf = (entries: Entry[]) => entries.map(x => x.key).sort();

/** Begins to read an outbox with these entries from a full store. `finish` lets the rows arrive. */
async function slowRead(...keys: string[]) {
  const real = memory();
  await real.save(keys.map(entry));
  let finish!: () => void;
  const finished = new Promise<void>(resolve => finish = resolve);
  const store = new FallbackStore(() => ({
    read: table => table === "identity" ? real.read(table) : finished.then(() => real.read(table)),
    save: () => Promise.reject(new Error("full")),
  }));
  return { store, finish, read: store.read("outbox") };
}

it("a read from before a failure neither drops a new entry nor brings back a sent one", async () => {
  const { store, finish, read } = await slowRead("sent", "waiting");
  await store.save([entry("new"), ["outbox", "sent"]]);
  finish();
  assert.deepEqual(keysOf(await read), ["new", "waiting"]);
  assert.deepEqual(keysOf(await store.read("outbox")), ["new", "waiting"]);
});

it("an entry that another tab has saved during a read outlasts a later failure", async () => {
  const { store, finish, read } = await slowRead();
  store.saveToCopy([entry("new")]);
  finish();
  await read;
  store.fail();
  assert.deepEqual(keysOf(await store.read("outbox")), ["new"]);
});
