// Logins that end, and devices that are logged out.

import assert from "node:assert/strict";
import { it } from "node:test";

import { Proxy } from "../../test/proxy.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtFixture, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { connect, memory, type Options, type Said } from "../src/node.js";
import { transports } from "./support/transports.js";

const node = await startJwtFixture();
const [hour, day] = [3600, 86_400];

/** ada has a chat with a file. Her JWTs hold for `seconds`, and her provider gives none while it is down. */
async function setUp(seconds: number, options?: Partial<Options>) {
  const [ada, bob] = [await User.create(node), await User.create(node)];
  const proxy = await new Proxy(Number(new URL(node.url).port)).start();
  const provider = { down: false, logins: 0 };
  const login = async () => {
    if (provider.down)
      throw new Error("the provider is down");
    ++provider.logins;
    return { jwt: jwtOf(ada.name, { exp: Math.floor(+await node.advance(0) / 1000) + seconds }) };
  };
  const store = memory();
  const open = () => {
    const chat = connect(proxy.url, { user: ada.name, login, store, ...options });
    defer(() => chat.close());
    return chat;
  };
  const chat = open();
  const { seq } = await chat.with(bob.name).sendFile(new File(["bytes"], "a.txt"), { text: "cached" });
  const { attachments } = await chat.with(bob.name).load(seq) as Said;
  const cached = async () => (await store.read("list")).map(row => row.last?.text);
  await becomes(cached, ["cached"]);
  return { ada, bob, proxy, provider, open, chat, toBob: chat.with(bob.name), file: attachments![0]!, cached };
}

suite("the end of a login", () => node.close(), () => {
  it("a JWT's end keeps the device, the cache and the outbox, and files work after the renewal", async () => {
    const { ada, bob, provider, chat, toBob, file, cached } = await setUp(300);
    provider.down = true;
    await node.advance(hour + 60);
    await becomes(() => chat.state.name, "offline");
    const sent = toBob.send("meanwhile");
    assert.deepEqual(await cached(), ["cached"]);
    provider.down = false;
    chat.reconnect();
    await sent;
    assert.deepEqual([await bob.textsWith(ada), await ada.devices(), provider.logins], [["cached", "meanwhile"], 1, 2]);
    const upload = () => chat.upload(new File(["b"], "b"));
    for (const useFile of [() => chat.download(file), () => chat.media(file), upload]) {
      await node.advance(hour + 60);
      assert.equal((await useFile())!.size > 0, true);
    }
    assert.deepEqual(await cached(), ["meanwhile"]);
  });

  it("a token that has expired unused leaves the cache and the outbox", async () => {
    const { ada, bob, proxy, provider, chat, open, cached } = await setUp(1000 * day);
    proxy.goDown();
    await becomes(() => chat.state.name, "offline");
    const waiting = chat.with(bob.name).send("waiting");
    await chat.close();
    await assert.rejects(waiting, { code: "closed", message: /stays in the store/ });
    const expire = { closing: { code: "token_expired", text: "expired", retryable: false, elsewhere: [] } };
    provider.down = true;
    proxy.down = false;
    const expired = connect(proxy.url, {
      user: ada.name, store: chat.store,
      socket(url, protocol) {
        const socket = transports.json!(url, protocol);
        socket.send = () => socket.onmessage!({ data: JSON.stringify(expire) });
        return socket;
      },
    });
    await becomes(() => [expired.state.code, expired.state.revoked], ["token_expired", undefined]);
    await expired.close();
    assert.deepEqual(await cached(), ["cached"]);
    provider.down = false;
    open();
    await becomes(() => bob.textsWith(ada), ["cached", "waiting"]);
  });

  it("a device that was revoked while it was away refuses all writes until a login succeeds", async () => {
    const { ada, bob, proxy, provider, chat, toBob, open } = await setUp(day);
    proxy.goDown();
    await becomes(() => chat.state.name, "offline");
    void toBob.send("before");
    await ada.revokeDevices();
    provider.down = true;
    proxy.down = false;
    await until(() => chat.state.revoked);
    for (const write of [toBob.send("after"), toBob.sendFile(new File(["b"], "b")), toBob.edit(1, "after"),
      toBob.react(1, "y"), toBob.recall(1), toBob.vote(1, [0]), toBob.read(1)])
      await assert.rejects(write, { code: "revoked", message: /logged out/ });
    await chat.close();
    const next = open();
    assert.equal(await next.settled(), false);
    await assert.rejects(next.with(bob.name).send("after a restart"), { code: "revoked" });
    provider.down = false;
    await becomes(() => next.state.name, "online");
    await next.with(bob.name).send("last");
    assert.deepEqual(await bob.textsWith(ada), ["cached", "before", "last"]);
  });

  for (const [way, socket] of Object.entries(transports))
    it(`over ${way}, a profile keeps an omitted field, and clears an empty one`, async () => {
      const { chat } = await setUp(day, { socket });
      const shown = () => chat.profile().then(x => [x.display_name, x.avatar]);
      await chat.setProfile({ display_name: "Ada", avatar: "https://example.org/a.png" });
      await chat.setProfile({ display_name: "Lady Ada" });
      assert.deepEqual(await shown(), ["Lady Ada", "https://example.org/a.png"]);
      await chat.setProfile({ avatar: "" });
      assert.deepEqual(await shown(), ["Lady Ada", ""]);
    });
});
