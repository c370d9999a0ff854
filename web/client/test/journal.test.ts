// The stores of parley-chat/store. The conformance suite runs chats on them, also killed, full and damaged.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import type { Change } from "../src/index.js";
import { asyncStorageStore, fileStore, sqliteStore, type JournalStore } from "../src/store_node.js";
import { Items } from "./support/async_storage.js";
import { openDatabaseAsync } from "./support/expo_sqlite.js";

const folder = mkdtempSync(join(tmpdir(), "parley-journal-"));
let files = 0;
const newPath = () => join(folder, `${++files}`);

const row = (key: string, value?: string): Change => ["keys", key, value];

/** Saves each change by itself, and closes the store. Returns the rows that it had at first. */
async function visit(opening: Promise<JournalStore>, ...changes: Change[]): Promise<unknown[]> {
  const store = await opening;
  try {
    const rows = await store.read("keys");
    for (const change of changes)
      await store.save([change]);
    return rows.sort();
  } finally {
    await store.close();
  }
}

suite("a journal", () => rmSync(folder, { recursive: true }), () => {
  it("in a file has these bytes, which only its owner may read", async () => {
    const path = newPath();
    await visit(fileStore(path), row("a", "1"), ["size", "me", 7], row("a"));
    assert.equal(readFileSync(path, "utf8"),
      'parley-chat store 1\ndc64eb94 [["keys","a","1"]]\n65db9c1b [["keys","a"]]\n');
    assert.equal(statSync(path).mode & 0o777, 0o600);
    assert.deepEqual(await visit(fileStore(path)), []);
  });

  it("in a file drops a last line that a crash has cut, and goes on", async () => {
    const path = newPath();
    await visit(fileStore(path), row("a", "1"), row("b", "2"));
    const whole = readFileSync(path, "utf8");
    for (const missing of [1, 5, 25]) {
      writeFileSync(path, whole.slice(0, -missing));
      assert.deepEqual(await visit(fileStore(path), row("c", "3")), ["1"]);
      assert.deepEqual(await visit(fileStore(path)), ["1", "3"]);
    }
  });

  it("in a file names its damage, and stays as it is", async () => {
    const path = newPath();
    await visit(fileStore(path), row("a", "1"), row("b", "2"));
    const whole = readFileSync(path, "utf8");
    for (const [text, message] of [[whole.replace('"2"', '"3"'), /line 3 is damaged/],
      [whole.slice(0, 30), /line 2 is damaged/], ["my notes", /no store of this library/]] as const) {
      writeFileSync(path, text);
      await assert.rejects(fileStore(path), { code: "store_failed", message });
      assert.equal(readFileSync(path, "utf8"), text);
    }
    await assert.rejects(fileStore(join(newPath(), "store")), { code: "store_failed", message: /ENOENT/ });
  });

  it("in a file stays small, and keeps nothing of an emptied table", async () => {
    const path = newPath();
    await visit(fileStore(path), ...Array.from({ length: 50 }, (_, i) => row("a", `${i}`.padEnd(10_000))));
    assert.ok(statSync(path).size < 150_000);
    assert.deepEqual(await visit(fileStore(path), row("b", "secret"), ["keys"]), ["49".padEnd(10_000)]);
    assert.doesNotMatch(readFileSync(path, "utf8"), /secret/);
  });

  it("is open once, also under a path that is too long for a socket", async () => {
    const [deep, items] = [join(folder, "d".repeat(120)), new Items()];
    mkdirSync(deep);
    const stores = [await fileStore(join(deep, "a")), await fileStore(join(deep, "b")),
      await asyncStorageStore(items, "ada")];
    await assert.rejects(fileStore(join(deep, "a")), { code: "store_failed", message: /another program has it open/ });
    await assert.rejects(asyncStorageStore(items, "ada"), { code: "store_failed", message: /open already/ });
    await Promise.all(stores.map(store => store.close()));
  });

  it("in AsyncStorage has all or nothing of a change after a failure at any step, and leaves no items", async () => {
    const large = "🙂".repeat(500_000);
    for (let steps = 0, failed = true; failed; ++steps) {
      const items = new Items();
      await visit(asyncStorageStore(items, "ada"), row("a", "1"), row("b", "2"));
      items.left = steps;
      failed = await visit(asyncStorageStore(items, "ada"), row("c", large)).then(() => false, (error: Error) => {
        assert.match(error.message, /cannot be written: database or disk is full/);
        return true;
      });
      items.left = Infinity;
      assert.ok([...items.all.values()].every(value => Buffer.byteLength(value) < 1_500_000));
      const [a, b, c = failed && large] = await visit(asyncStorageStore(items, "ada"), ["keys"]);
      assert.ok(a === "1" && b === "2" && c === large, `after ${steps} steps`);
      assert.equal(items.all.size, 2, `after ${steps} steps`);
    }
  });

  it("in AsyncStorage moves to SQLite once, also if the first start fails half way", async () => {
    const [storage, database] = [new Items(), await openDatabaseAsync(":memory:")];
    const open = () => sqliteStore(database, { takeOver: { storage, name: "ada" } });
    await visit(asyncStorageStore(storage, "ada"), row("a", "secret"));
    storage.left = 0;
    await assert.rejects(open(), { code: "store_failed" });
    storage.left = Infinity;
    assert.deepEqual(await visit(open(), row("a", "later")), ["secret"]);
    assert.deepEqual(await visit(open()), ["later"]);
    assert.doesNotMatch([...storage.all.values()].join(), /secret/);
  });

  it("in AsyncStorage reports a missing part", async () => {
    const items = new Items();
    await visit(asyncStorageStore(items, "ada"), row("a", "1"), row("b", "2"));
    items.all.delete("parley ada 0");
    await assert.rejects(asyncStorageStore(items, "ada"), { code: "store_failed", message: /part 0 is missing/ });
  });
});
