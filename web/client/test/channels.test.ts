// Watching rooms, viewer tokens, browsing, member search and the order of lists (docs/build/channels.md).

import assert from "node:assert/strict";
import { it } from "node:test";

import { addBackend } from "../../test/backend.js";
import { Proxy } from "../../test/proxy.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, eventually, until } from "../../test/wait.js";
import { LiveList } from "../src/list.js";
import {
  connectViewer, type Conversation, type Credentials, type MemberChanges, type OpenSocket, type Options, type RoomInfo,
  type Said, type View,
} from "../src/node.js";
import { openSocket } from "../src/wire/node_socket.js";
import { Client } from "./support/clients.js";
import { transports, withoutFeature } from "./support/transports.js";

const node = await startJwtNode();
const app = await addBackend(node, "app", "users", "rooms", "read", "moderate", "configure");
await app("PUT", "room-types/stream", {
  roles: [{ name: "audience", can: ["write", "react"] }], watcher_role: "audience", hide_member_events: true,
  threads_apart: true,
});
let rooms = 0;

const said = (view: View) => view.get().flatMap(x => x.type === "message" && x.seq ? x.text : []);

/** Returns a watchable room as its only member has it. */
async function channelOf({ chat, name }: Client, fields?: object): Promise<Conversation> {
  const { room } = await app<{ room: string }>("PUT", `rooms/key:r${++rooms}`,
    { title: `Room ${rooms}`, type: "stream", access: "open", history: "shared", members: [name], ...fields });
  await until(() => chat.conversation(room).info);
  return chat.conversation(room);
}

async function watchedBy({ chat }: Client, { id }: Conversation): Promise<[Conversation, View]> {
  const room = chat.conversation(id);
  await room.watch();
  const view = room.view();
  await view.loaded;
  return [room, view];
}

/** A socket whose frames pass through a function, which may replace them. */
const filtered = (change: (frame: Record<string, unknown>) => object[]): OpenSocket => (url, protocol) => {
  const inner = openSocket(url, protocol);
  const changed = (data: string) =>
    JSON.stringify([JSON.parse(data) as Record<string, unknown>].flat().flatMap(change));
  return new globalThis.Proxy(inner, {
    get: (_, name: "send" | "close") => inner[name].bind(inner),
    set: (_, name: string, listener: (event: { data?: string }) => void) => Reflect.set(inner, name,
      name !== "onmessage" ? listener : ({ data }: { data: string }) => listener({ data: changed(data) })),
  });
};

suite("channels", () => node.remove(), () => {
  for (const [transport, socket] of Object.entries(transports)) {
    const online = (options?: Partial<Options>) => Client.online(node, { socket, ...options });

    it(`show a watcher messages and revisions, and store nothing of them (${transport})`, async () => {
      const [ada, bob] = [await online(), await online()];
      const own = await channelOf(ada);
      const { seq } = await own.send("before");
      const [room, view] = await watchedBy(bob, own);
      assert.deepEqual([said(view), room.isOnlyWatched, room.can], [["before"], true, ["write", "react"]]);
      await own.edit(seq, "edited");
      await own.recall((await own.send("gone")).seq);
      bob.chat.on("removed", () => assert.fail("the room was never in the list"));
      await room.send("from the audience");
      await room.react(seq, "+1");
      await own.send("last");
      await becomes(() => said(view), ["edited", "from the audience", "last"]);
      assert.deepEqual((view.get().find(x => x.seq === seq) as { reactions?: object }).reactions, { "+1": 1 });
      await becomes(() => [room.title, room.watching?.viewers], [own.title, 1]);
      assert.ok(bob.chat.profiles.has(ada.name));
      assert.deepEqual([bob.received, await bob.chat.list(), room.info], [[], [], undefined]);
      await bob.chat.close();
      for (const table of ["messages", "details"] as const)
        assert.deepEqual(await bob.store.read(table, room.id), []);
      assert.deepEqual([await bob.store.read("cursors"), await bob.store.read("people")], [[], []]);
    });

    it(`resume a watch after a reconnect, and end it at a ban (${transport})`, async () => {
      const [ada, bob] = [await online(), await online()];
      const own = await channelOf(ada);
      const [room, view] = await watchedBy(bob, own);
      bob.proxy.goDown();
      await own.send("missed");
      bob.proxy.down = false;
      await becomes(() => said(view), ["missed"]);
      await own.send("live");
      await becomes(() => said(view), ["missed", "live"]);
      await app("PUT", `rooms/${own.id}/bans/@${bob.name}`, {});
      await becomes(() => [room.watchError?.code, room.watching, said(view)], ["banned", undefined, []]);
    });

    it(`turn a watcher into a member and back (${transport})`, async () => {
      const [ada, bob] = [await online(), await online()];
      const own = await channelOf(ada);
      const changes: MemberChanges[] = [];
      own.on("members", x => x && changes.push(x));
      await own.watch();
      const [room, view] = await watchedBy(bob, own);
      await own.send("one");
      await room.join();
      await until(() => room.watching?.member);
      await own.send("two");
      await becomes(() => [said(view), bob.received], [["one", "two"], ["two"]]);
      await room.leaveRoom();
      await until(() => room.isOnlyWatched);
      await own.send("three");
      await room.send("four");
      await becomes(() => [said(view), bob.received], [["one", "two", "three", "four"], ["two"]]);
      await becomes(() => changes.map(x => [x.members.map(y => y.name), x.left, x.total]),
        [[[bob.name], [], 2], [[], [bob.chat.userId], 1]]);
    });

    it(`let a viewer token read its room, and ask for the next one when it ends (${transport})`, async () => {
      const own = await channelOf(await online());
      await own.send("before");
      const proxy = await new Proxy(node.port).start();
      let logins = 0;
      const login = () => app<Credentials>("POST", "viewer-tokens", { rooms: [own.id], seconds: logins++ ? 3600 : 2 });
      const chat = connectViewer(proxy.url, { login, socket });
      defer(() => chat.close());
      const [room, view] = await watchedBy({ chat } as Client, own);
      await until(() => logins > 1 && chat.state.name === "online");
      proxy.cut();
      await own.send("after");
      await becomes(() => said(view), ["before", "after"]);
      assert.deepEqual([logins, room.can], [2, []]);
      await own.sendFiles(["one", "two"].map(name => Object.assign(new Blob([name]), { name })));
      await until(() => said(view).length > 2);
      const { attachments = [] } = view.get().at(-1) as Said;
      assert.deepEqual(await Promise.all(attachments.map(async x => (await chat.download(x)).text())), ["one", "two"]);
      await assert.rejects(room.send("no"), { code: "forbidden" });
    });

    it(`list open rooms, and find members (${transport})`, async () => {
      const ada = await online();
      await app("PUT", `users/@${ada.name}`, { directory: transport, display_name: "Ada Okafor" });
      const own = await channelOf(ada, { title: "Alpha", directory: transport });
      await app("PUT", `rooms/key:${transport}`, { title: "Beta", access: "open", directory: transport });
      const facts = (all: RoomInfo[]) => all.map(x => [x.title, x.members ?? 0, !!x.watchable]).sort();
      const expected = [["Alpha", 1, true], ["Beta", 0, false]];
      await becomes(async () => facts((await ada.chat.browseRooms()).rooms), expected);
      const first = await eventually(() => ada.chat.browseRooms({ limit: 1 })); // Searches have a rate limit.
      const second = await eventually(() => ada.chat.browseRooms({ page: first.next }));
      assert.deepEqual(facts([...first.rooms, ...second.rooms]), expected);
      assert.deepEqual((await own.findMembers("oka")).map(x => x.name), [ada.name]);
      assert.deepEqual(await own.findMembers("kafor"), []);
    });

    it(`move a row only for a message or the user's joining (${transport})`, async () => {
      const [ada, bob] = [await online(), await online()];
      const all = [await channelOf(ada), await channelOf(ada), await channelOf(ada)] as const;
      const [first, second, third] = all;
      const seqs = [];
      for (const room of all)
        seqs.push((await room.send("hello")).seq);
      const list = new LiveList(ada.chat);
      defer(list.subscribe(() => undefined));
      await bob.chat.conversation(first.id).join();
      await bob.chat.conversation(first.id).react(seqs[0]!, "+1");
      await until(() => first.active > third.active);
      await becomes(() => list.get().conversations, [third, second, first]);
      const paged: Conversation[] = [];
      for (let page: string | undefined, more = true; more; more = !!page) {
        const rows = await ada.chat.list({ limit: 1, page });
        paged.push(...rows);
        page = rows.next;
      }
      assert.deepEqual(paged.map(x => x.id), [third.id, second.id, first.id]);
      await bob.chat.conversation(first.id).send("up");
      await becomes(() => list.get().conversations, [first, third, second]);
      await second.leaveRoom();
      await second.join();
      await becomes(() => list.get().conversations, [second, first, third]);
    });
  }

  it("count a mention in a thread-only reply until the thread is read", async () => {
    const [ada, bob] = [await Client.online(node), await Client.online(node)];
    const own = await channelOf(ada, { members: [ada.name, bob.name] });
    const list = new LiveList(bob.chat);
    defer(list.subscribe(() => undefined));
    const room = bob.chat.conversation(own.id);
    const thread = (await own.send("root")).seq;
    const counts = async () =>
      [room.info?.thread_mentions, list.get().totals.thread_mentions, (await bob.chat.totals()).thread_mentions];
    const { seq } = await own.send({ text: "you", thread, mentions: [bob.name] });
    await becomes(counts, [1, 1, 1]);
    await room.read();
    assert.deepEqual(await counts(), [1, 1, 1]);
    await room.changeThread(thread, { read: seq });
    await becomes(counts, [undefined, undefined, undefined]);
    await own.send({ text: "again", thread, mentions: [bob.name] });
    await becomes(counts, [1, 1, 1]);
    await bob.chat.readAll();
    await becomes(counts, [undefined, undefined, undefined]);
  });

  it("load the history again after a gap", async () => {
    let isSlow = false;
    const socket = filtered(frame => {
      const { conversation, messages = [] } = (frame.watched ?? {}) as { conversation?: string; messages?: View[] };
      const seqs = messages.map(x => (x as unknown as { seq: number }).seq);
      return isSlow && conversation ? [{ watch_gap: { conversation, from: seqs[0], to: seqs.at(-1) } }] : [frame];
    });
    const own = await channelOf(await Client.online(node));
    const { seq } = await own.send("spam");
    const [room, view] = await watchedBy(await Client.online(node, { socket }), own);
    let missedUpTo = 0;
    room.on("gap", ({ to }) => missedUpTo = to);
    isSlow = true;
    await own.recall(seq);
    const last = await own.send("missed");
    await becomes(() => [said(view), missedUpTo], [["missed"], last.seq]);
  });

  it("ask again after a retryable refusal, and go on until the last unwatch", async () => {
    let refusals = 2;
    const socket = filtered(frame => frame.watching && refusals-- > 0
      ? [{ id: frame.id, error: { code: "overloaded", text: "busy", retryable: true } }] : [frame]);
    const own = await channelOf(await Client.online(node));
    const [room, view] = await watchedBy(await Client.online(node, { socket }), own);
    await room.watch();
    room.unwatch();
    await own.send("still there");
    await becomes(() => said(view), ["still there"]);
    await own.watch();
    await becomes(() => own.watching?.viewers, 2);
    room.unwatch();
    await becomes(() => [own.watching?.viewers, room.watching], [1, undefined]);
  });

  it("clear one message of a live room, or all of a user", async () => {
    const [ada, bob] = [await Client.online(node), await Client.online(node)];
    const own = await ada.chat.createRoom("live", [bob.name], { live: true });
    const room = bob.chat.conversation(own.id);
    await until(() => room.info);
    const views = [own.view(), room.view()];
    const shown = () => views.map(view => view.get().flatMap(x => x.text ?? []).join());
    const { time } = await room.send("one");
    await room.send("two");
    await own.send("three");
    await own.clearLive(bob.name, time);
    await becomes(shown, ["two,three", "two,three"]);
    await own.clearLive(bob.name);
    await becomes(shown, ["three", "three"]);
  });

  it("are refused by the library if the node lacks them, and the rest works", async () => {
    const ada = await Client.online(node, { socket: withoutFeature("channels") });
    const own = await channelOf(ada);
    await own.send("hello");
    for (const request of [() => own.watch(), () => own.findMembers("a"), () => ada.chat.browseRooms()])
      await assert.rejects(request, { code: "unsupported" });
    const view = own.view();
    await view.loaded;
    assert.deepEqual([said(view), (await ada.chat.list()).length], [["hello"], 1]);
  });
});
