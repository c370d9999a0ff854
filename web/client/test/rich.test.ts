// Attachments, threads, pins and the smaller parts of the feature `rich`, in plain and in sealed rooms.

import assert from "node:assert/strict";
import { it } from "node:test";

import { lacksRelease, loadRelease } from "../../test/release.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, eventually } from "../../test/wait.js";
import { grow } from "../src/growing.js";
import {
  connect, fromParts, textParts, withCurrentNames, type Gone, type Said, type Thread, type View,
} from "../src/node.js";
import { Client, pair, texts } from "./support/clients.js";
import { contentsOf, named } from "./support/files.js";
import { said, withKeys, withoutKeys } from "./support/sealing.js";
import { withoutFeature } from "./support/transports.js";

const node = await startJwtNode("--sealed");

/** A room of ada and bob, as each of them has it. */
async function roomOfTwo(sealed = false) {
  const [ada, bob] = await Promise.all([withKeys(node), withKeys(node)]);
  const room = await ada.chat.createRoom("two", [bob.name]);
  if (sealed)
    await ada.sealing.seal(room);
  const theirs = bob.chat.conversation(room.id);
  const views = [room.view(), theirs.view()] as const;
  await Promise.all(views.map(view => view.loaded));
  return { ada, bob, room, theirs, views };
}

const at = (view: View, seq: number) => view.get().find(x => x.seq === seq) as Said | undefined;

const arrival = (view: View, seq: number, text?: string) => eventually(() => {
  const message = at(view, seq);
  assert.ok(message && message.text === text);
  return message;
});

const counts = (view: View, root: number, replies?: number, last?: number) =>
  becomes(() => [at(view, root)?.replies, at(view, root)?.last_reply], [replies, last]);

const album = [named("a"), { file: named("b"), thumbnail: named("small b"), width: 4, height: 3 }];

/** A note that disappears as soon as a node allows. Its time passes while the other tests run. */
const writer = await User.create(node);
const writerChat = connect(node.url, { user: writer.name, login: () => ({ jwt: writer.jwt }) });
const notes = writerChat.with(writer.name);
let shownNotes: unknown;
notes.view().subscribe(all => shownNotes = all.map(x => (x as Gone).expired));
await notes.setDisappearing(10);
await notes.send("soon gone");

suite("richer messages", () => writerChat.close().then(() => node.remove()), () => {
  for (const sealed of [false, true]) {
    const kind = sealed ? "sealed" : "plain";

    it(`a ${kind} text has its attachments and thumbnails, also after edits and in a forward`, async () => {
      const { ada, bob, room, theirs, views } = await roomOfTwo(sealed);
      const progress: number[] = [];
      const { seq } = await room.sendFiles(album, { text: "né", mention_all: true, onProgress: x => progress.push(x) });
      assert.deepEqual([progress.at(-1), progress], [1, [...progress].sort((a, b) => a - b)]);
      for (const text of ["né", "", "edited"]) {
        if (text !== "né")
          await room.edit(seq, text);
        for (const [chat, view] of [[ada.chat, views[0]], [bob.chat, views[1]], [bob.chat, theirs.view()]] as const) {
          await view.loaded;
          const message = await arrival(view, seq, text);
          assert.deepEqual([await contentsOf(chat, message), message.mention_all], [["a", "b+small b"], true]);
        }
      }
      const message = at(views[1], seq)!;
      const { key, thumbnail, width } = message.attachments![1]!;
      assert.deepEqual([width, thumbnail!.type, key !== thumbnail!.key], [4, "image/png", sealed]);
      await becomes(() => theirs.info?.mentions, 1);

      const own = bob.chat.with(bob.name);
      const copy = await theirs.forward(message, own);
      await room.recall(seq);
      assert.deepEqual(await contentsOf(bob.chat, await arrival(own.view(), copy.seq, "edited")), ["a", "b+small b"]);
    });

    it(`a caption keeps the ${kind} file and the quote`, async () => {
      const { ada, bob, room, theirs, views } = await roomOfTwo(sealed);
      const reply_to = (await room.send("which one?")).seq;
      const { seq } = await room.sendFiles([named("a")], { reply_to });
      for (const text of ["this", "that"]) {
        await room.edit(seq, { text, reply_to: undefined });
        for (const [chat, view] of [[ada.chat, views[0]], [bob.chat, views[1]], [bob.chat, theirs.view()]] as const) {
          await view.loaded;
          const message = await arrival(view, seq, text);
          assert.deepEqual([await contentsOf(chat, message), message.reply_to], [["a"], reply_to]);
        }
      }
    });

    it(`a ${kind} mention has its place, counts, and shows the current name`, async () => {
      const { bob, room, theirs, views } = await roomOfTwo(sealed);
      const derived = `u-${"a".repeat(26)}`;
      const names = new Map([[bob.name, "Zoë"], [derived, "Sam"]]);
      const parts = [{ text: "né 😀 " }, { text: "@Bob B.", user: bob.name }, { text: ` and @${derived}.` }];
      const content = fromParts(parts);
      const { seq } = await room.send(content);
      for (const view of views) {
        const message = await arrival(view, seq, content.text);
        assert.equal(withCurrentNames(message, user => names.get(user)), "né 😀 @Zoë and @Sam.");
        assert.deepEqual([textParts(message).slice(0, 2), message.mentions], [parts.slice(0, 2), [bob.name]]);
      }
      await becomes(() => theirs.info?.mentions, 1);
      await room.edit(seq, { text: "nobody", mention_spans: [] });
      assert.equal((await arrival(views[1], seq, "nobody")).mention_spans, undefined);
      await becomes(() => theirs.info?.mentions, 0);
      await assert.rejects(room.send({ ...content, text: "né" }), { code: "malformed" });
    });

    it(`a ${kind} voice note without text is a file with its length and its curve`, async () => {
      const { bob, room, views } = await roomOfTwo(sealed);
      const recording = { duration_ms: 6200, waveform: "00407f" };
      const { seq } = await room.sendFiles([{ file: named("note", "audio/ogg"), ...recording }]);
      const message = await arrival(views[1], seq);
      const { duration_ms, waveform } = message.file!;
      assert.deepEqual([{ duration_ms, waveform }, await contentsOf(bob.chat, message)], [recording, ["note"]]);
      await assert.rejects(room.sendFile(named("long"), { waveform: "00".repeat(65) }), { code: "too_large" });
      await assert.rejects(room.sendFiles(Array<Blob>(11).fill(named("a"))), { code: "too_large" });
    });

    it(`a ${kind} root counts its replies, and a view of its thread has only those`, async () => {
      const { room, theirs, views } = await roomOfTwo(sealed);
      const { seq: thread } = await room.send("root");
      const one = await theirs.send({ text: "one", thread });
      await room.send("elsewhere");
      const [replies, ofHistory, behind] = [room.view({ thread }), room.view(), room.view()];
      await Promise.all([replies.loaded, ofHistory.loaded, behind.loaded]);
      behind.narrow(thread, thread);
      const all = [...views, ofHistory, behind];
      const two = await theirs.send({ text: "two", thread });
      await room.send("elsewhere too");
      await theirs.edit(one.seq, "first");
      await room.edit(thread, "the root");
      await arrival(views[1], thread, "the root");
      await Promise.all(all.map(view => counts(view, thread, 2, two.seq)));
      await becomes(() => texts(replies), ["first", "two"]);
      for (const view of [replies, theirs.view({ thread })])
        await becomes(() => said(view).map(x => [x.thread, x.reply_to]), [[thread, thread], [thread, thread]]);

      await theirs.recall(two.seq);
      await room.recall(thread);
      await becomes(() => at(views[1], thread)?.type, "tombstone");
      await Promise.all([...all, theirs.view()].map(view => counts(view, thread, 1, one.seq)));
    });
  }

  it("a device that cannot read a sealed message does not edit its files away", async () => {
    const { ada, room } = await roomOfTwo(true);
    const { seq } = await room.sendFiles(album, { text: "old key" });
    const other = await withoutKeys(node, {}, ada.user);
    await other.sealing.setUp(other.recoveryKey, { replace: true });
    await assert.rejects(other.chat.conversation(room.id).edit(seq, "new key"), { code: "no_keys" });
  });

  it("a long thread is read in pages, and a growing message may be a reply", async () => {
    const { ada, room, theirs } = await roomOfTwo();
    const { seq: thread } = await room.send("root");
    const written = Array.from({ length: 70 }, (_, i) => `${i}`);
    await Promise.all(written.flatMap(text => [room.send({ text, thread }), room.send("elsewhere")]));
    await grow(ada.chat, room, ["gro", "wn"], { thread });
    const view = theirs.view({ thread, last: 10 });
    while (await view.older());
    assert.deepEqual(texts(view), [...written, "grown"]);
  });

  it("a followed thread has its unread replies, and other devices learn of a change", async () => {
    const { ada, room, theirs } = await roomOfTwo();
    const phone = await Client.online(node, {}, ada.user);
    const pushed: Thread[] = [];
    phone.chat.on("thread", x => pushed.push(x));
    const { seq: root } = await room.send("root");
    const { seq } = await theirs.send({ text: "reply", thread: root });
    assert.deepEqual((await room.threads()).map(x => [x.root, x.replies, x.last, x.unread]), [[root, 1, seq, 1]]);
    assert.equal((await room.changeThread(root, { read: seq })).unread, 0);
    await room.changeThread(root, { following: false });
    assert.deepEqual(await room.threads(), []);
    await becomes(() => pushed.map(x => [x.read, x.following]), [[seq, true], [seq, false]]);
  });

  it("pinned messages are listed until they are unpinned or recalled", async () => {
    const { room, theirs, views } = await roomOfTwo();
    const seqs = (await Promise.all(["a", "b", "c", "d"].map(text => room.send(text)))).map(x => x.seq);
    for (const seq of seqs.slice(1))
      await room.pin(seq);
    await assert.rejects(theirs.pin(seqs[0]!), { code: "forbidden" });
    await room.unpin(seqs[1]!);
    await room.recall(seqs[2]!);
    assert.deepEqual((await theirs.pins()).map(x => x.text), ["d"]);
    await becomes(() => views[1].get().flatMap(x => x.type === "event" && x.target ? [x.event_kind] : []),
      ["pinned", "pinned", "pinned", "unpinned"]);
  });

  it("members mention all only if the room allows it, and see who has reacted", async () => {
    const { bob, room, theirs } = await roomOfTwo();
    await assert.rejects(theirs.send({ text: "all", mention_all: true }), { code: "forbidden" });
    await room.changeRoom({ members_mention_all: true });
    const { seq } = await theirs.send({ text: "all", mention_all: true });
    await becomes(() => room.info?.mentions, 1);
    await theirs.react(seq, "+1");
    assert.deepEqual((await room.reactions(seq)).map(x => [x.user, x.with]), [[bob.name, ["+1"]]]);
  });

  it("a conversation that is marked as unread stays so, also offline, until it is read", async () => {
    const [ada, bob] = await pair(node);
    const chat = ada.chat.with(bob.name);
    const { seq } = await chat.send("later");
    await becomes(() => chat.info?.read, seq);
    await chat.change({ unread_from: seq });
    const mention = await bob.chat.with(ada.name).send({ text: "look", mentions: [ada.name] });
    await becomes(() => chat.info!.mentions, 1);
    await bob.chat.with(ada.name).recall(mention.seq);
    await becomes(() => chat.info!.mentions, 0); // The list has asked for the row.
    ada.proxy.goDown();
    await ada.is("offline");
    assert.deepEqual((await ada.chat.list({ unread: true })).map(x => x.info!.unread_from), [seq]);
    ada.proxy.down = false;
    await ada.is("online");
    await chat.read();
    assert.equal((await ada.chat.list({ unread: true })).length, 0);
  });

  it("a node without the feature gets nothing of it", async () => {
    const ada = await Client.online(node, { socket: withoutFeature("rich") });
    const room = await ada.chat.createRoom("old");
    const { seq } = await room.sendFile(named("as ever"));
    for (const attempt of [
      () => room.sendFiles(album), () => room.sendFile(named("a"), { duration_ms: 1 }), () => room.pins(),
      () => room.send({ text: "a", thread: seq }), () => room.send({ text: "a", mention_all: true }),
      () => room.pin(seq), () => room.threads(), () => room.changeThread(seq, { following: true }),
      () => room.reactions(seq), () => room.change({ unread_from: seq }), () => room.setDisappearing(60),
      () => room.changeRoom({ members_mention_all: false }),
    ])
      await assert.rejects(attempt, { code: "unsupported", message: /rich/ });
  });

  for (const scheme of ["http", "parley"])
    it(`a released library shows each new kind of message over ${scheme}://`, { skip: lacksRelease }, async () => {
      const [released, ada, user] = await Promise.all([loadRelease(), Client.online(node), User.create(node)]);
      const room = await ada.chat.createRoom("mixed", [user.name]);
      const chat =
        released.connect(`${scheme}://127.0.0.1:${node.port}`, { user: user.name, login: () => ({ jwt: user.jwt }) });
      defer(() => chat.close());
      const live = chat.conversation(room.id).view();
      await live.loaded;
      await room.changeRoom({ members_mention_all: true });
      await room.setDisappearing(3600);
      const { seq } = await room.sendFiles(album, { text: "look" });
      await room.sendFiles(album);
      await room.sendFile(named("note"), { duration_ms: 1, thumbnail: named("small") });
      await room.pin(seq);
      await room.unpin(seq);
      await room.send({ text: "reply", thread: seq, mention_all: true });
      for (const view of [live, chat.conversation(room.id).view()]) {
        await becomes(() => said(view).map(x => [x.text ?? x.file?.name, x.reply_to]),
          [["look\n[+2 files]", undefined], ["[+2 files]", undefined], ["note", undefined], ["reply", seq]]);
        assert.equal(await (await fetch(chat.link(said(view)[2]!.file!.url!))).text(), "note");
        assert.equal(view.get().filter(x => x.type === "unknown").length, 4);
      }
    });

  it("a message disappears at its time, from a view and from the node", async () => {
    await becomes(() => shownNotes, [true]);
    await becomes(async () => (await writer.history(notes.id)).map(x => (x as Gone).expired), [true]);
  });
});
