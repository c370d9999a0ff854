// Tests an app's features against a real node and over both codecs: short tokens, data, tags and people.

import assert from "node:assert/strict";
import { it } from "node:test";

import { addBackend } from "../../test/backend.js";
import { Node } from "../../test/node.js";
import { Proxy } from "../../test/proxy.js";
import { defer, suite } from "../../test/suite.js";
import { becomes, eventually, until } from "../../test/wait.js";
import { memory, signIn, type Chat, type Options, type Said } from "../src/node.js";
import { forNode } from "../src/wire/older_nodes.js";
import { transports } from "./support/transports.js";

interface ShortToken {
  name: string;
  token: string;
}

const node = await new Node(["--search", "--search-prefixes", "--user-rate", "0"]).start();
const backend = await addBackend(node, "app", "users", "act", "rooms", "send");
let made = 0;

/** A user of the app, and a page of theirs. */
class Visitor {
  readonly id = `id:${++made}`;
  readonly store = memory();
  readonly received: unknown[] = [];
  chat!: Chat;
  proxy!: Proxy;
  /** The lifetime of the next token. */
  seconds = 3600;
  /** Whether the backend passes the device's word on. */
  namesDevice = true;
  tokens = 0;

  constructor(readonly socket: Options["socket"]) {}

  token(device?: string): Promise<ShortToken> {
    return backend("POST", `users/${this.id}/tokens`, { seconds: this.seconds, device });
  }

  async open(profile: object = {}): Promise<this> {
    await backend("PUT", `users/${this.id}`, profile);
    this.proxy = await new Proxy(node.port).start();
    const login = ({ device }: { device?: string }) => {
      this.tokens += +!!device;
      return this.token(this.namesDevice ? device : undefined);
    };
    const chat = this.chat = await signIn(this.proxy.url, { login, store: this.store, socket: this.socket });
    defer(() => chat.close());
    chat.on("message", message => this.received.push(message.text));
    await until(() => chat.state.name === "online");
    return this;
  }

  /** The logout of any device ends all short tokens. */
  async endTokens(): Promise<void> {
    const { name, token } = await this.token("another");
    const response = await fetch(`${node.url}/v1/sessions/current`,
      { method: "DELETE", headers: { Authorization: `Bearer ${name}~${token}` } });
    assert.ok(response.ok);
  }
}

async function addRoom(members: Visitor[], fields: object = {}) {
  const key = `key:${++made}`;
  const { room } = await backend<{ room: string }>("PUT", `rooms/${key}`,
    { title: "order", members: members.map(x => x.id), ...fields });
  return {
    id: room,
    key: key.slice("key:".length),
    change: (body: object, path = "") => backend("PATCH", `rooms/${key}${path}`, body),
    say: (text: string) => backend("POST", `conversations/${key}/messages`, { text }),
  };
}

suite("apps", () => node.remove(), () => {
  for (const codec of ["json", "capnp"]) {
    const visitor = () => new Visitor(transports[codec]);

    for (const namesDevice of codec === "json" ? [true, false] : [true])
      it(`${codec}: tokens for a ${namesDevice ? "named" : "temporary"} device expire, and no message is lost`,
        async () => {
          const ada = await Object.assign(visitor(), { seconds: 1, namesDevice }).open();
          ada.chat.on("forgot", () => assert.fail("a token that has only expired has dropped the cache"));
          const room = await addRoom([ada]);
          const [heard, said] = [[] as string[], [] as Promise<unknown>[]];
          for (const last = ada.tokens + 2; ada.tokens < last;) {
            said.push(ada.chat.conversation(room.id).send(`${said.length}`));
            heard.push(`app ${heard.length}`);
            await room.say(heard.at(-1)!);
          }
          ada.seconds = 3600;
          await Promise.all(said);
          await becomes(() => ada.received, heard);
          const view = ada.chat.conversation(room.id).view({ last: 3 * said.length });
          await becomes(() => view.get().flatMap(x => x.sender === ada.chat.user ? x.text : []),
            said.map((_, i) => `${i}`));
          if (namesDevice)
            assert.equal((await ada.chat.devices()).length, 1);
        });

    it(`${codec}: a stored token serves the next page, and one that was ended is replaced`, async () => {
      const ada = await Object.assign(visitor(), { namesDevice: false }).open();
      await ada.chat.close();
      await ada.open();
      assert.equal(ada.tokens, 1);
      await ada.chat.close();
      await ada.endTokens();
      await (await addRoom([ada])).say("meanwhile");
      await ada.open();
      await becomes(() => [ada.tokens, ada.received], [2, ["meanwhile"]]);
    });

    it(`${codec}: a file goes up after its token was ended, and its link opens`, async () => {
      const ada = await visitor().open();
      const room = ada.chat.conversation((await addRoom([ada])).id);
      await ada.endTokens();
      const { seq } = await room.sendFile(new Blob(["plan"]), { data: { page: 1 } });
      const view = room.view();
      await view.loaded;
      const { file, data } = view.get().find(x => x.seq === seq) as Said;
      assert.deepEqual([await (await fetch(ada.chat.link(file!.url!))).text(), data], ["plan", { page: 1 }]);
    });

    it(`${codec}: the token of another user is refused`, async () => {
      const [ada, bob] = [await visitor().open(), visitor()];
      await ada.endTokens();
      ada.token = device => bob.token(device);
      ada.proxy.cut();
      await becomes(() => ada.chat.state.code, "wrong_credentials");
    });

    it(`${codec}: a message has data, which an edit keeps, replaces or removes`, async () => {
      const [ada, bob] = [await visitor().open(), await visitor().open()];
      const { id } = await addRoom([ada, bob]);
      const room = ada.chat.conversation(id);
      const views = [room.view(), bob.chat.conversation(id).view()];
      await Promise.all(views.map(x => x.loaded));
      const data = { offer: { price: 79.5, parts: ["bell", null], note: null }, 价: "é" };
      const { seq } = await room.send({ text: "offer", data });
      const show = (text: string, data?: object) => becomes(
        () => views.map(view => view.get().find(x => x.seq === seq) as Said).map(x => [x.text, x.data]),
        [[text, data], [text, data]]);
      await show("offer", data);
      await room.edit(seq, "kept");
      await show("kept", data);
      await room.edit(seq, { text: "replaced", data: { price: 70 } });
      await show("replaced", { price: 70 });
      await room.edit(seq, { text: "removed", data: undefined });
      await show("removed");
      await assert.rejects(room.send({ text: "x", data: { long: "x".repeat(2048) } }), { code: "too_large" });
    });

    it(`${codec}: the list is filtered by tag and by unread, also without a connection`, async () => {
      const ada = await visitor().open();
      const bike = await addRoom([ada], { title: "bike", tags: ["sale"] });
      await (await addRoom([ada], { title: "bell", tags: ["sale"] })).say("one");
      await (await addRoom([ada], { title: "help" })).say("two");
      await becomes(() => ada.chat.totals({ tag: "sale" }), { total: 2, unread: 1, muted_unread: 0, mentions: 0 });
      const filtered = () => Promise.all([{ tag: "sale" }, { unread: true }, { tag: "sale", unread: true }]
        .map(async filter => (await ada.chat.list(filter)).map(x => x.title).sort()));
      await becomes(filtered, [["bell", "bike"], ["bell", "help"], ["bell"]]);
      await bike.change({ tags: ["sold"] });
      await becomes(() => ada.chat.conversation(bike.id).tags, ["sold"]);
      ada.proxy.goDown();
      await until(() => ada.chat.state.name === "offline");
      assert.deepEqual(await filtered(), [["bell"], ["bell", "help"], ["bell"]]);
    });

    it(`${codec}: the data of a room and of the membership stay current, and go with the membership`, async () => {
      const ada = await visitor().open();
      const members = [await visitor().open(), ada, await visitor().open()];
      const made = await addRoom(members, { data: { price: 80, new: true } });
      const room = await eventually(async () => (await ada.chat.list({ with: ["data"] }))[0] ?? assert.fail());
      const both = () => [room.data, room.memberData];
      assert.deepEqual(both(), [{ price: 80, new: true }, undefined]);
      await made.say("hello");
      await made.change({ data: { new: null } });
      await made.change({ data: { seat: 4 } }, `/members/${ada.id}`);
      await becomes(both, [{ price: 80 }, { seat: 4 }]);
      await ada.chat.list();
      assert.deepEqual([...both(), room.last?.text], [{ price: 80 }, { seat: 4 }, "hello"]);
      ada.proxy.goDown();
      await made.change({ data: { price: 70 } });
      ada.proxy.down = false;
      await becomes(both, [{ price: 70 }, { seat: 4 }]);
      await backend("DELETE", `rooms/${room.id}/members/${ada.id}`);
      await becomes(both, [undefined, undefined]);
    });

    it(`${codec}: a confined user's view brings the profiles of its senders, also of new ones`, async () => {
      const ada = await visitor().open({ confined: true });
      const bob = await visitor().open({ display_name: "Bob", data: { staff: true } });
      const room = await addRoom([ada]);
      const view = ada.chat.conversation(room.id).view({ with: ["people", "data"] });
      let drawn: unknown[] = [];
      view.subscribe(messages => drawn = messages.filter(x => x.text).map(x => ada.chat.profiles.get(x.sender)?.data));
      await view.loaded;
      assert.ok(ada.chat.profiles.has("app"));
      await backend("POST", `rooms/${room.id}/members`, { members: [bob.id] });
      await bob.chat.conversation(room.id).send("hello");
      await becomes(() => drawn, [{ staff: true }]);
      const people = await ada.chat.people([bob.chat.user]);
      assert.deepEqual(people.map(x => [x.display_name, x.data]), [["Bob", undefined]]);
      assert.deepEqual(ada.chat.profiles.get(bob.chat.user)?.data, { staff: true });
    });

    it(`${codec}: a key finds the user's rooms and those of the directory, and no others`, async () => {
      const directory = `keys-${codec}`;
      const ada = await visitor().open({ directory });
      for (const room of [await addRoom([ada]), await addRoom([], { access: "open", directory })])
        await eventually(async () => assert.equal(await ada.chat.roomByKey(room.key), ada.chat.conversation(room.id)));
      for (const key of [(await addRoom([])).key, "missing"])
        await assert.rejects(ada.chat.roomByKey(key), { code: "unknown_conversation" });
    });

    it(`${codec}: people, rooms and messages are found by the beginning of a word`, async () => {
      const directory = `acme-${codec}`;
      const ada = await visitor().open({ display_name: "Ada Lovelace", directory });
      const room = await addRoom([ada], { title: "Blue bike", access: "open", directory });
      assert.deepEqual((await ada.chat.findPeople("lov")).map(x => x.name), [ada.chat.user]);
      assert.deepEqual((await ada.chat.findRooms("bi")).map(x => x.room), [room.id]);
      const conversation = ada.chat.conversation(room.id);
      await conversation.send("a bicycle");
      await becomes(async () => {
        const { messages, people } = await conversation.search("bicy", 0, { prefix: true, with: ["people"] });
        return [messages.map(x => x.text), people?.map(x => x.display_name)];
      }, [["a bicycle"], ["Ada Lovelace"]]);
      assert.deepEqual((await conversation.search("bicy")).messages, []);
    });
  }

  it("an older node gets no field that it would ignore", () => {
    assert.throws(() => forNode([], "send", { text: "x", data: {} }), { code: "unsupported" });
    assert.throws(() => forNode([], "conversations", { tag: "sale" }), { code: "unsupported" });
    assert.throws(() => forNode(["apps"], "resolve", { text: "key:general" }), { code: "unsupported" });
    assert.equal(JSON.stringify(forNode([], "history", { from: 1, shared: true, with: ["people"] })), '{"from":1}');
  });
});
