// Stores that the code of release 0.3.0 has written, and tabs that still run it.

import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";

import type { Page } from "playwright-core";

import { openBrowser } from "../../test/browser.js";
import { Proxy } from "../../test/proxy.js";
import {
  lacksRelease as skip, lastReleasedBundle, loadLastRelease, loadReleasedStores, loadSealingRelease,
} from "../../test/release.js";
import { bundle, serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { connect } from "../src/node.js";
import * as sealed from "../src/sealed.js";
import * as stores from "../src/store_node.js";
import { Items } from "./support/async_storage.js";
import { openDatabaseAsync } from "./support/expo_sqlite.js";
import { shows, withKeys } from "./support/sealing.js";

const [node, browser] = await Promise.all([startJwtNode("--sealed"), openBrowser()]);
const folder = mkdtempSync(join(tmpdir(), "parley-released-"));
const released = skip ? undefined : await Promise.all([loadLastRelease(), loadSealingRelease(), loadReleasedStores()]);

type Open = (module: typeof stores) => Promise<stores.JournalStore>;

const storage = new Items();
const kinds: Record<string, [write: Open, read?: Open]> = {
  "a file": [x => x.fileStore(join(folder, "store"), { cache: true })],
  "AsyncStorage": [x => x.asyncStorageStore(storage, "stays")],
  "AsyncStorage under SQLite": [x => x.asyncStorageStore(storage, "moves"),
    async x => x.sqliteStore(await openDatabaseAsync(":memory:"), { takeOver: { storage, name: "moves" } })],
};

const setUp = () => Promise.all([User.create(node), withKeys(node), new Proxy(node.port).start()]);

suite("release 0.3.0", () => Promise.all([browser.close(), node.remove(), rm(folder, { recursive: true })]), () => {
  for (const [kind, [write, read = write]] of Object.entries(kinds))
    it(`leaves its token, outbox and keys in ${kind}`, { skip }, async () => {
      const [[library, module, oldStores], [{ name: user, jwt }, bob, proxy]] = [released!, await setUp()];
      const written = await write(oldStores);
      const old = library.connect(proxy.url, { user, login: () => ({ jwt }), store: written, sealing: () => module });
      await new module.Sealing(old).setUp(module.newRecoveryKey());
      await new module.Sealing(old).seal(old.with(bob.name));
      await old.with(bob.name).send("before");
      proxy.goDown();
      [bob.name, user].forEach(name => void old.with(name).send("unsent"));
      await old.close().then(() => written.close());

      const store = await read(stores);
      const chat = connect(node.url, { user, store, sealing: () => sealed });
      defer(() => chat.close().then(() => store.close()));
      await shows(chat.with(bob.name).view(), ["before", "unsent"]);
      await becomes(() => [bob.received, chat.with(user).last?.text], [["before", "unsent"], "unsent"]);
    });

  it("leaves them in IndexedDB, sends no file of a newer tab, and deletes that at a logout", { skip }, async () => {
    const [[ada, bob, proxy], context] = await Promise.all([setUp(), browser.newContext()]);
    defer(() => context.close());
    const site = await serve({
      "/": "<script type=module src=page.js></script>", "/page.js": bundle("client/test/support/sealed_page.ts"),
      "/parley.js": bundle("client/src/index.ts"), "/parley-sealed.js": bundle("client/src/sealed.ts"),
    });
    const load = async (page: Page, jwt: string) => {
      const query = new URLSearchParams({ url: proxy.url, user: ada.name, jwt, peer: bob.name, kind: "sealing" });
      await page.goto(`${site}/?${query}`, { timeout });
      await until(() => page.evaluate(() => tab.chat.state.name === "online"));
    };
    const [old, page] = [await context.newPage(), await context.newPage()];
    for (const [name, entry] of [["parley", "index.ts"], ["parley-sealed", "sealed.ts"]] as const) {
      const body = lastReleasedBundle(entry);
      await old.route(`${site}/${name}.js`, route => route.fulfill({ body, contentType: "text/javascript" }));
    }
    await load(old, ada.jwt);
    await old.evaluate(async key => {
      await (await tab.sealing()).setUp(key);
      await (await tab.sealing()).seal(tab.peer);
    }, sealed.newRecoveryKey());
    proxy.goDown();
    await old.evaluate(() => void tab.peer.send("unsent"));
    await until(() => old.evaluate(async () => (await tab.chat.store.read("sealed_outbox"))[0]));
    await old.goto("about:blank");
    proxy.down = false;
    await load(page, "no login");
    const view = bob.chat.with(ada.name).view();
    await shows(view, ["unsent"]);

    await page.evaluate(() => tab.setVisible(false));
    await load(old, "no login");
    await until(() => old.evaluate(() => tab.leads()));
    const { seq } = await bob.chat.with(ada.name).send("read this");
    await page.evaluate(seq => tab.peer.read(seq), seq);
    await page.evaluate(() => (void tab.peer.sendFile(new File(["words"], "file")), tab.chat.saved()));
    await old.evaluate(() => tab.peer.send("old"));
    await shows(view, ["unsent", "read this", "old"]);
    await page.evaluate(() => tab.setVisible(true));
    await shows(view, ["unsent", "read this", "old", "file"]);
    await becomes(() => page.evaluate(() => tab.chat.outbox.entries.size), 0); // Bob may get it before the answer.

    proxy.goDown();
    await page.evaluate(() => (tab.peer.sendFile(new File(["words"], "never")).catch(String), tab.chat.saved()));
    const left = () => page.evaluate(() => Promise.all((["uploads", "parts", "details"] as const)
      .map(async table => (await tab.chat.store.read(table)).length)));
    await becomes(left, [1, 1, 1]);
    await old.evaluate(() => tab.chat.logout());
    await becomes(left, [0, 0, 0]);
  });
});
