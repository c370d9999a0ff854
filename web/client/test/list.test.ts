// The live list of parley-chat/list.

import assert from "node:assert/strict";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { LiveList, type LiveListOptions } from "../src/list.js";
import { Client } from "./support/clients.js";

const node = await startJwtNode();

const titles = (list: LiveList) => list.get().conversations.map(x => x.title);

async function follow({ chat }: Client, options?: LiveListOptions): Promise<LiveList> {
  const list = new LiveList(chat, options);
  defer(list.subscribe(() => undefined));
  await until(() => list.get().loaded);
  return list;
}

/** Returns a user who has one unread message from each of the writers, the newest writer first. */
async function userWithChats(count: number): Promise<[User, writers: User[]]> {
  const user = await User.create(node);
  const writers: User[] = [];
  while (writers.length < count) {
    writers.unshift(await User.create(node));
    await writers[0]!.send(user, "hello");
  }
  await becomes(async () => (await user.http<{ unread: number }>("GET", "conversations")).unread, count);
  return [user, writers];
}

suite("a live list", () => node.remove(), () => {
  it("follows messages, pins, mutes and hiding, with its totals", async () => {
    const [user, [bob, eve]] = await userWithChats(2) as [User, [User, User]];
    const ada = await Client.online(node, {}, user);
    const [list, hidden, unread] =
      [await follow(ada), await follow(ada, { which: "hidden" }), await follow(ada, { unread: true })];
    assert.deepEqual(titles(list), [bob.name, eve.name]);
    await eve.send(ada, "again");
    await becomes(() => titles(list), [eve.name, bob.name]);
    await ada.chat.with(bob.name).change({ pinned: true });
    await ada.chat.with(eve.name).change({ muted_until: "forever" });
    await becomes(() => [titles(list), list.get().totals],
      [[bob.name, eve.name], { total: 2, unread: 1, muted_unread: 2, mentions: 0 }]);
    assert.deepEqual(list.get().totals, await ada.chat.totals());
    await ada.chat.with(bob.name).read();
    await becomes(() => titles(unread), [eve.name]);
    await ada.chat.with(eve.name).change({ hidden: true });
    await becomes(() => [titles(list), titles(hidden)], [[bob.name], [eve.name]]);
  });

  it("counts the pages that it has not loaded, and shows no row behind a gap", async () => {
    const [user, writers] = await userWithChats(5);
    const ada = await Client.online(node, {}, user);
    const list = await follow(ada, { limit: 2 });
    const names = writers.map(x => x.name);
    await becomes(() => list.get().totals.unread, 5);
    await ada.chat.with(names[4]!).read();
    await becomes(() => list.get().totals.unread, 4);
    assert.deepEqual(titles(list), names.slice(0, 2));
    assert.deepEqual([await list.more(), await list.more()], [true, false]);
    assert.deepEqual([titles(list), list.get().hasMore], [names, false]);
  });

  it("adds a whole page to the rows that came from the store", async () => {
    const user = await User.create(node);
    for (let i = 0; i < 270; ++i)
      await user.http("POST", "rooms", { title: `${i}` });
    await becomes(async () => (await user.http<{ total: number }>("GET", "conversations")).total, 270);
    const ada = await Client.online(node, {}, user);
    await ada.chat.list();
    await ada.chat.close();
    ada.open();
    await ada.is("online");
    const list = await follow(ada, { limit: 20 });
    assert.deepEqual([await list.more(256), titles(list).length], [false, 270]);
  });

  it("comes from the store without a connection, and catches up after the login", async () => {
    const [user, [bob]] = await userWithChats(1) as [User, [User]];
    const ada = await Client.online(node, {}, user);
    await follow(ada);
    await ada.chat.close();
    ada.proxy.goDown();
    await user.http("PATCH", `conversations/@${bob.name}`, { muted_until: "forever" });
    ada.open();
    const list = await follow(ada);
    assert.deepEqual([titles(list), list.get().totals.unread], [[bob.name], 1]);
    ada.proxy.down = false;
    await becomes(() => list.get().totals.muted_unread, 1);
  });

  it("has pages and totals that show when they are partial", async t => {
    const { chat } = await Client.online(node);
    assert.deepEqual([(await chat.list()).partial, (await chat.totals()).partial], [undefined, undefined]);
    t.mock.method(chat, "request", () => Promise.resolve({ conversations: [], partial: true }));
    assert.deepEqual([(await chat.list()).partial, (await chat.totals()).partial], [true, true]);
  });

  for (const source of ["a page", "the store"])
    it(`is partial until the cluster is whole again, if it begins with ${source}`, async t => {
      const [user, [writer]] = await userWithChats(1);
      const ada = await Client.online(node, {}, user);
      await ada.chat.list();
      await ada.chat.close();
      let isShardDown = true;
      const parse = JSON.parse.bind(JSON);
      t.mock.method(JSON, "parse", (text: string) => parse(text, (_, value: { conversations?: unknown } | null) =>
        isShardDown && Array.isArray(value?.conversations) ? { ...value, partial: true } : value) as unknown);
      ada.open();
      const list = await follow(ada, source === "a page" ? { with: ["data"] } : {});
      assert.deepEqual([titles(list), list.get().partial], [[writer!.name], true]);
      isShardDown = false;
      await becomes(() => [titles(list), list.get().partial], [[writer!.name], undefined]);
    });

  it("reports why it cannot load", async () => {
    const ada = await Client.online(node);
    await ada.chat.close();
    const list = new LiveList(ada.chat);
    defer(list.subscribe(() => undefined));
    await becomes(() => list.get().error?.code, "closed");
  });
});
