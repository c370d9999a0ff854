// Logins, reconnects and stores, against a real node.

import assert from "node:assert/strict";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { connect, type Data } from "../src/index.js";
import { Client, pair } from "./support/clients.js";
import { transport } from "./support/transports.js";

const node = await startJwtNode();

suite("sessions", () => node.remove(), () => {
  it("login is called only without a valid token", async () => {
    const ada = await Client.online(node);
    await ada.chat.close();
    ada.open();
    await ada.is("online");
    assert.equal(ada.logins, 1);
    await ada.chat.close();
    await ada.user.revokeDevices();
    ada.open();
    await ada.is("online");
    assert.equal(ada.logins, 2);
  });

  it("wrong credentials end the attempts, and a server shares no chat", async () => {
    const open = () => connect(node.url, { user: "eve", socket: transport, login: () => ({ jwt: "wrong" }) });
    const chats = [open(), open()];
    assert.notEqual(chats[0], chats[1]);
    for (const chat of chats)
      await assert.rejects(chat.list(), { code: "wrong_credentials" });
  });

  it("a revoked device stays away, and after a new login gets what it missed", async () => {
    const [ada, bob] = await pair(node);
    await bob.user.send(ada, "1");
    await becomes(() => ada.received, ["1"]);
    await ada.user.revokeDevices();
    await ada.is("refused");
    await bob.user.send(ada, "2");
    await (await Client.online(node)).chat.with(ada.name).send("3, in a new chat");
    assert.deepEqual([ada.chat.state.code, ada.logins], ["revoked", 1]);
    const stop = ada.chat.on("state", ({ name }) => { // The first attempt to catch up is cut.
      if (name === "online" && ada.proxy.cut())
        stop();
    });
    ada.chat.reconnect();
    await becomes(() => [...ada.received].sort(), ["1", "2", "3, in a new chat"]);
  });

  it("a message that left under another device id is looked for in history", async () => {
    const [ada, bob] = [await Client.online(node, { temporary: true }), await User.create(node)];
    ada.proxy.stall("answers");
    void ada.chat.with(bob.name).send("arrived");
    await becomes(() => bob.textsWith(ada), ["arrived"]);
    ada.proxy.stall();
    void ada.chat.with(bob.name).send("lost");
    await until(async () => (await ada.store.read("outbox"))[1]?.counter);
    await ada.chat.close();
    await ada.user.revokeDevices();
    const entries = await ada.store.read("outbox");
    entries.forEach(entry => entry.tried! -= 14e6); // One of the 15 seconds is left.
    ada.open();
    const { time } = await ada.chat.with(bob.name).send("new");
    assert.ok(time >= entries[1]!.tried! + 15e6);
    assert.deepEqual([await bob.textsWith(ada), ada.received], [["arrived", "lost", "new"], []]);
  });

  it("requests stay within the credit, and are not repeated", async () => {
    const ada = await Client.online(node);
    await Promise.all(Array.from({ length: 300 }, (_, i) => i < 20 ? ada.chat.contacts() : ada.chat.profile()));
    const created = ada.chat.createRoom("once");
    ada.proxy.cut();
    await assert.rejects(created, { code: "retry", retryable: true });
  });

  it("requests for presence and devices take the credit that the node takes for them", async () => {
    const { chat } = await Client.online(node);
    const both = () => [chat.request("ask_presence", { names: [] }), chat.request("devices", {})];
    assert.equal((await Promise.all(Array.from({ length: 60 }, both).flat())).length, 120);
  });

  it("watches and away outlast a reconnect", async () => {
    const [ada, bob] = await pair(node);
    const states: string[] = [];
    ada.chat.on("presence", x => states.push(x.state));
    await bob.chat.request("set_presence", { visibility: "everyone" });
    await bob.chat.request("set_presence", { state: "away" });
    bob.proxy.cut();
    await until(() => bob.proxy.streams > 1 && bob.chat.profile());
    await ada.chat.watch([bob.name]);
    await becomes(() => states.at(-1), "away");
    states.length = 0;
    ada.proxy.cut();
    await becomes(() => [states.includes("offline"), states.at(-1)], [true, "away"]);
  });

  it("a store that breaks is reported, and the chat goes on", async () => {
    const [ada, bob] = await pair(node);
    let failures = 0;
    ada.chat.on("store_failed", () => ++failures);
    ada.proxy.goDown();
    const before = ada.chat.with(bob.name).send("before");
    await until(async () => (await ada.store.read("outbox")).length);
    ada.store.save = ada.store.read = (): Promise<never> => Promise.reject(new Error("full"));
    ada.proxy.down = false;
    await Promise.all([before, ada.chat.with(bob.name).send("after")]);
    await bob.user.send(ada, "back");
    await becomes(() => [bob.received, ada.received, failures], [["before", "after", "back"], ["back"], 1]);
  });

  it("a new deployment at the same address starts from nothing", async () => {
    const [ada, bob] = await pair(node);
    await bob.user.send(ada, "old");
    await becomes(() => ada.received, ["old"]);
    const next = await startJwtNode();
    defer(() => next.remove());
    ada.proxy.port = next.port;
    ada.proxy.cut();
    await becomes(() => [ada.logins, ada.chat.state.name], [2, "online"]);
    await (await User.create(next, bob.name)).send(ada, "new");
    await becomes(() => ada.received, ["old", "new"]);
  });

  it("data that is too deep for a node is refused, and holds up no other message", async () => {
    const [ada, bob] = await pair(node);
    const nested = (levels: number): Data => levels > 1 ? { in: nested(levels - 1) } : {};
    const send = (levels: number) => ada.chat.with(bob.name).send({ text: `${levels}`, data: nested(levels) });
    const [refused, allowed] = [send(14), send(8)];
    await assert.rejects(refused, { code: "malformed", message: /levels/ });
    await allowed;
    await becomes(() => bob.received, ["8"]);
  });

  it("the outbox outlasts a crash of the node", async () => {
    const [ada, bob] = await pair(node);
    await node.kill();
    const sent = ada.chat.with(bob.name).send("hello");
    await until(() => ada.chat.state.retryIn);
    await node.start();
    await sent;
    await becomes(() => bob.received, ["hello"]);
  });
});
