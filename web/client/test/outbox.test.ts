// Files and read marks in the outbox, beyond the scenarios of the conformance suite.

import assert from "node:assert/strict";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { keptRefusals, maxUploads, partBytes } from "../src/limits.js";
import { fileFrom } from "../src/native.js";
import { memory, type Attachment, type Said, type Store, type Table } from "../src/node.js";
import { sqliteStore } from "../src/store.js";
import { Client } from "./support/clients.js";
import { openDatabaseAsync } from "./support/expo_sqlite.js";
import { said, withKeys } from "./support/sealing.js";

const node = await startJwtNode("--sealed");
const bob = await User.create(node);

const named = (name: string, content = name) => Object.assign(new Blob([content]), { name });
const newStore = async () => sqliteStore(await openDatabaseAsync(":memory:"));
const storedFrom = async ({ name }: Client) =>
  (await bob.history(`@${name}`)).map(x => x.text ?? (x as Said).file?.name);

async function goOffline(client: Client): Promise<void> {
  client.proxy.goDown();
  await client.is("offline");
}

/** A room of bob, in which `refuse` mutes ada for one action. `kept` gives the texts in her stored outbox. */
async function withRefusals() {
  const ada = await Client.online(node);
  const { room: id } = await bob.http<{ room: string }>("POST", "rooms", { title: "room", members: [ada.name] });
  const mute = (muted_until: unknown) => bob.http("PATCH", `rooms/${id}/members/@${ada.name}`, { muted_until });
  const refuse = async (action: () => Promise<unknown>) => {
    await mute("forever");
    await action().catch(() => undefined);
    await mute(0);
  };
  const kept = async () => (await ada.store.read("outbox")).map(x => x.fields.text);
  return { ada, room: ada.chat.conversation(id), refuse, kept };
}

suite("the outbox", () => node.remove(), () => {
  it("marks nothing as read in a chat of which only a waiting message is known", async t => {
    const ada = await withKeys(node);
    await goOffline(ada);
    const request = t.mock.method(ada.chat, "request");
    const conversation = ada.chat.with(bob.name);
    void conversation.send("first");
    void conversation.read();
    assert.deepEqual([conversation.info?.head, request.mock.callCount()], [0, 0]);
  });

  it("seals files and thumbnails from before a restart, if their room was sealed meanwhile", async t => {
    const store = await newStore();
    const [ada, eve] = await Promise.all([withKeys(node, { store }), withKeys(node)]);
    const room = await eve.chat.createRoom("room", [ada.name]);
    await until(() => ada.chat.conversation(room.id).info);
    await goOffline(ada);
    const files = [{ file: named("needle 1"), thumbnail: named("needle 2"), width: 4, height: 3 }, named("empty", "")];
    await Promise.all([assert.rejects(ada.chat.conversation(room.id).sendFiles(files), { code: "closed" }),
      ada.chat.close(), eve.sealing.seal(room)]);
    const [view, fetched] = [room.view(), t.mock.method(globalThis, "fetch")];
    ada.proxy.down = false;
    ada.open();
    await until(() => said(view)[0]);
    const bodies = fetched.mock.calls.map(call => Buffer.from(call.arguments[1]!.body as ArrayBuffer));
    assert.ok(bodies[0] && !Buffer.concat(bodies).includes("needle"));
    const [first, second] = said(view)[0]!.attachments!;
    const contents = [first!, first!.thumbnail!, second!].map(async x => (await eve.chat.download(x)).text());
    assert.deepEqual([first!.width, ...await Promise.all(contents)], [4, "needle 1", "needle 2", ""]);
    await becomes(async () => [await store.read("copies"), await store.read("parts")], [[], []]);
  });

  it("keeps the order on an app's store that has only the tables of 0.3.0, and gives it no half entry", async () => {
    const real = memory();
    const check = (table: Table) => assert.match(table, /^(identity|cursors|outbox|results|list|messages|size|terms)$/);
    const store: Store = {
      read: (table, prefix) => (check(table), real.read(table, prefix)),
      save: (changes, fence) => (changes.forEach(([table]) => check(table)), real.save(changes, fence)),
    };
    const ada = await Client.online(node, { store });
    await goOffline(ada);
    const sent = [ada.chat.with(bob.name).sendFile(named("file")), ada.chat.with(bob.name).send("text")];
    await ada.chat.saved();
    assert.deepEqual((await real.read("outbox")).map(x => x.fields.text), ["text"]);
    ada.proxy.down = false;
    await Promise.all(sent);
    assert.deepEqual([await storedFrom(ada), ada.chat.store.failed], [["file", "text"], false]);
  });

  it("sends a file for which the disk has no room, and reports that", async () => {
    const database = await openDatabaseAsync(":memory:");
    const ada = await Client.online(node, { store: await sqliteStore(database) });
    await database.execAsync("PRAGMA max_page_count = 50");
    let reports = 0;
    ada.chat.on("store_failed", () => ++reports);
    await ada.chat.with(bob.name).sendFile(named("large", "x".repeat(partBytes)));
    assert.deepEqual([reports, ada.chat.state.name, ada.chat.store.failed], [1, "online", false]);
  });

  it("keeps the caption of a file that a kill has left half copied, and sends the next message", async () => {
    const store = await newStore();
    const ada = await Client.online(node, { store });
    const read = (from: number, length: number) =>
      new Promise<Uint8Array>(give => from || give(new Uint8Array(length)));
    const sent = ada.chat.with(bob.name).sendFile(fileFrom({ type: "", size: 2 * partBytes, read }), { text: "look" });
    void ada.chat.with(bob.name).send("next");
    await until(async () => (await store.read("parts"))[0]);
    await Promise.all([assert.rejects(sent), ada.chat.end({ code: "offline", text: "killed" })]);
    ada.open();
    await becomes(() => storedFrom(ada), ["next"]);
    const { key, fields, refused } = ada.chat.with(bob.name).refused[0]!;
    assert.deepEqual([fields.text, refused!.code], ["look", "unknown_file"]);
    ada.chat.drop(key);
    await becomes(async () => (await store.read("parts")).length, 0);
  });

  it("gives the caller what `prepare` throws, tries again on request, and ends with a signal", async () => {
    const ada = await Client.online(node, { store: await newStore() });
    const [chat, controller] = [ada.chat.with(bob.name), new AbortController()];
    await goOffline(ada);
    const aborted = chat.sendFile(named("aborted"), { signal: controller.signal });
    controller.abort();
    await assert.rejects(aborted, { name: "AbortError" });
    await assert.rejects(chat.sendFile({ uri: "file:///photo" } as never), /fileFrom/);
    let calls = 0;
    const prepare = (): Attachment => calls++ ? { file: named("scaled") } : assert.fail("no memory");
    await assert.rejects(chat.sendFile(named("photo"), { prepare }), /no memory/);
    await becomes(() => chat.refused.map(x => x.refused!.text), ["no memory"]);
    ada.chat.retry(chat.refused[0]!.key);
    ada.proxy.down = false;
    await becomes(() => storedFrom(ada), ["scaled"]);
  });

  it("runs few uploads at once, and replaces those that hang when the connection breaks", async t => {
    const ada = await Client.online(node);
    const rooms = await Promise.all(Array.from({ length: maxUploads + 1 }, () => ada.chat.createRoom("room")));
    const { mock } = t.mock.method(globalThis, "fetch",
      (_: unknown, { signal }: RequestInit) => new Promise((_, reject) => signal!.onabort = reject));
    const sent = rooms.map(room => room.sendFile(named(room.id)));
    await until(() => mock.callCount() >= maxUploads);
    await ada.chat.with(bob.name).send("passes");
    assert.equal(mock.callCount(), maxUploads);
    mock.restore();
    ada.proxy.cut();
    await Promise.all(sent);
  });

  it("keeps only the last refused edits, and lets none go plain into a sealed room at a retry", async () => {
    const ada = await Client.online(node);
    const { chat } = ada;
    const room = await chat.createRoom("room", [], { sealed: true });
    await goOffline(ada); // The node would say that these messages do not exist.
    await Promise.allSettled(Array.from({ length: keptRefusals + 1 }, (_, i) => room.edit(i + 1, `${i}`)));
    chat.retry(room.refused[0]!.key);
    assert.deepEqual([room.refused.length, room.refused[0]!.fields.text], [keptRefusals, "1"]);
  });

  it("forgets a refused edit when its message is recalled, hidden or expired, or went while it was away", async () => {
    const { ada, room, refuse, kept } = await withRefusals();
    const edited = async (text: string) => {
      const { seq } = await room.send(text);
      await refuse(() => room.edit(seq, text));
      return seq;
    };
    const recall = (seq: number) => bob.http("DELETE", `conversations/${room.id}/messages/${seq}`);
    const seqs = [await edited("recalled"), await edited("hidden"), await edited("missed"), await edited("stays")];
    await recall(seqs[0]!);
    await room.hide([seqs[1]!]);
    await becomes(kept, ["missed", "stays"]);
    await bob.http("PATCH", `conversations/${room.id}/disappearing`, { seconds: 10 });
    await edited("expires");
    await ada.chat.close();
    await recall(seqs[2]!);
    ada.open();
    await assert.rejects(ada.chat.conversation(room.id).edit(seqs[0]!, "too late"));
    await becomes(kept, ["stays"]);
  });

  it("forgets a refused edit, vote or reaction that a newer one replaces, also from another device", async () => {
    const { ada, room, refuse, kept } = await withRefusals();
    const { seq } = await room.send("text");
    const { seq: poll } = await room.send({ text: "Which?", poll: { options: ["a", "b"] } });
    const other = (await Client.online(node, {}, ada.user)).chat.conversation(room.id);
    for (const device of [room, other]) {
      await refuse(() => Promise.allSettled([room.edit(seq, "older"), room.vote(poll, [0]), room.react(seq, "👍")]));
      assert.equal(room.refused.length, 3);
      await device.vote(poll, [1]);
      await becomes(() => room.refused.map(x => x.fields.text ?? x.fields.reaction), ["older", "👍"]);
      await device.edit(seq, device === room ? "newer" : "newest");
      await device.react(seq, "👍");
      await becomes(kept, []);
      await device.unreact(seq, "👍");
      await device.vote(poll, []);
    }
  });

  it("finds a stored message in history if the node has forgotten its client id", async t => {
    const ada = await Client.online(node);
    const save = t.mock.method(ada.store, "save");
    await ada.chat.with(bob.name).send("once");
    const unanswered = save.mock.calls.flatMap(x => x.arguments[0]).filter(x => x[0] === "outbox" && x[2]);
    await Promise.all(Array.from({ length: 300 }, () => ada.chat.with(bob.name).send("later")));
    await ada.chat.close();
    await ada.store.save(unanswered);
    ada.open();
    await ada.chat.with(bob.name).send("last");
    await becomes(() => ada.store.read("outbox"), []);
    assert.equal((await storedFrom(ada)).filter(text => text === "once").length, 1);
  });

  it("connects at once for a message that is sent in the background", async t => {
    const ada = await Client.online(node);
    ada.chat.setBackground(true);
    const random = t.mock.method(Math, "random", () => 1e5); // The jitter makes the pause last for over an hour.
    await goOffline(ada);
    random.mock.restore();
    ada.proxy.down = false;
    void ada.chat.with(bob.name).send("a reply");
    await becomes(() => storedFrom(ada), ["a reply"]);
  });

  it("counts what a read mark leaves unread without a connection", async () => {
    const ada = await Client.online(node);
    const chat = ada.chat.with(bob.name);
    for (const text of "abc")
      await bob.send(ada, text);
    await becomes(() => [ada.received.length, chat.unread], [3, 3]);
    await goOffline(ada);
    const marks = [chat.read(2), chat.read(1)];
    await becomes(() => chat.unread, 1);
    ada.proxy.down = false;
    await Promise.all(marks);
    assert.equal((await ada.chat.totals()).unread, 1);
  });
});
