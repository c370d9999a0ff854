// The provider that signs in, and the hooks for people, rooms, threads, writing and search. The cases share one page.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { PassThrough } from "node:stream";
import { it } from "node:test";

import { createElement as h } from "react";
import { renderToString } from "react-dom/server";

import { addBackend } from "../../test/backend.js";
import { openBrowser, tablesWith } from "../../test/browser.js";
import { bundle, serve } from "../../test/site.js";
import { suite } from "../../test/suite.js";
import { jwtOf, startJwtNode, User } from "../../test/users.js";
import { becomes, timeout } from "../../test/wait.js";
import { grow } from "../src/growing.js";
import { connect, fromParts, textParts, type Said } from "../src/node.js";
import { ChatProvider, useComposer, useMembers, useSearch, useThread } from "../src/react.js";
import type { Results, Show } from "./support/room_page.js";

declare const results: Results;
declare const show: Show;

const [node, browser] =
  await Promise.all([startJwtNode("--search", "--search-prefixes", "--directory"), openBrowser()]);
await Promise.all(["ada", "bob", "eve"].map(name => User.create(node, name)));
const backend = await addBackend(node, "app", "rooms", "users", "configure");
await backend("PUT", "rights-profiles/guest", { deny: ["create_rooms"] });
const bob = connect(node.url, { user: "bob", kind: "desktop", login: () => ({ jwt: jwtOf("bob") }) });
await bob.setProfile({ display_name: "Bob Okafor" });
await bob.request("set_presence", { visibility: "everyone" });
const room = await bob.createRoom("Garden", ["ada"]);
const { seq: root } = await room.send("roses");
const last = () => room.last as Said;

const site = await serve({
  "/": '<main></main><script type="module" src="/page.js"></script>', "/token": jwtOf("ada"),
  "/page.js": bundle("client/test/support/room_page.ts"),
});
const page = await browser.newPage();
const faults: string[] = [];
page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
page.on("console",
  line => line.type() === "error" && !/Failed to load|DISCONNECTED/.test(line.text()) && faults.push(line.text()));
await page.goto(`${site}/?url=${node.url}&room=${room.id}&peer=bob&root=${root}`);
const gives = (read: () => unknown, expected: unknown) => becomes(() => page.evaluate(read), expected);

suite("the hooks of a room", () => Promise.all([bob.close(), browser.close(), node.remove()]), () => {
  it("render on a server, where the provider shows its fallback and asks for no token", () => {
    const login = () => assert.fail("a server has signed in");
    assert.equal(renderToString(h(ChatProvider, { url: node.url, login, fallback: "wait" }, "chat")), "wait");
    assert.throws(() => renderToString(h(ChatProvider, { url: node.url })), /tokenUrl or a login function/);
    const Room = () =>
      [useComposer(room).canSend, useMembers(room).loaded, useThread(room, 1).hasOlder, useSearch("a").hasMore].join();
    assert.equal(renderToString(h(ChatProvider, { chat: bob }, h(Room))), "false,false,false,false");
  });

  it("get a chat from a provider that shows a failure, tries again, and closes the chat of the last user", async () => {
    await page.evaluate(jwt => {
      let calls = 0;
      show({ login: () => calls++ ? { jwt }
        : Promise.reject(Object.assign(new Error("no session"), { retryable: false })) });
    }, jwtOf("eve"));
    await page.getByRole("button", { name: "no session" }).click();
    await gives(() => [results.chat.user, results.members.error?.name], ["eve", "ParleyError"]);
    const first = await page.evaluateHandle(() => results.chat);
    await page.evaluate(() => show({ tokenUrl: "/token?app=1" }));
    await gives(() => [results.chat.user, results.chat.state.name], ["ada", "online"]);
    await becomes(() => first.evaluate(chat => chat.state.code), "closed");
  });

  it("get a chat without a click after a 503 of the token route", async () => {
    await page.evaluate(() => show({ tokenUrl: "/token", user: "id:17" }));
    await page.getByRole("button", { name: "user must be a name" }).waitFor();
    await page.route("**/token", route => route.fulfill({ status: 503 }), { times: 1 });
    await page.evaluate(() => show({ tokenUrl: "/token" }));
    await page.getByText("ada", { exact: true }).waitFor();
  });

  it("follow a presence for as long as one of them watches it, and give names", async () => {
    await gives(() => [results.name, results.presence?.state], ["Bob Okafor", "online"]);
    await page.evaluate(() => results.setWatchesTwice(false));
    await gives(() => results.watchesTwice, false);
    await bob.request("set_presence", { state: "away" });
    await gives(() => results.presence?.state, "away");
  });

  it("follow members, pins, permissions, rights, contacts and invitations", async () => {
    await gives(() => [results.members.total, results.pins, results.createsRooms], [2, false, true]);
    await room.invite(["eve"]);
    await room.pin(root);
    await gives(() => [results.members.members.length, results.room.pins.map(x => x.text)], [3, ["roses"]]);
    await gives(() => [results.watch.watching?.member, results.watch.watching?.members], [true, 3]);
    await room.changeMembers(["ada"], { role: "admin" });
    await gives(() => [results.members.me?.role, results.pins], ["admin", true]);
    await backend("PUT", "users/@ada", { rights: "guest" });
    await gives(() => results.createsRooms, false);
    await page.evaluate(() => results.chat.setPrivacy({ add: "nobody" }));
    await bob.createRoom("Shed", ["ada"]);
    await bob.changeContact("ada", "request");
    await gives(() => [results.invitations.map(x => x.title), results.asked.map(x => x.name)], [["Shed"], ["bob"]]);
  });

  it("complete a mention inside a text, and keep a refused edit", async () => {
    await page.evaluate(() => results.composer.setText("hi @okalook", 7));
    await gives(() => results.composer.suggestions, [{ text: "@Bob Okafor", user: "bob" }]);
    assert.equal(await page.evaluate(() => results.composer.complete(results.composer.suggestions[0]!)), 15);
    await page.evaluate(() => (results.composer.reply(results.messages[0]!), results.composer.send()));
    await becomes(() => textParts(last()).map(x => x.user ?? x.text).join(""), "hi bob look");
    assert.equal(last().reply_to, root);
    await assert.rejects(page.evaluate(() => {
      results.composer.edit(results.messages[0]!); // It is bob's.
      results.composer.setText("tulips");
      return results.composer.send();
    }));
    await gives(() => [results.composer.task?.kind, results.composer.text], ["edit", "tulips"]);
    await page.evaluate(() => results.composer.cancel());
    await assert.rejects(page.evaluate(() => results.composer.setText({} as string)), /takes a string/);
    await assert.rejects(page.evaluate(() => results.composer.attach(["a.png" as never])), /list of files/);
    await gives(() => [results.composer.text, results.composer.files], ["", []]);
  });

  it("follow the message of a reply, and end the reply at a recall", async () => {
    const { seq } = await room.send("oops");
    await gives(() => results.messages.at(-1)?.text, "oops");
    await page.evaluate(() => results.composer.reply(results.messages.at(-1)!));
    await gives(() => results.composer.task?.kind, "reply");
    await room.edit(seq, "sorry");
    await gives(() => results.composer.task?.message.text, "sorry");
    await room.recall(seq);
    await gives(() => results.composer.task, undefined);
  });

  it("word events, recalls and mentions", async () => {
    await room.send(fromParts([{ text: "@bob", user: "bob" }]));
    await gives(() => [results.lines[0], ...results.lines.slice(-2)],
      ["Bob Okafor created the room", "Gone", "@Bob Okafor"]);
  });

  it("give a failed upload's caption back, and send a photo without its metadata", async () => {
    const photo = [...readFileSync("chat/test/photos/photo.jpg")];
    const send = (bytes: number[]) => page.evaluate(bytes => {
      results.composer.attach([new File([new Uint8Array(bytes)], "a.jpg", { type: "image/jpeg" })]);
      return results.composer.send();
    }, bytes);
    await page.evaluate(() => results.composer.setText("my bed"));
    await send(photo.slice(0, 5));
    await gives(() => [results.composer.text, results.composer.uploads.map(x => !!x.error)], ["", [true]]);
    await page.evaluate(() => results.composer.uploads[0]!.cancel());
    await send(photo);
    await becomes(() => last().text, "my bed");
    const { width, size } = last().attachments![0]!;
    assert.ok(width && size < photo.length);
  });

  it("write, follow and read a thread", async () => {
    await page.evaluate(() => (results.inThread.setText("red?"), results.inThread.send()));
    await gives(() => [results.thread.root?.text, results.thread.following], ["roses", true]);
    await room.send({ text: "white", thread: root });
    await gives(() => [results.thread.replies.map(x => x.text), results.threads[0]?.unread], [["red?", "white"], 1]);
    await page.evaluate(() => results.thread.markRead());
    await gives(() => [results.threads[0]?.unread, results.thread.lastUnread], [0, 0]);
    await page.evaluate(() => results.thread.follow(false));
    await gives(() => [results.threads, results.thread.following], [[], false]);
  });

  it("show a signal and a growing message, and stop that", async () => {
    await room.signal("status", { text: "Thinking" });
    await gives(() => results.signals, [{ user: "bob", text: "Thinking" }]);
    const source = new PassThrough({ objectMode: true });
    const stopped = assert.rejects(grow(bob, room, source, { stoppable: true }), { stopped: true });
    source.write("Once upon");
    await gives(() => results.growing.map(x => x.text), ["Once upon"]);
    await page.evaluate(() => results.growing[0]!.stop());
    source.write(" a time");
    await stopped;
    await gives(() => results.growing, []);
  });

  it("search one conversation, all of them and the directory", async () => {
    await bob.with("ada").send("rosemary");
    await backend("PUT", "rooms/key:club", { title: "Rose club", access: "open", directory: "public" });
    await page.evaluate(() => results.setQuery("rose"));
    const found = () => [results.here, results.everywhere].map(({ messages }) => messages.map(x => x.text));
    await gives(found, [["roses"], ["rosemary", "roses"]]);
    await gives(() => results.directory.rooms.map(x => x.title), ["Rose club"]);
    await page.evaluate(() => results.setQuery(""));
    await gives(found, [[], []]);
  });

  it("keep hits current when their messages are edited, recalled or hidden", async () => {
    const [first, second, third] = [await room.send("fern 1"), await room.send("fern 2"), await room.send("fern 3")];
    await becomes(async () => (await room.search("fern")).messages.length, 3);
    await page.evaluate(() => results.setQuery("fern"));
    const found = () => [results.here, results.everywhere].map(({ messages }) => messages.map(x => x.text).join());
    await gives(found, ["fern 3,fern 2,fern 1", "fern 3,fern 2,fern 1"]);
    await Promise.all([room.edit(first.seq, "fern 4"), room.recall(second.seq)]);
    await page.evaluate(([id, seq]) => results.chat.conversation(id).hide([seq]), [room.id, third.seq] as const);
    await gives(found, ["fern 4", "fern 4"]);
  });

  it("keep the root of a thread from an offline start, and follow it once online", async () => {
    await page.reload();
    await page.context().setOffline(true);
    await page.evaluate(() => show({ tokenUrl: "/token", user: "ada" }));
    await gives(() => [results.chat.state.name, results.thread.root?.text], ["offline", "roses"]);
    await page.context().setOffline(false);
    await gives(() => results.members.loaded, true);
    await room.edit(root, "red roses");
    await gives(() => results.thread.root?.text, "red roses");
  });

  it("keep a draft over a reload, and have nothing left after a logout", async () => {
    await page.evaluate(() => results.composer.setText("unsent"));
    await becomes(() => tablesWith(page, "unsent"), ["drafts"]);
    await page.reload();
    await page.evaluate(() => show({ tokenUrl: "/token", user: "ada" }));
    await gives(() => results.composer.text, "unsent");
    await page.evaluate(() => results.setQuery("rose"));
    await gives(() => [results.here.messages.length, results.room.pins.length, results.name], [1, 1, "Bob Okafor"]);
    await page.evaluate(() => results.composer.reply(results.messages[0]!));
    await page.evaluate(() => results.chat.logout().then(() => results.chat.close()));
    await gives(() => JSON.stringify({ ...results, chat: 0 }).match(/rose|Okafor|Garden|Shed|unsent|"eve"/gi), null);
    await gives(() => [results.composer.mayWrite, results.pins, results.asked], [false, false, []]);
    await becomes(() => tablesWith(page, "unsent"), []);
  });

  it("have caused no warning of React", () => assert.deepEqual(faults, []));
});
