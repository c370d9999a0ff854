// Tabs, phones and the browser's storage, in Chromium.

import assert from "node:assert/strict";
import { it } from "node:test";

import { databasesOf, openBrowser } from "../../test/browser.js";
import { Proxy } from "../../test/proxy.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import type { Presence, Said } from "../src/index.js";
import { Tab } from "./support/tab.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);

const state = (tab: Tab) => tab.run(({ chat: { state } }) => state.name === "refused" ? state.code : state.name);
const are = (expected: string, ...tabs: Tab[]) => becomes(() => Promise.all(tabs.map(state)), tabs.map(() => expected));
const socketsOf = (...tabs: Tab[]) => Promise.all(tabs.map(tab => tab.run(() => sockets())));

async function setUp(script?: string) {
  const [ada, bob, proxy] = [await User.create(node), await User.create(node), await new Proxy(node.port).start()];
  const context = await browser.newContext();
  defer(() => context.close());
  if (script)
    await context.addInitScript(script);
  const open = async () => {
    const tab = await Tab.open(context, ada, proxy);
    await are("online", tab);
    return tab;
  };
  const send = (tab: Tab, text: string) =>
    tab.run((bot, x) => bot.send({ conversation: "", peer: x.peer }, [x.text]), { peer: bob.name, text });
  return { ada, bob, proxy, open, send, first: await open() };
}

suite("tabs", () => Promise.all([browser.close(), node.remove()]), () => {
  it("all tabs get the messages that reuse numbers after a restore, also one that has slept through it", async () => {
    const { ada, bob, open, first } = await setUp();
    const [awake, asleep] = [await open(), await open()];
    const received = (...tabs: Tab[]) => Promise.all(tabs.map(tab => tab.received()));
    await node.backUp();
    await bob.send(ada, "lost 1");
    await bob.send(ada, "lost 2");
    await becomes(() => received(first, awake, asleep), Array(3).fill(["lost 1", "lost 2"]));
    await asleep.freeze();
    await node.restore();
    await bob.send(ada, "new");
    await becomes(() => received(first, awake), Array(2).fill(["lost 1", "lost 2", "new"]));
    await asleep.thaw();
    await becomes(() => asleep.received(), ["lost 1", "lost 2", "new"]);
  });

  it("tabs share one connection, and the visible one has it", async () => {
    const { ada, bob, proxy, open, send, first } = await setUp();
    const second = await open();
    await bob.send(ada, "hello");
    await becomes(() => Promise.all([first.received(), second.received()]), [["hello"], ["hello"]]);
    await first.setVisible(false);
    await becomes(() => socketsOf(first, second), [0, 1]);
    await becomes(() => first.run(async bot => (await bot.chat.profile()).name), ada.name);

    await second.setVisible(false);
    await second.freeze();
    await send(first, "past a frozen leader");
    await first.setVisible(true);
    await becomes(() => bob.textsWith(ada), ["hello", "past a frozen leader"]);
    await second.thaw();
    await becomes(() => socketsOf(first, second), [1, 0]);
    await are("online", first, second);
    assert.equal(await second.run(bot => bot.chat.store.failed), false);

    await first.page.close();
    await becomes(async () => [...await socketsOf(second), proxy.openStreams, await ada.devices()], [1, 1, 1]);
  });

  it("a tab that opens later loads a file whose link has ended, and stores none of it", async () => {
    const { bob, open, first } = await setUp();
    await first.run((bot, peer) => bot.chat.with(peer).sendFile(new File(["the bytes"], "a.txt")), bob.name);
    const [{ file }] = await bob.history(`@${await first.run(bot => bot.chat.user)}`) as [Said];
    const ended = { ...file!, url: file!.url!.replace(/~\d+~/, "~1700006400~") };
    assert.equal((await fetch(node.url + ended.url)).status, 401);
    const second = await open();
    await becomes(() => second.run(async (bot, x) => (await bot.chat.media(x))?.text(), ended), "the bytes");
    await becomes(() => second.run(bot => bot.chat.store.read("parts")), []);
  });

  it("a revocation, a sign-in and a logout hold for all tabs", async () => {
    const { ada, bob, open, first } = await setUp();
    const second = await open();
    const signIn = (wrong: boolean) => second.run((bot, wrong) => {
      const login = wrong ? () => ({ jwt: "wrong" }) : options.login;
      Object.assign(bot, { chat: parley.connect(bot.chat.url, { ...options, anew: true, login }) });
      return bot.chat.settled();
    }, wrong);
    assert.equal(await signIn(true), false);
    await until(() => first.run(bot => bot.chat.profile()));
    await are("wrong_credentials", second);
    await second.page.reload();
    await until(() => second.run(bot => bot.chat.profile()));
    await ada.revokeDevices();
    await are("revoked", first, second);
    assert.equal(await signIn(false), true);
    await bob.send(ada, "secret");
    await becomes(() => first.received(), ["secret"]);

    const third = await open();
    await second.freeze();
    await first.run(bot => bot.chat.logout());
    await second.thaw();
    await are("logged_out", first, second, third);
    await becomes(() => ada.devices(), 0);
    await becomes(() => databasesOf(first.page), []);
    assert.deepEqual(await first.run(() => Object.keys(localStorage)), []);
  });

  for (const [browser, script] of [["with", ""], ["without", "delete Navigator.prototype.storageBuckets"]])
    it(`${browser} storage buckets, a database that was closed is opened again, but not after a logout`, async () => {
      const { ada, bob, open, send, first } = await setUp(`{
        ${script};
        const { transaction } = IDBDatabase.prototype;
        IDBDatabase.prototype.transaction = function (...all) {
          window.closeDatabase = () => this.close();
          return transaction.apply(this, all);
        };
      }`);
      await first.page.evaluate("closeDatabase()");
      await send(first, "one");
      await becomes(() => bob.textsWith(ada), ["one"]);
      assert.equal(await first.run(bot => bot.chat.store.failed), false);
      const second = await open();
      await second.run(() => dispatchEvent(new Event("pagehide"))); // It misses the news of the logout.
      await Promise.all([first, second].map(tab => tab.page.evaluate("closeDatabase()")));
      await first.run(bot => bot.chat.logout());
      await second.run(() => dispatchEvent(new Event("pageshow")));
      await are("logged_out", first, second);
      await becomes(() => databasesOf(second.page), []);
    });

  it("a database outside a bucket keeps its login and its outbox, until a logout deletes it", async () => {
    const { ada, bob, proxy, send, first } =
      await setUp("if (!sessionStorage.hasBuckets) delete Navigator.prototype.storageBuckets");
    proxy.goDown();
    await send(first, "unsent");
    await first.page.evaluate("sessionStorage.hasBuckets = true");
    await first.page.reload();
    proxy.down = false;
    await becomes(async () => [await bob.textsWith(ada), await ada.devices()], [["unsent"], 1]);
    await first.run(bot => bot.chat.logout());
    await becomes(() => databasesOf(first.page), []);
  });

  it("a page stops opening sockets to a node that is away, and lists its chats while one hangs", async () => {
    const { ada, bob, proxy, first } = await setUp(`{
      window.failed = 0;
      window.WebSocket = class extends WebSocket {
        constructor(...all) {
          super(...all);
          this.addEventListener("error", () => ++failed);
          if (window.hang) // As in Firefox, after many failures.
            Object.defineProperty(this, "onopen", { set: () => window.hangs = true });
        }
      };
    }`);
    await bob.send(ada, "one");
    await becomes(() => first.run(async bot => (await bot.chat.store.read("list")).length), 1);
    proxy.goDown();
    await first.run(async ({ chat }) => {
      for (let attempts = 0; attempts < 10; ++attempts) {
        await chat.settled();
        await new Promise(resolve => {
          chat.on("state", ({ name }) => name === "offline" && resolve(name));
          chat.reconnect();
        });
      }
    });
    assert.ok(await first.page.evaluate<number>("failed") <= 4); // The one that was cut, and three more.
    await first.page.evaluate("window.hang = true");
    proxy.down = false;
    await first.page.waitForFunction("window.hangs");
    assert.deepEqual(await first.run(async ({ chat }) => [(await chat.list()).length, chat.state.name]),
      [1, "connecting"]);
  });

  it("a tab that slept through a revocation does not log in by itself", async () => {
    const { ada, open, first } = await setUp();
    const second = await open();
    await second.freeze();
    await ada.revokeDevices();
    await are("revoked", first);
    await second.thaw();
    await are("revoked", first, second);
    assert.equal(await ada.devices(), 0);
    await second.run(bot => bot.chat.reconnect());
    await are("online", first, second);
  });

  it("without a connection, a reloaded page has its list, its messages and its outbox", async () => {
    const { ada, bob, proxy, send, first } = await setUp();
    await bob.send(ada, "one");
    await bob.send(ada, "two");
    await becomes(() => first.run(async bot => (await bot.chat.store.read("messages")).length), 2);
    proxy.goDown();
    await send(first, "three");
    await first.page.reload();
    await becomes(() => first.run(async ({ chat }) => {
      const row = (await chat.list())[0]!;
      const view = row.view({ last: 1 });
      await view.older();
      return [row.title, row.unread, row.last?.text, view.get().map(x => x.text)];
    }), [bob.name, 2, "two", ["one", "two", "three"]]);
    proxy.down = false;
    await becomes(() => bob.textsWith(ada), ["one", "two", "three"]);
  });

  for (const end of ["is reloaded", "closes its chat"])
    it(`a tab that ${end} while it catches up gets the messages that it still lacks`, async () => {
      const { ada, bob, open, first } = await setUp();
      const second = await open();
      await first.run(() => {
        dispatchEvent(new Event("pagehide"));
        const { prototype } = WebSocket;
        const send = Reflect.get(prototype, "send");
        prototype.send = function (text) { // It catches up by history, which gets no answer now.
          send.call(this, JSON.stringify((JSON.parse(text as string) as object[]).filter(x => !("history" in x))));
        };
      });
      await bob.send(ada, "one");
      await becomes(() => second.run(async bot => (await bot.chat.store.read("cursors"))[0]?.[1]), 1);
      await second.close();
      await first.run(() => dispatchEvent(new Event("pageshow")));
      await bob.send(ada, "two");
      await becomes(() => first.run(async bot => (await bot.chat.store.read("cursors"))[0]?.[1]), 2);
      assert.deepEqual(await first.received(), []);
      if (end === "closes its chat")
        await first.run(bot => bot.chat.close());
      await first.page.reload();
      await bob.send(ada, "three");
      await until(async () => (await first.received()).includes("three"));
      assert.deepEqual(await first.received(), ["one", "two", "three"]);
    });

  it("a page does not get again what another tab handed over after the last page ended", async () => {
    const { ada, bob, open, first } = await setUp();
    const second = await open();
    await bob.send(ada, "one");
    await becomes(() => Promise.all([first.received(), second.received()]), [["one"], ["one"]]);
    await second.close();
    await bob.send(ada, "two");
    await becomes(() => first.run(async bot => (await bot.chat.store.read("cursors"))[0]?.[1]), 2);
    await becomes(() => first.received(), ["one", "two"]);
    const third = await open();
    await bob.send(ada, "three");
    await becomes(() => third.received(), ["three"]);
  });

  it("a hidden page is away, and acknowledges without timers", async () => {
    const { ada, bob, first } = await setUp("setTimeout = setInterval = () => 0");
    await first.setVisible(false);
    await becomes(() => first.run(async ({ chat }) =>
      (await chat.pages<Presence>("ask_presence", "presences", { names: [chat.user] }))[0]!.state), "away");
    for (let i = 0; i < 30; ++i) // More than the node pushes without an acknowledgement.
      await Promise.all(Array.from({ length: 10 }, () => bob.send(ada, "hello")));
    await becomes(async () => (await first.received()).length, 300);
  });

  it("a page that wakes replaces a dead connection, and one that is put away holds nothing", async () => {
    // The steady clock nearly stands, so silence alone ends no connection.
    const { proxy, first } = await setUp(`{
      const [now, wall, later] = [performance.now.bind(performance), Date.now(), setTimeout];
      performance.now = () => now() / 1000;
      Date.now = () => wall;
      setTimeout = (action, ms) => later(action, ms === 3000 ? 100 : ms);
    }`);
    for (const wake of ["dispatchEvent(new Event('online'))", "setVisible(true)", "Date.now = () => 0"]) {
      const { streams } = proxy;
      proxy.stall();
      await first.page.evaluate(wake);
      await until(() => proxy.streams > streams && first.run(bot => bot.chat.profile()));
    }
    await first.run(() => dispatchEvent(new Event("pagehide")));
    await becomes(() => first.run(async () => [sockets(), await navigator.locks.query()]),
      [0, { held: [], pending: [] }]);
    await first.run(() => dispatchEvent(new Event("pageshow")));
    await first.run(bot => bot.chat.profile());
  });

  it("a chat that is closed and opened again at once keeps its connection", async () => {
    const { proxy, first } = await setUp();
    assert.ok(await first.run(async ({ chat }) => {
      const [, again] = await Promise.all([chat.close(), Promise.resolve(parley.connect(chat.url, options))]);
      return again === chat && chat.state.name === "online";
    }));
    await first.run(bot => bot.chat.close());
    await becomes(() => [proxy.streams, proxy.openStreams], [1, 0]);
  });

  it("without Web Locks each tab is a temporary device, a duplicated one too", async () => {
    const { ada, bob, proxy, send, first } = await setUp("delete Navigator.prototype.locks");
    proxy.goDown();
    await send(first, "once");
    await first.page.reload();
    const [copy] = await Promise.all([first.page.waitForEvent("popup"), first.run(() => void open(location.href))]);
    await copy.waitForLoadState();
    proxy.down = false;
    await are("online", first, new Tab(copy));
    await becomes(async () => [await bob.textsWith(ada), await ada.devices()], [["once"], 2]);
    const device = await first.run(async bot => (await bot.chat.devices()).find(x => x.current)!);
    assert.ok(device.expires - device.last_used < 2 * 3600e6);
    assert.deepEqual(await databasesOf(first.page), []);
  });

  for (const fault of ["missing", "full"])
    it(`tabs go on in memory if IndexedDB is ${fault}`, async () => {
      const { ada, bob, open, send, first } = await setUp(fault === "missing" ? "delete window.indexedDB" : "");
      const second = await open();
      await send(first, "one");
      await becomes(() => bob.textsWith(ada), ["one"]);
      await second.run(() => {
        IDBObjectStore.prototype.put = () => { throw new DOMException("full", "QuotaExceededError"); };
      });
      await send(second, "two");
      for (const tab of [first, second])
        await becomes(() => tab.run(bot => bot.unfinished()), ["the store failed"]);
      await first.page.close();
      await send(second, "three");
      await becomes(() => bob.textsWith(ada), ["one", "two", "three"]);
      await bob.send(ada, "four");
      await becomes(() => second.received(), ["four"]);
    });
});
