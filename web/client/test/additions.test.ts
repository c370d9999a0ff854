// Polls, annotations, threads apart, signals, scheduled messages, and queries across conversations.

import assert from "node:assert/strict";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { Backend, pages } from "../src/backend.js";
import type { Said, View } from "../src/index.js";
import { LiveList } from "../src/list.js";
import { Client, pair } from "./support/clients.js";
import { said, sealChat, withKeys } from "./support/sealing.js";
import { transport, withoutFeature } from "./support/transports.js";

const node = await startJwtNode("--search", "--sealed");
const backend = new Backend(node.url, await node.addKey("app", "rooms", "send", "configure"));
await backend.putRoomType("team", { threads_apart: true });

const poll = { options: ["pizza", "ramen"] };
const gif = new TextEncoder().encode("GIF89a");
const tomorrow = new Date(Date.now() + 86_400_000);
const lines = (view: View) => view.get().filter(x => x.type !== "event" || x.aside).map(x => x.text ?? x.type);

/** Returns a client's option that collects the members of its requests. */
const recording = (members: string[]) => ({
  socket(url: string, protocol: string) {
    const socket = transport(url, protocol);
    const send = socket.send.bind(socket);
    socket.send = text => {
      members.push(...Object.keys(JSON.parse(text) as object));
      send(text);
    };
    return socket;
  },
});

async function team(title = "Team") {
  const [ada, bob] = await pair(node);
  const ours = await ada.chat.createRoom(title, [bob.name]);
  await backend.changeRoom(ours.id, { type: "team", tags: ["open", ada.name] });
  const theirs = bob.chat.conversation(ours.id);
  await until(() => ours.tags[0] && theirs.tags[0]);
  const [ourView, theirView] = [ours.view(), theirs.view()];
  await Promise.all([ourView.loaded, theirView.loaded]);
  return { ada, bob, ours, theirs, ourView, theirView };
}

suite("additions", () => node.remove(), () => {
  it("votes reach every view with the reader's own choice, and change nothing in the list", async () => {
    const { bob, ours, theirs, ourView, theirView } = await team();
    const sent = ours.send({ text: "Lunch?", poll });
    assert.deepEqual((ourView.get().at(-1) as Said).poll, poll);
    const { seq } = await sent;
    await ours.vote(seq, [0]);
    const last = await theirs.vote(seq, [1]);
    await becomes(() => [ourView, theirView].map(view => said(view)[0]?.tally),
      [[0], [1]].map(chosen => ({ counts: [1, 1], voters: 2, chosen, seq: last.seq })));
    await becomes(() => [theirs.info!.head, theirs.last?.seq, theirs.unread], [last.seq, seq, 1]);
    assert.deepEqual(lines(ourView), ["Lunch?"]);
    assert.deepEqual((await ours.votes(seq)).find(x => x.user === bob.name)!.chosen, [1]);
    await ours.endPoll(seq);
    await until(() => said(theirView)[0]!.tally!.ended);
    await assert.rejects(theirs.vote(seq, []), { code: "too_late" });
  });

  it("an annotation reaches views and outlasts an edit, which replaces the summary", async () => {
    const { ada, ours, ourView, theirView } = await team();
    const { seq } = await ours.send({ text: "look", summary: "first" });
    await backend.annotateMessage(ours.id, seq, "preview", { data: { title: "A" }, picture: btoa("GIF89a") });
    await until(() => said(theirView)[0]?.annotations && said(ourView)[0]?.annotations);
    assert.equal(await (await fetch(ada.chat.link(said(ourView)[0]!.annotations![0]!.picture_url!))).text(), "GIF89a");
    await ours.edit(seq, "look here");
    await becomes(() => said(theirView).map(x => [x.text, x.summary, x.annotations?.length]),
      [["look here", undefined, 1]]);
    await ours.removePreview(seq);
    await until(() => !said(ourView)[0]!.annotations && !said(theirView)[0]!.annotations);
  });

  it("a view pages past a long run of records aside in a few requests", async () => {
    const { bob, ours } = await team();
    const { seq } = await ours.send("first");
    await Promise.all(Array.from({ length: 60 }, (_, i) =>
      backend.annotateMessage(ours.id, seq, "count", { data: { i } })));
    const members: string[] = [];
    const view = (await Client.online(node, recording(members), bob.user)).chat.conversation(ours.id).view({ last: 1 });
    await view.loaded;
    assert.deepEqual(lines(view), ["first"]);
    assert.ok(members.filter(x => x === "history").length < 15);
  });

  it("a reply apart stands and counts only in its thread", async () => {
    const { ada, ours, theirs, ourView, theirView } = await team();
    const { seq: thread } = await ours.send("root");
    const replies = theirs.view({ thread });
    await replies.loaded;
    await becomes(() => [theirs.unread, lines(theirView)], [1, ["root"]]);
    const sent = theirs.send({ text: "one", thread, mentions: [ada.name] });
    assert.deepEqual([lines(theirView), lines(replies)], [["root"], ["one"]]);
    const { seq } = await sent;
    const edit = await theirs.edit(seq, "two");
    await until(() => ours.info!.head === edit.seq && theirs.info!.head === edit.seq && said(ourView)[0]!.replies);
    assert.deepEqual([lines(ourView), lines(theirView), lines(replies)], [["root"], ["root"], ["two"]]);
    assert.deepEqual([ours.unread, ours.info!.mentions, theirs.unread], [0, 0, 1]);
    assert.deepEqual((await ada.chat.unreadThreads()).map(x => x.root), [thread]);
    await theirs.recall(seq);
    await theirs.send({ text: "both", thread, also_in_room: true });
    await becomes(() => [lines(ourView), lines(replies), ours.unread], [["root", "both"], ["both"], 1]);
    await ada.chat.readAll();
    await becomes(async () => [ours.unread, await ada.chat.unreadThreads()], [0, []]);
  });

  it("signals and the states of scheduled messages are events", async () => {
    const { ada, ours, theirs, ourView } = await team();
    const events: unknown[] = [];
    ours.on("signal", x => events.push(x.data));
    ours.on("scheduled", x => events.push(x.state));
    await theirs.signal("thinking", { step: 1 });
    await becomes(() => events, [{ step: 1 }]);
    const { scheduled } = await ours.schedule("later", tomorrow);
    assert.deepEqual((await ada.chat.scheduled()).map(x => x.message?.text), ["later"]);
    await ours.unschedule(scheduled);
    await ours.schedule("now", ada.chat.now());
    await becomes(async () => [events.at(-1), lines(ourView), await ours.scheduled()], ["sent", ["now"], []]);
  });

  it("lists filter by tags and title, and searches by sender and files", async () => {
    const { ada, bob, ours, theirs } = await team("Café bills");
    const list = new LiveList(bob.chat, { tags: ["open", ada.name], title: "BILL cafe" });
    defer(list.subscribe(() => undefined));
    await bob.chat.with(ada.name).send("invoice");
    const { seq } = await ours.sendFile(new Blob([gif], { type: "image/gif" }), { text: "invoice" });
    await becomes(() => list.get().conversations.map(x => x.id), [ours.id]);
    await becomes(async () => (await bob.chat.search("invoice")).messages.map(x => x.sender), [ada.name, bob.name]);
    assert.equal((await bob.chat.search("invoice", { sender: ada.name })).messages.length, 1);
    assert.deepEqual((await theirs.files({ files: "pictures" })).messages.map(x => x.seq), [seq]);
    await ours.changeRoom({ title: "Other" });
    await becomes(() => list.get().conversations.length, 0);
  });

  it("the picture of a room reaches the rows of its members", async () => {
    const { bob, ours, theirs } = await team();
    await ours.setPicture(gif);
    await until(() => theirs.info!.picture_url);
    assert.equal(await (await fetch(bob.chat.link(theirs.info!.picture_url!))).text(), "GIF89a");
    await ours.setPicture();
    await until(() => !theirs.info!.picture_url);
  });

  it("a backend schedules once for one key, and pages through its rooms", async () => {
    const rooms = [(await team()).ours.id, (await team()).ours.id];
    const schedule = () =>
      backend.scheduleMessage(rooms[0]!, { at: tomorrow.toJSON(), text: "once" }, { idempotencyKey: "a" });
    assert.equal((await schedule()).scheduled, (await schedule()).scheduled);
    await until(async () => {
      const found: string[] = [];
      for await (const answer of pages(page => backend.queryRooms({ tags: ["open"], limit: 1, page })))
        found.push(...answer.rooms.map(x => x.room));
      return rooms.every(id => found.includes(id));
    });
  });

  it("a sealed conversation sends nothing that would be plain, and seals the summary", async () => {
    const members: string[] = [];
    const [ada, bob] = await Promise.all([withKeys(node, recording(members)), withKeys(node)]);
    const [ours, theirs] = await sealChat(ada, bob);
    await Promise.all([
      ours.send({ text: "Lunch?", poll }), ours.send({ text: "a", push: { text: "b" } }), ours.vote(1, [0]),
      ours.signal("thinking"), ours.schedule("later", tomorrow),
    ].map(attempt => assert.rejects(attempt, { code: "sealed_only" })));
    assert.deepEqual(members.filter(x => ["send", "vote", "signal", "schedule"].includes(x)), []);
    await ours.send({ kind: "order", body: "00", summary: "has shipped" });
    await becomes(() => (theirs.last as Said | undefined)?.summary, "has shipped");
    assert.doesNotMatch(JSON.stringify(await bob.user.history(ours.id)), /has shipped/);
  });

  it("a node without the feature gets no poll", async () => {
    const { chat } = await Client.online(node, { socket: withoutFeature("additions") });
    await assert.rejects((await chat.createRoom("Old")).send({ text: "Lunch?", poll }), { code: "unsupported" });
  });

  it("a view reads its earlier pages again when they have changed while the device was away", async () => {
    const { bob, ours, theirs } = await team();
    const [{ seq }] = await Promise.all([ours.send("one"), ours.send("two"), ours.send("three")]);
    const view = theirs.view({ last: 1 });
    await view.reach(seq);
    for (const [i, expected] of [["tombstone", "two", "three"], ["tombstone", "tombstone", "three"]].entries()) {
      bob.proxy.goDown(); // The device has no cursor of the list in the first round.
      await until(() => bob.chat.state.name !== "online");
      await (await Client.online(node, {}, bob.user)).chat.conversation(ours.id).hide([seq + i]);
      bob.proxy.down = false;
      bob.chat.reconnect();
      await becomes(() => lines(view), expected);
    }
  });
});
