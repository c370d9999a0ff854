// Tests room types, word lists and tenants against a real node. The conformance suite has the rules of all libraries.

import assert from "node:assert/strict";
import { it } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { Backend, type api } from "../src/backend.js";
import type { Conversation, RoomInfo } from "../src/index.js";
import { forNode } from "../src/wire/older_nodes.js";
import { Client, pair } from "./support/clients.js";

const node = await startJwtNode();
const backend = new Backend(node.url, await node.addKey("app", "rooms", "users", "send", "configure", "moderate"));
const pupil = { name: "member", can: ["write", "edit"] };
await backend.putRoomType("class", { roles: [pupil, { name: "teacher", can: ["write", "see_members"] }] });
await backend.putWords("mask", "darn", { type: "class" });
let rosters = 0;

async function classOf(...members: api.RosterEntryInput[]) {
  const key = `key:${++rosters}`;
  const set = (...members: api.RosterEntryInput[]) =>
    backend.putRoom(key, { title: "7b", type: "class", members, exact_members: true });
  return { id: (await set(...members)).room, set };
}

function follow(room: Conversation): () => unknown[] {
  const view = room.view();
  return () => view.get().flatMap(x => x.type === "message" ? [x.waiting ? "waiting" : x.text] : []);
}

suite("room types, word lists and tenants", () => node.remove(), () => {
  it("the sender's view has the masked text of an edit", async () => {
    const { chat, name } = await Client.online(node);
    const room = chat.conversation((await classOf({ user: name })).id);
    const texts = follow(room);
    const { seq } = await room.send("fine");
    await room.edit(seq, "darn it");
    await becomes(texts, ["**** it"]);
    await becomes(() => room.last?.text, "**** it");
  });

  it("the sender's view has the masked text in a live room", async () => {
    const { chat, name } = await Client.online(node);
    const { room: id } = await backend.createRoom({ title: "live", live: true, type: "class", members: [name] });
    const room = chat.conversation(id);
    await until(() => room.info);
    const texts = follow(room);
    await room.send("darn");
    await becomes(texts, ["****"]);
  });

  it("a view opens without the list of members, and a room keeps its type", async () => {
    const [ada, bob] = await pair(node);
    const { id } = await classOf({ user: ada.name }, { user: bob.name, app_role: "teacher" });
    const room = ada.chat.conversation(id);
    const view = room.view();
    await view.loaded;
    assert.deepEqual(view.can, ["write", "edit"]);
    await assert.rejects(room.members(), { code: "forbidden", message: /see_members/ });
    assert.equal((await ada.chat.request<RoomInfo>("get_room", { room: id })).type, "class");
    const members = await bob.chat.conversation(id).members();
    assert.equal(members.find(x => x.name === bob.name)!.app_role, "teacher");
  });

  it("a member who may do nothing has an empty list of permissions", async () => {
    const { chat, name } = await Client.online(node);
    await backend.putRoomType("notes", { roles: [{ name: "member", can: [] }] });
    const { room } = await backend.createRoom({ title: "notes", type: "notes", members: [name] });
    const view = chat.conversation(room).view();
    await view.loaded;
    assert.deepEqual(view.can, []);
  });

  it("a direct chat has permissions from its first message on", async () => {
    const [ada, bob] = await pair(node);
    const view = ada.chat.with(bob.name).view();
    await view.loaded;
    await bob.chat.with(ada.name).send("hello");
    await until(() => view.can?.includes("write"));
  });

  it("a change of the roster renews the members, and is no row's last message on a new device", async () => {
    const [ada, bob] = await pair(node);
    const teacher = { user: ada.name, app_role: "teacher" };
    const { id, set } = await classOf(teacher);
    const room = ada.chat.conversation(id);
    const view = room.view();
    await view.loaded;
    let events = 0;
    room.on("members", () => ++events);
    await set(teacher, { user: bob.name });
    await until(() => events && room.nameOf(bob.chat.userId));
    assert.deepEqual(view.get().filter(x => x.type === "event" && x.event_kind === "members_changed"), []);
    const [row] = await (await Client.online(node, {}, ada.user)).chat.list();
    assert.notEqual((row!.last as api.EventMessage | undefined)?.event_kind, "members_changed");
  });

  it("a user whom the roster adds again reads the shared history of the time between", async () => {
    const [ada, bob] = await pair(node);
    const { id, set } = await classOf({ user: ada.name }, { user: bob.name });
    await backend.changeRoom(id, { history: "shared" });
    const room = ada.chat.conversation(id);
    const texts = follow(room);
    await until(() => room.can?.[0]);
    await set({ user: bob.name });
    await becomes(() => room.can, []);
    await bob.chat.conversation(id).send("between");
    await set({ user: ada.name }, { user: bob.name });
    await becomes(texts, ["between"]);
  });

  it("a node without the feature is not given a room's type", () => {
    assert.throws(() => forNode(["apps"], "create_room", { type: "class" }), { code: "unsupported" });
  });

  it("a backend works in a tenant, and reads its word list as a text", async () => {
    const tenant = "École 1/2";
    const [inside, outside] = [await backend.putUser("id:7", {}, { tenant }), await backend.putUser("id:7", {})];
    assert.deepEqual([inside.tenant, outside.tenant], [tenant, undefined]);
    await backend.putWords("refuse", "zut\nflûte\n", { tenant });
    assert.deepEqual([await backend.getWords("refuse", { tenant }), await backend.getWords("mask", { tenant })],
      ["zut\nflûte\n", ""]);
    await assert.rejects(backend.listRooms({ tenant: "" }), /cannot be the name of a tenant/);
  });
});
