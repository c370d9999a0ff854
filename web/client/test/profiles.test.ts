// What a phone keeps of users after an erasure, and after the node has stopped following them.

import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";

import { addBackend } from "../../test/backend.js";
import { Proxy } from "../../test/proxy.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { LiveList } from "../src/list.js";
import { connect, type Chat, type Options } from "../src/node.js";
import { People } from "../src/state/people.js";
import { fileStore } from "../src/store_node.js";
import { ignore } from "../src/util/basics.js";
import type { Socket } from "../src/wire/connection.js";

const node = await startJwtNode();
const folder = mkdtempSync(join(tmpdir(), "parley-profiles-"));
const backend = await addBackend(node, "backend", "users", "rooms", "configure");
await backend("PUT", "room-types/team", { threads_apart: true });

/** Opens sockets that lose the pushes of profiles. */
class LossyProfiles {
  lost = 0;
  #socket: WebSocket | undefined;

  readonly open: Options["socket"] = (url, protocol) => {
    const socket = this.#socket = new WebSocket(url, protocol);
    socket.addEventListener("message", event => {
      const frames = [JSON.parse(event.data as string) as { id?: number; people?: object }].flat();
      const kept = frames.filter(x => x.id ?? !x.people);
      this.lost += frames.length - kept.length;
      Object.defineProperty(event, "data", { value: JSON.stringify(kept) });
    });
    return socket as Socket;
  };

  push(frame: object): void {
    this.#socket!.dispatchEvent(new MessageEvent("message", { data: JSON.stringify(frame) }));
  }
}

async function open({ name: user, jwt }: User, url: string, socket?: Options["socket"]) {
  const store = await fileStore(join(folder, user), { cache: true });
  const chat = connect(url, { user, login: () => ({ jwt }), store, socket });
  const close = () => chat.close().then(() => store.close());
  defer(close);
  return { chat, store, close };
}

async function roomWithZoe() {
  const [ada, zoe, proxy] = await Promise.all([User.create(node), User.create(node), new Proxy(node.port).start()]);
  await zoe.http("PATCH", "me", { display_name: "Zoe" });
  const { room } =
    await backend<{ room: string }>("POST", "rooms", { title: "a room", type: "team", members: [ada.name, zoe.name] });
  await zoe.http("POST", `conversations/${room}/messages`, { text: "hello" });
  const erase = async () => {
    await backend("POST", `users/@${zoe.name}/erasure`);
    await until(async () => JSON.stringify(await backend("GET", `users/@${zoe.name}/erasure`)).includes('"erased"'));
  };
  return { ada, zoe, proxy, room, erase };
}

suite("profiles", () => Promise.all([node.remove(), rm(folder, { recursive: true })]), () => {
  for (const after of ["a reconnect", "a restart"])
    it(`lose a user who was erased while the device was offline, after ${after}`, async () => {
      const { ada, zoe, proxy, room, erase } = await roomWithZoe();
      const frames = new LossyProfiles(); // The push of the erasure may be late enough for the new connection.
      let phone = await open(ada, proxy.url, frames.open);
      phone.chat.conversation(room).view({ with: ["people"] }).subscribe(ignore);
      await until(async () => (await phone.store.read("people")).some(([x]) => x.name === zoe.name)
        && (await phone.store.read("messages")).some(x => x.sender === zoe.name));
      proxy.goDown();
      await erase();
      if (after === "a restart") {
        await phone.close();
        phone = await open(ada, proxy.url, frames.open);
      }
      const { chat } = phone;
      await until(() => chat.profiles.has(zoe.name));
      let shown: string | undefined = "Zoe";
      chat.on("profiles", () => shown = chat.profiles.get(zoe.name)?.display_name);
      proxy.down = false;
      chat.reconnect();
      await becomes(() => shown, undefined);
    });

  for (const reply of ["stands", "was recalled"])
    it(`leave no name of an erased user in a thread-only reply that ${reply}`, async () => {
      const { ada, zoe, room, erase } = await roomWithZoe();
      const { chat, store } = await open(ada, node.url);
      const conversation = chat.conversation(room);
      const { seq: thread } = await conversation.send("root");
      const view = conversation.view({ thread, with: ["people"] });
      view.subscribe(ignore);
      await view.loaded;
      const { seq } = await zoe.http<{ seq: number }>("POST", `conversations/${room}/messages`, { text: "re", thread });
      await until(async () => (await store.read("messages")).some(x => x.seq === seq && x.apart));
      if (reply === "was recalled") {
        await zoe.http("DELETE", `conversations/${room}/messages/${seq}`);
        await becomes(() => view.get(), []);
      }
      await erase();
      await becomes(async () => (await store.read("messages")).filter(x => x.sender === zoe.name), []);
    });

  it("have no picture if they are missing", async () => {
    const { chat } = await open(await User.create(node), node.url);
    assert.equal(await chat.media(chat.profiles.get("nobody")), undefined);
  });

  it("that a screen shows together take one request, also beside a bad name", async t => {
    const users = await Promise.all(Array.from({ length: 6 }, () => User.create(node)));
    const [names, later] = [users.slice(0, 3).map(x => x.name), users.slice(3).map(x => x.name)];
    const { chat } = await open(await User.create(node), node.url);
    await until(() => chat.state.name === "online");
    const [people, { mock }] = [new People(chat), t.mock.method(chat, "people")];
    await Promise.all(names.map(name => people.awaitProfile(name)));
    assert.deepEqual(mock.calls.map(x => x.arguments[0]), [names]);
    await Promise.all(["no name!", ...later].map(name => people.awaitProfile(name)));
    assert.deepEqual([...names, ...later].filter(name => !chat.profiles.has(name)), []);
  });

  const screens: Record<string, (chat: Chat, room: string, name: string) => () => void> = {
    "a view": (chat, room) => chat.conversation(room).view({ with: ["people"] }).subscribe(ignore),
    "a live list": chat => new LiveList(chat, { with: ["people"] }).subscribe(ignore),
    "a hook": (chat, _, name) => {
      const people = new People(chat);
      people.nameOf(name);
      return people.subscribe(() => people.nameOf(name));
    },
  };

  for (const [screen, show] of Object.entries(screens))
    it(`that ${screen} shows are loaded again after presence_forgotten`, async () => {
      const { ada, zoe, room } = await roomWithZoe();
      const frames = new LossyProfiles();
      const { chat } = await open(ada, node.url, frames.open);
      defer(show(chat, room, zoe.name));
      await becomes(() => chat.profiles.get(zoe.name)?.display_name, "Zoe");
      await zoe.http("PATCH", "me", { display_name: "Zoe Hale" });
      await until(() => frames.lost);
      frames.push({ presence_forgotten: {} });
      await becomes(() => chat.profiles.get(zoe.name)?.display_name, "Zoe Hale");
    });
});
