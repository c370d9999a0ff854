// Conversations, views and files, against a real node.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import type { Chat, Said, Shown, View } from "../src/index.js";
import { stateOf } from "../src/internal.js";
import { Client, pair, texts } from "./support/clients.js";

const node = await startJwtNode();
const last = (view: View) => view.get().at(-1) as Said & Shown;
const numbers = (count: number) => Array.from({ length: count }, (_, i) => `${i + 1}`);
const blob = (bytes: Buffer) => new Blob([new Uint8Array(bytes)]);
const download = async (chat: Chat, { file }: Said) =>
  Buffer.from(await (await fetch(chat.link(file!.url!))).arrayBuffer());

suite("conversations", () => node.remove(), () => {
  it("a view has a message at once, then its edits, reactions and recall", async () => {
    const [ada, bob] = await pair(node);
    const [mine, theirs] = [ada.chat.with(bob.name), bob.chat.with(ada.name)];
    const views = [mine.view(), theirs.view()] as const;
    const sent = mine.send("one");
    assert.ok(last(views[0]).waiting);
    const { seq } = await mine.send({ text: "two", reply_to: (await sent).seq });
    await Promise.all([mine.edit(seq, "too"), mine.react(seq, "+1"), theirs.react(seq, "+1"), theirs.react(seq, "x")]);
    await theirs.unreact(seq, "x");
    for (const view of [...views, mine.view({ last: 2 })]) {
      await becomes(() => [texts(view), last(view).reactions], [["one", "too"], { "+1": 2 }]);
      assert.deepEqual([last(view).reply_to, last(view).reacted], [1, ["+1"]]);
    }
    assert.deepEqual((await theirs.versions(seq)).map(x => x.text), ["two", "too"]);
    assert.equal((await bob.chat.list())[0]!.last?.text, "too");
    await mine.recall(seq);
    const late = theirs.view();
    await late.loaded;
    for (const view of [...views, late])
      await becomes(() => texts(view), ["one", "tombstone"]);
    await theirs.hide([1]);
    assert.deepEqual(texts(late), ["tombstone", "tombstone"]);
    await becomes(async () => (await bob.store.read("messages")).filter(x => x.text), []);
  });

  it("a view jumps, loads both ways and narrows, and shows no old count of reactions", async () => {
    const [ada, bob] = await pair(node);
    const [mine, theirs] = [ada.chat.with(bob.name), bob.chat.with(ada.name)];
    const all = numbers(40);
    await Promise.all(all.slice(0, 10).map(text => mine.send(text)));
    await theirs.react(10, "+1");
    await Promise.all(all.slice(10).map(text => mine.send(text)));
    await mine.react(10, "+1");
    await until(() => theirs.info?.head === 42);
    const view = theirs.view({ last: 5 });
    assert.equal(await view.jump(10), true);
    assert.deepEqual([texts(view), view.range, view.atEnd], [all.slice(5, 15), [6, 16], false]);
    assert.deepEqual((view.get()[4] as Said).reactions, { "+1": 2 });

    await Promise.all([theirs.send("41"), mine.edit(9, "nine")]);
    await becomes(() => texts(view), [...all.slice(5, 8), "nine", ...all.slice(9, 15)]);
    while (await view.older());
    while (await view.newer());
    await mine.send("42");
    await becomes(() => texts(view), numbers(42).map(text => text === "9" ? "nine" : text));
    view.narrow(21, 23);
    assert.deepEqual([texts(view), view.atEnd], [["20", "21", "22"], false]);
    await view.jump();
    assert.deepEqual([texts(view).slice(-3), view.atEnd], [["40", "41", "42"], true]);
  });

  it("a view keeps the contract of Svelte's stores", async () => {
    const [ada, bob] = await pair(node);
    const { subscribe, get } = ada.chat.with(bob.name).view();
    const calls: (readonly Shown[])[] = [];
    const stop = subscribe(messages => calls.push(messages));
    assert.deepEqual(calls, [[]]);
    assert.equal(get(), calls[0]);
    await bob.user.send(ada, "one");
    await becomes(() => calls.at(-1)!.length, 1);
    stop();
    await bob.user.send(ada, "two");
    await becomes(() => [get().length, calls.at(-1)!.length], [2, 1]);
  });

  it("a view loads older messages, and a new device is not handed them", async () => {
    const [ada, bob] = await pair(node);
    await Promise.all(numbers(400).map(text => bob.chat.with(ada.name).send(text)));
    const phone = await Client.online(node, {}, ada.user);
    const view = phone.chat.with(bob.name).view({ last: 20 });
    assert.equal(await view.older(), true);
    assert.deepEqual(texts(view), numbers(400).slice(-40));
    assert.equal(await view.reach(10), true);
    assert.equal(await view.older(), false);
    await phone.chat.list();
    await bob.user.send(ada, "401");
    await becomes(() => [texts(view), phone.received], [numbers(401), ["401"]]);
    await until(async () => (await ada.store.read("messages")).length < 200 + 64);
  });

  it("unread counts and receipts follow reading on any device", async () => {
    const [ada, bob] = await pair(node);
    const phone = await Client.online(node, {}, bob.user);
    const mine = ada.chat.with(bob.name);
    await bob.user.send(ada, "hello");
    await mine.send("one");
    const { seq } = await mine.send({ text: "two", mentions: [bob.name] });
    const counts = () => [bob, phone].map(x => x.chat.with(ada.name).info).flatMap(x => [x?.unread, x?.mentions]);
    await becomes(counts, [2, 1, 2, 1]);
    const view = mine.view();
    await becomes(() => last(view).receipt, "delivered");
    phone.proxy.goDown();
    await bob.chat.with(ada.name).read();
    phone.proxy.down = false;
    await becomes(counts, [0, 0, 0, 0]);
    await becomes(() => last(view).receipt, "read");
    const later = (await Client.online(node, {}, ada.user)).chat.with(bob.name).view();
    await later.loaded;
    assert.equal(last(later).receipt, "read");
    assert.deepEqual((await mine.readers(seq)).readers, [bob.name]);
  });

  it("a refused message stays, marked, until it is dropped", async () => {
    const [ada, bob] = await pair(node);
    const chat = ada.chat.with(bob.name);
    const view = chat.view();
    await Promise.all([assert.rejects(chat.send(""), { code: "bad_text", retryable: false }), chat.send("next")]);
    assert.equal(last(view).waiting?.refused?.code, "bad_text");
    ada.chat.drop(last(view).waiting!.key);
    assert.deepEqual(texts(view), ["next"]);
    await assert.rejects(chat.recall(99), { code: "unknown_message" });
    await becomes(() => ada.store.read("outbox"), []);
  });

  it("half of an emoji does not block the outbox", async () => {
    const [ada, bob] = await pair(node);
    for (const text of ["😀😀".slice(0, 3), "next"])
      void ada.chat.with(bob.name).send(text);
    await becomes(() => bob.received, ["😀\ufffd", "next"]);
  });

  it("a room has typing by name, a current title, and stays with a gap between", async () => {
    const [ada, bob] = await pair(node);
    const room = await ada.chat.createRoom("reading", [bob.name], { access: "open" });
    const theirs = bob.chat.conversation(room.id);
    let typing = "";
    room.on("typing", name => typing = name);
    await becomes(() => theirs.typing().then(() => typing), bob.name);
    await room.send("in");
    await room.changeMembers([bob.name], { change: "ban" });
    assert.deepEqual((await room.members("banned")).map(x => x.name), [bob.name]);
    await room.send("out");
    await room.changeMembers([bob.name], { change: "unban" });
    await theirs.join();
    await room.send("in again");
    await room.changeRoom({ title: "writing" });
    await becomes(() => [bob.received, theirs.title, room.title], [["in", "in again"], "writing", "writing"]);
  });

  it("a device goes on behind messages that were deleted while it was away", async () => {
    const [ada, bob] = await pair(node);
    const room = await ada.chat.createRoom("short", [bob.name]);
    await room.send("before");
    await becomes(() => bob.received, ["before"]);
    bob.proxy.goDown();
    await Promise.all(numbers(20).map(text => room.send(text)));
    await room.changeRoom({ keep: { seconds: 0, messages: 2 } });
    await until(async () => (await ada.user.history(room.id)).length < 5);
    bob.proxy.down = false;
    await becomes(() => bob.received, ["before", "19", "20"]);
  });

  it("a reply ends when its message has passed the retention", async () => {
    const [ada, bob] = await pair(node);
    const room = await ada.chat.createRoom("short", [bob.name]);
    const message = { ...await room.load((await room.send("before")).seq) as Said, key: "" };
    const draft = stateOf(ada.chat).draft(room.id);
    draft.setTask({ kind: "reply", message });
    await Promise.all(numbers(20).map(text => room.send(text)));
    assert.equal(draft.task?.message.text, "before");
    await room.changeRoom({ keep: { seconds: 0, messages: 2 } });
    await becomes(() => ada.chat.list().then(() => draft.task), undefined);
  });

  it("views of a live room have everybody's messages once", async () => {
    const [ada, bob] = await pair(node);
    const room = await ada.chat.createRoom("match", [bob.name], { live: true });
    const views = [room.view(), bob.chat.conversation(room.id).view()];
    await Promise.all([ada.chat.list(), bob.chat.list()]);
    await room.send("goal");
    await bob.chat.conversation(room.id).send("offside");
    for (const view of views)
      await becomes(() => texts(view).slice(1), ["goal", "offside"]);
    assert.deepEqual([ada.received, bob.received], [["offside"], ["goal"]]);
  });

  it("a profile keeps what a change leaves out", async () => {
    const { chat } = await Client.online(node);
    await chat.setProfile({ display_name: "Ada" });
    await chat.setProfile({ avatar: "https://example.org/ada.png" });
    assert.equal((await chat.profile()).display_name, "Ada");
  });

  it("an upload resumes after a cut and with a new token, and its file can be forwarded", async () => {
    const [ada, bob] = await pair(node);
    const bytes = randomBytes(5 << 20);
    const picture = { width: 4, height: 3, preview: "abcd" };
    const progress: number[] = [];
    const views = [ada.chat.with(bob.name).view(), bob.chat.with(ada.name).view()] as const;
    ada.proxy.cutAt = 3.5 * 2 ** 20;
    const stop = ada.chat.on("state", () => ada.proxy.down = true);
    const sent = ada.chat.with(bob.name).sendFile(blob(bytes), { ...picture, onProgress: x => progress.push(x) });
    await ada.is("offline");
    stop();
    await ada.user.revokeDevices();
    ada.proxy.down = false;
    await sent;
    assert.equal(ada.logins, 2);
    assert.ok(ada.proxy.bytes < 6.5 * 2 ** 20, `${ada.proxy.bytes} bytes`);
    assert.deepEqual([progress[0], progress.at(-1)], [0, 1]);
    assert.ok(bytes.equals(await download(ada.chat, last(views[0]))));

    await until(() => last(views[1]));
    const room = await bob.chat.createRoom("files");
    const view = room.view();
    await bob.chat.with(ada.name).forward(last(views[1]), room);
    assert.equal(last(view).forwarded, bob.name);
    assert.deepEqual(last(view).file, { ...last(view).file, ...picture });
    assert.ok(bytes.equals(await download(bob.chat, last(view))));
  });

  it("an upload can be empty, or be aborted", async () => {
    const { chat } = await Client.online(node);
    assert.equal((await chat.upload(blob(Buffer.alloc(0)))).size, 0);
    const control = new AbortController();
    const options = { signal: control.signal, onProgress: () => control.abort() };
    await assert.rejects(chat.upload(blob(randomBytes(1000)), options), { name: "AbortError" });
  });
});
