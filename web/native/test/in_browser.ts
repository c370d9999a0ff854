// Tests layout and scrolling, which Jest lacks. test.sh runs it.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { it } from "node:test";

import axe from "axe-core";
import { buildSync } from "esbuild";
import type { Page } from "playwright-core";

import { startNode } from "../../client/src/testing.js";
import { openBrowser } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { becomes, timeout, until } from "../../test/wait.js";

const script = buildSync({
  absWorkingDir: resolve("native"), entryPoints: ["test/page.jsx"], bundle: true, write: false, jsx: "automatic",
  alias: { "react-native": "react-native-web" }, define: { global: "window" },
}).outputFiles[0]!.text;
const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Screens</title><link rel="icon" href="data:,">
  <body style="margin: 0"><main style="display: flex; height: 100vh"></main><script src="page.js"></script>`;
const site = createServer(({ url }, response) => response.end(url === "/" ? html : script));
await once(site.listen(0, "127.0.0.1").unref(), "listening");

const members = ["Ada", "Bob"];
const node = await startNode({ rooms: { Garden: members, Archive: members }, options: ["--user-rate", "0"] });
const [browser, ada, bob] = await Promise.all([openBrowser(), node.device("Ada"), node.device("Bob")]);

async function open(place: object = {}): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 375, height: 700 }, locale: "en-GB" });
  const faults: string[] = [];
  page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
  page.on("console", line => line.type() === "error" && faults.push(line.text()));
  defer(() => page.close().then(() => assert.deepEqual(faults, [])));
  const given = { url: node.url, token: await node.token("Ada", "phone"), ...place };
  await page.addInitScript(`window.given = ${JSON.stringify(given)}`);
  await page.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
  return page;
}

/** Checks the rules of accessibility, and saves a screenshot if PARLEY_PICTURES names a folder. */
async function inspect(page: Page, name: string): Promise<void> {
  await page.evaluate(axe.source);
  const violations = 'axe.run({ runOnly: ["wcag2a", "wcag2aa"] }).then(x => x.violations.map(y => y.id))';
  await becomes(() => page.evaluate(violations), []);
  if (process.env.PARLEY_PICTURES)
    await page.screenshot({ path: `${process.env.PARLEY_PICTURES}/${name}.png` });
}

const isInSight = (page: Page, text: string) => page.getByText(text, { exact: true })
  .evaluateAll(all => all.map(x => x.getBoundingClientRect()).some(x => x.top >= 0 && x.bottom < innerHeight - 60));

suite("the screens in a browser", () => Promise.all([browser.close(), node.close()]), () => {
  it("lead from the list to a room and its thread, and are readable in both schemes", async () => {
    const room = await node.roomId("Garden");
    const { seq } = await bob.sendMessage(room, { text: "Who waters the tomatoes while I am away next week?" });
    await ada.sendMessage(room, { text: "I can.", reply_to: seq });
    await bob.sendMessage(room, { text: "The key is under the pot.", thread: seq });
    const page = await open();
    await page.getByText("1 unread").waitFor();
    await inspect(page, "list");
    await page.getByRole("button", { name: /^Garden/ }).click();
    await page.getByText("The key is").click();
    await page.getByRole("button", { name: "👍" }).click();
    await page.getByText("I can.").click();
    await page.getByText("👍 1").waitFor();
    await inspect(page, "room");
    await page.emulateMedia({ colorScheme: "dark" });
    await page.getByText("1 reply").click();
    await page.getByText("Bob: Who waters").waitFor();
    await page.getByText("👍 1").click();
    await page.getByText("👍").waitFor({ state: "detached" });
    await page.getByLabel("Message").fill("Found it");
    await page.getByRole("button", { name: "Send" }).click();
    await becomes(async () => (await bob.listMessages(room, { thread: seq })).messages.length, 2);
    await inspect(page, "thread");
  });

  it("open at an old message, scroll to both ends, and mark as read only at the last one", async () => {
    const [room, seqs] = [await node.roomId("Archive"), [] as number[]];
    for (let i = 0; i < 160; ++i)
      seqs.push((await bob.sendMessage(room, { text: `Note ${i}` })).seq);
    const unread = async () => (await ada.listConversations()).conversations.find(x => x.conversation === room)!.unread;
    const page = await open({ room, at: seqs[70] });
    await until(() => isInSight(page, "Note 70"));
    await inspect(page, "old");
    await page.mouse.move(180, 300);
    const scrollTo = (text: string, by: number) =>
      until(() => page.mouse.wheel(0, by).then(() => isInSight(page, text)));
    await scrollTo("Note 0", -400);
    assert.equal(await unread(), 160);
    await scrollTo("Note 159", 400);
    await becomes(unread, 0);
    await page.reload();
    await until(() => isInSight(page, "Note 70"));
    await page.getByLabel("Message").fill("Own");
    await page.getByRole("button", { name: "Send" }).click();
    await until(() => isInSight(page, "Own"));
  });
});
