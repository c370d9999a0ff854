// What a phone has after an upgrade, after its first login, and after it has skipped a backlog.

import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";

import { Proxy } from "../../test/proxy.js";
import { lacksRelease as skip, loadCachingRelease } from "../../test/release.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { connect, type Options, type Said, type View } from "../src/node.js";
import * as sealed from "../src/sealed.js";
import type { CachedFile } from "../src/store/store.js";
import * as stores from "../src/store_node.js";
import { openDatabaseAsync } from "./support/expo_sqlite.js";
import { said, secondDevice, shows, withKeys } from "./support/sealing.js";

const node = await startJwtNode("--sealed");
const folder = mkdtempSync(join(tmpdir(), "parley-phone-"));
const released = skip ? undefined : await loadCachingRelease();

type Open = (module: typeof stores, name: string) => Promise<stores.JournalStore>;

const kinds = {
  "a file": (x, name) => x.fileStore(join(folder, name), { cache: true }),
  SQLite: async (x, name) => x.sqliteStore(await openDatabaseAsync(join(folder, name))),
} satisfies Record<string, Open>;

function open(url: string, options: Options & { store: stores.JournalStore }) {
  const chat = connect(url, options);
  defer(() => chat.close().then(() => options.store.close()));
  return chat;
}

const createRoom = async (owner: User, member: User) =>
  (await owner.http<{ room: string }>("POST", "rooms", { title: "a room", members: [member.name] })).room;

const summary = (view: View) => said(view).map(x => [x.text, x.reactions ?? {}, x.reacted ?? []]);

suite("a phone", () => Promise.all([node.remove(), rm(folder, { recursive: true })]), () => {
  for (const [kind, openStore] of Object.entries(kinds))
    it(`keeps the token, outbox, keys and cache that release 0.4.0 left in ${kind}`, { skip }, async () => {
      const [library, module, oldStores] = released!;
      const [ada, bob, proxy] = await Promise.all([User.create(node), withKeys(node), new Proxy(node.port).start()]);
      const { name: user, jwt } = ada;
      const written = await openStore(oldStores, user);
      const old = library.connect(proxy.url, { user, login: () => ({ jwt }), store: written, sealing: () => module });
      await new module.Sealing(old).setUp(module.newRecoveryKey());
      await new module.Sealing(old).seal(old.with(bob.name));
      await old.with(bob.name).send("before");
      const room = await old.createRoom("a room");
      const { seq } = await room.send("first");
      await room.edit(seq, "edited");
      await room.react(seq, "+1");
      await room.changeRoom({ title: "renamed" });
      await becomes(() => room.last?.type, "event");
      proxy.goDown();
      void old.with(bob.name).send("unsent");
      await old.close().then(() => written.close());

      const chat = open(proxy.url, { user, store: await openStore(stores, user), sealing: () => sealed });
      const view = chat.conversation(room.id).view();
      await becomes(() => summary(view), [["edited", { "+1": 1 }, ["+1"]]]);
      proxy.down = false;
      await shows(chat.with(bob.name).view(), ["before", "unsent"]);
      await becomes(() => [bob.received, chat.conversation(room.id).last?.text], [["before", "unsent"], "edited"]);
    });

  it("that is new stores more than a page of its list, and the ends of its latest conversations", async () => {
    const [ada, bob, proxy] = await Promise.all([User.create(node), User.create(node), new Proxy(node.port).start()]);
    for (let made = 0; made < 260; made += 20)
      await Promise.all(Array.from({ length: 20 }, () => createRoom(ada, bob)));
    await bob.send(ada, "one");
    await bob.send(ada, "two");
    const store = await kinds.SQLite(stores, ada.name);
    const chat = open(proxy.url, { user: ada.name, login: () => ({ jwt: ada.jwt }), store });
    await becomes(async () =>
      [(await store.read("list")).length, (await store.read("messages", chat.with(bob.name).id)).length], [261, 2]);
    proxy.goDown();
    await until(() => chat.state.name === "offline");
    const view = chat.with(bob.name).view();
    await becomes(() => said(view).map(x => x.text), ["one", "two"]);
  });

  for (const [kind, openStore] of Object.entries(kinds))
    it(`caches a sealed file encrypted in ${kind}, and decrypts it without a connection`, async () => {
      const [{ name: user, jwt }, bob, proxy] =
        await Promise.all([User.create(node), withKeys(node), new Proxy(node.port).start()]);
      const store = await openStore(stores, user);
      const chat = open(proxy.url, { user, login: () => ({ jwt }), store, sealing: () => sealed });
      await new sealed.Sealing(chat).setUp(sealed.newRecoveryKey());
      await bob.sealing.seal(bob.chat.with(user));
      await bob.chat.with(user).sendFile(new File(["the plain bytes"], "a.txt"));
      const view = chat.with(bob.name).view();
      await until(() => said(view)[0]?.file?.key);
      const load = async () => (await chat.media(said(view)[0]!.file))?.text();
      assert.equal(await load(), "the plain bytes");
      proxy.goDown();
      await until(() => chat.state.name === "offline");
      assert.equal(await load(), "the plain bytes");
      const [{ id }] = await store.read("media") as [CachedFile];
      assert.doesNotMatch(Buffer.from((await store.read("parts", `media-${id}-0-`))[0]!).toString(), /plain/);
    });

  it("decrypts the sealed messages that it has skipped, also those of epochs that it has missed", async () => {
    const [{ name: user, jwt }, bob, proxy] =
      await Promise.all([User.create(node), withKeys(node), new Proxy(node.port).start()]);
    const store = await kinds.SQLite(stores, user);
    const chat = open(proxy.url, { user, login: () => ({ jwt }), store, sealing: () => sealed, maxBacklog: 3 });
    const received: Said[] = [];
    chat.on("message", x => received.push(x));
    await new sealed.Sealing(chat).setUp(sealed.newRecoveryKey());
    await bob.sealing.seal(bob.chat.with(user));
    await bob.chat.with(user).send("0");
    await until(() => received[0]);
    proxy.goDown();
    const tablet = await secondDevice(node, bob); // It begins a new epoch.
    for (let i = 1; i <= 8; ++i)
      await (i % 2 ? bob : tablet).chat.with(user).send(`${i}`);
    proxy.down = false;
    await until(() => received.at(-1)?.text === "8");
    assert.deepEqual(received.map(x => x.text), ["0", "8"]);
    await shows(chat.with(bob.name).view(), [..."012345678"]);
  });
});
