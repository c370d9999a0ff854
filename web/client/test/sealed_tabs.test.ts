// Sealed conversations in several tabs of Chromium. PARLEY_EARLIER_LIBRARY may name the parley.js of an earlier
// release, which the tab without the module then uses.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";

import type { Page } from "playwright-core";

import { openBrowser } from "../../test/browser.js";
import { bundle, serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { newRecoveryKey } from "../src/sealed.js";
import { withKeys } from "./support/sealing.js";

const earlier = process.env.PARLEY_EARLIER_LIBRARY;
const library = bundle("client/src/index.ts");
const [node, browser, site] = await Promise.all([startJwtNode("--sealed"), openBrowser(), serve({
  "/": "<script type=module src=page.js></script>",
  "/page.js": bundle("client/test/support/sealed_page.ts"),
  "/parley.js": library,
  "/earlier.js": earlier ? readFileSync(earlier, "utf8") : library,
  "/parley-sealed.js": bundle("client/src/sealed.ts"),
})]);

const show = (page: Page, visible: boolean) => page.evaluate(x => tab.setVisible(x), visible);
const leads = (page: Page) => until(() => page.evaluate(() => tab.leads()));
const shows = (page: Page, lines: string[]) => becomes(() => page.evaluate(() => tab.lines()), lines);

async function setUp() {
  const [ada, bob, context] = await Promise.all([User.create(node), withKeys(node), browser.newContext()]);
  defer(() => context.close());
  const seen = { sent: "", errors: [] as Error[] };
  defer(() => assert.deepEqual(seen.errors, []));
  const open = async (kind = "sealing") => {
    const page = await context.newPage();
    page.setDefaultTimeout(timeout);
    page.on("pageerror", error => seen.errors.push(error));
    page.on("websocket", socket => socket.on("framesent", ({ payload }) => seen.sent += payload.toString()));
    const query = new URLSearchParams({ url: node.url, user: ada.name, jwt: ada.jwt, peer: bob.name, kind });
    await page.goto(`${site}/?${query}`);
    await page.waitForFunction(() => globalThis.tab?.chat.state.name === "online");
    return page;
  };
  const first = await open();
  await first.evaluate(async key => {
    await (await tab.sealing()).setUp(key);
    await (await tab.sealing()).seal(tab.peer);
    await tab.peer.send("one");
  }, newRecoveryKey());
  return { bob, toAda: bob.chat.with(ada.name), first, open, seen };
}

suite("sealed conversations in tabs", () => Promise.all([browser.close(), node.remove()]), () => {
  it("work in every tab, whichever leads, and only the leading one loads the ciphers", async () => {
    const { bob, toAda, first, open } = await setUp();
    const second = await open();
    await second.evaluate(() => tab.peer.send("two"));
    await toAda.send("three");
    await shows(second, ["one", "two", "three"]);
    assert.deepEqual(await second.evaluate(async () => [tab.loads, await tab.chat.store.copy.read("keys")]), [0, []]);
    await show(first, false);
    await leads(second);
    await first.evaluate(() => tab.peer.sendFile(new File(["words"], "four")));
    await shows(second, ["one", "two", "three", "four"]);
    assert.equal(await second.evaluate(() => tab.lastFile()), "words");
    await second.close();
    await first.reload();
    await toAda.send("five");
    await shows(first, ["one", "two", "three", "four", "five"]);
    assert.deepEqual(bob.received, ["one", "two", undefined]);
  });

  it("give a leading tab without the module neither a message nor the recovery key", async () => {
    const { bob, toAda, first, open, seen } = await setUp();
    const other = await open("earlier");
    await show(first, false);
    await leads(other);
    await first.evaluate(() => void tab.peer.send("needle"));
    await assert.rejects(first.evaluate(async () => (await tab.sealing()).setUp("NEEDLE")), /cannot seal/);
    await toAda.send("two");
    await shows(first, ["(no_module)", "(no_module)"]);
    await other.reload(); // It reads the outbox at its start.
    await leads(other);
    await other.evaluate(() => tab.chat.with(tab.chat.user).send("a note"));
    await show(first, true);
    await becomes(() => bob.received, ["one", "needle"]);
    await shows(first, ["one", "two", "needle"]);
    assert.doesNotMatch(seen.sent, /needle/i);
    assert.match(seen.sent, /a note/);
  });

  for (const kind of ["sealing", "earlier"])
    it(`leave no keys after a logout in a tab ${kind === "sealing" ? "with" : "without"} the module`, async () => {
      const { first, open } = await setUp();
      assert.ok(await first.evaluate(async () => (await tab.chat.store.read("keys")).length));
      await (await open(kind)).evaluate(() => tab.chat.logout());
      await becomes(() => first.evaluate(() => tab.chat.store.read("keys")), []);
    });
});
