// Messages that disappear. These tests set the clock of their process. One in rich.test.ts waits for the time.

import assert from "node:assert/strict";
import { it, type TestContext } from "node:test";

import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, eventually, until } from "../../test/wait.js";
import type { Gone, Store, View } from "../src/node.js";
import { userTables } from "../src/store/store.js";
import { pair, texts, type Client } from "./support/clients.js";
import { said, sealChat, shows, withKeys } from "./support/sealing.js";

const node = await startJwtNode("--sealed");

const hour = 3600;
/** Seconds. A device lags behind the node by the time that its login took. */
const margin = 600;

const stored = async (store: Store) => JSON.stringify(await Promise.all(userTables.map(table => store.read(table))));

const holds = (client: Client, secret: boolean) =>
  becomes(async () => (await stored(client.store)).includes("secret"), secret);

/** Returns a function that sets the clock of this process so many seconds ahead of the node's. */
function settableClock(t: TestContext): (seconds: number) => void {
  const { now } = Date;
  let ahead = 0;
  t.mock.method(Date, "now", () => now() + ahead * 1000);
  return seconds => ahead = seconds;
}

/** Lets an hour pass on both clocks of this process, and not on the node's. */
function passTime(t: TestContext, setClock: (seconds: number) => void): () => void {
  const steady = performance.now.bind(performance);
  const { mock } = t.mock.method(performance, "now", () => steady() + (hour + margin) * 1000);
  setClock(hour + margin);
  return () => mock.restore();
}

/** Returns a function that tells what the view's subscribers were last given. */
function subscribed(view: View): () => unknown[] {
  let lines: unknown[] = [];
  view.subscribe(all => lines = all.map(x => x.type === "tombstone" && x.expired ? "expired" : x.text));
  return () => lines;
}

async function goOffline(...clients: Client[]): Promise<void> {
  for (const client of clients) {
    client.proxy.goDown();
    await client.is("offline");
  }
}

suite("disappearing messages", () => node.remove(), () => {
  it("leave the views, the lists and the stores of devices that are offline", async t => {
    const setClock = settableClock(t);
    const [ada, bob] = await pair(node);
    const chats = [ada.chat.with(bob.name), bob.chat.with(ada.name)] as const;
    const { seq: thread } = await chats[1].send("stays");
    await chats[0].setDisappearing(hour);
    assert.deepEqual([await chats[0].disappearing(), await chats[1].disappearing()], [hour, 0]);
    await chats[0].edit((await chats[0].send({ text: "secret", thread })).seq, "secrets");
    const views = chats.map(chat => chat.view());
    await Promise.all(views.map(view => view.loaded));
    const lines = views.map(subscribed);
    await becomes(() => chats.map(chat => chat.last?.text), ["secrets", "secrets"]);
    await Promise.all([holds(ada, true), holds(bob, true), goOffline(ada, bob)]);
    assert.deepEqual(views.map(view => said(view)[0]!.replies), [1, 1]);

    setClock(hour + margin);
    assert.deepEqual([texts(views[0]!), chats[0].last?.text], [["stays", "tombstone"], undefined]);
    await becomes(lines[1]!, ["stays", "expired"]);
    await becomes(() => (chats[1].info!.last as Gone).expired, true);
    assert.deepEqual(views.map(view => said(view)[0]!.replies), [undefined, undefined]);
    await Promise.all([holds(ada, false), holds(bob, false)]);
  });

  it("go by the node's clock after a restart without a connection", async t => {
    const setClock = settableClock(t);
    setClock(-12 * hour);
    const [ada, bob] = await pair(node);
    const chat = ada.chat.with(bob.name);
    await chat.setDisappearing(hour);
    await chat.send("secret one");
    await chat.setDisappearing(2 * hour);
    await chat.send("secret two");
    await becomes(() => bob.chat.with(ada.name).last?.text, "secret two");
    await goOffline(ada, bob);
    for (const [hours, left] of [[0, ["secret one", "secret two"]], [1, ["secret two"]], [2, []]] as const) {
      await Promise.all([ada.chat.close(), bob.chat.close()]);
      setClock((hours - 12) * hour + margin);
      for (const [client, other] of [[ada, bob], [bob, ada]] as const) {
        client.open();
        const view = client.chat.with(other.name).view();
        const shown = new Set<unknown>();
        view.subscribe(all => all.forEach(x => x.text && shown.add(x.text)));
        await view.loaded;
        assert.deepEqual([...shown], left);
        assert.equal((await client.chat.list())[0]!.info!.last!.text, left.at(-1));
        await becomes(async () => [...new Set((await stored(client.store)).match(/secret \w+/g))].sort(), left);
      }
    }
  });

  it("are in no answer of a node that is late, and stay on a device whose clock was only set", async t => {
    const setClock = settableClock(t);
    const [ada, bob] = await pair(node);
    const chat = ada.chat.with(bob.name);
    await chat.setDisappearing(hour);
    const { seq, expires } = await chat.send("secret");
    await chat.edit(seq, "secrets");
    await chat.send("secret too");
    const answers = async () => JSON.stringify(await Promise.all([
      chat.versions(seq), ada.chat.request("history", { conversation: chat.id }), ada.chat.request("conversations")]));
    assert.match(await answers(), /secret/);
    const view = chat.view();
    await view.loaded;

    const restoreSteadyClock = passTime(t, setClock);
    assert.doesNotMatch(await eventually(answers), /secret/);
    assert.deepEqual(texts(view), ["tombstone", "tombstone"]);
    restoreSteadyClock();
    await until(() => ada.chat.now() < expires!);
    await becomes(() => [texts(view), chat.last?.text], [["secrets", "secret too"], "secret too"]);
  });

  it("leave a later message as the last one, though an edit of them is the last record", async t => {
    const setClock = settableClock(t);
    const [ada, bob] = await pair(node);
    const chat = ada.chat.with(bob.name);
    await chat.setDisappearing(hour);
    const { seq } = await chat.send("secret");
    await bob.user.send(ada, "stays");
    const { seq: head } = await chat.edit(seq, "secrets");
    await becomes(() => [chat.info?.head, chat.last?.text], [head, "stays"]);
    passTime(t, setClock);
    assert.equal((await eventually(() => ada.chat.list()))[0]!.last?.text, "stays");
  });

  it("have their time in a sealed chat too, and no history copies of their keys", async () => {
    const [ada, bob] = await Promise.all([withKeys(node), withKeys(node)]);
    const chats = await sealChat(ada, bob);
    const live = chats.map(chat => chat.view());
    await Promise.all(live.map(view => view.loaded));
    await chats[0].send("stays");
    await chats[0].setDisappearing(hour);
    await chats[0].send("for an hour");
    const { entries } =
      await bob.chat.request<{ entries: { copy: string }[] }>("key_log", { conversation: chats[0].id });
    assert.deepEqual(entries.map(x => !!x.copy), [true, false]);
    for (const view of [...live, chats[1].view()]) {
      await shows(view, ["stays", "for an hour"]);
      assert.deepEqual(said(view).map(x => x.expires && Math.round((x.expires - x.time) / 60e6)), [undefined, 60]);
    }
  });
});
