// The shop, from the sign-in to the shipped order. With SCREENSHOTS=FOLDER it leaves pictures of its pages there.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { PassThrough } from "node:stream";
import { it } from "node:test";

import type { HistoryPage, ListPage } from "parley-chat";
import type { Page } from "playwright-core";

import { openBrowser } from "../../../test/browser.js";
import { defer, suite } from "../../../test/suite.js";
import { becomes, timeout, until } from "../../../test/wait.js";
import { parleyctl } from "../../webhooks/test/support.js";
import { openShop } from "../shop.js";

/** The test plays the model. */
const calls: { given: unknown[]; words: PassThrough }[] = [];
const [browser, shop] = await Promise.all([openBrowser(), openShop((...given) => {
  const words = new PassThrough({ objectMode: true });
  calls.push({ given, words });
  return words;
})]);

const button = (page: Page, name: string) => page.getByRole("button", { name });
const lines = (page: Page) => page.locator(".message .text").allTextContents();
const orders = (page: Page) => page.locator("nav:not(.sidebar) button").allTextContents();
const post = (page: Page, path: string) => page.request.post(shop.url + path);
const picture = async (page: Page, name: string) =>
  process.env.SCREENSHOTS && await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png` });

async function authorization(page: Page): Promise<Record<string, string>> {
  const { name, token } = await (await post(page, "/chat-token")).json() as Record<string, string>;
  return { Authorization: `Bearer ${name}~${token}` };
}

async function signIn(login: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 860, height: 560 } });
  const page = await context.newPage();
  const errors: Error[] = [];
  page.on("pageerror", error => errors.push(error)).setDefaultTimeout(timeout);
  defer(() => context.close().then(() => assert.deepEqual(errors, [])));
  await page.goto(shop.url);
  await page.locator("[name=login]").fill(login);
  await page.locator("[name=password]").fill("any");
  await button(page, "Sign-in").click();
  await button(page, "Continue").click();
  await page.getByText("online").waitFor();
  return page;
}

async function write(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox", { name: "Message" }).fill(text);
  await page.keyboard.press("Enter");
}

/** The texts that the node has stored in the user's newest room. */
async function stored(page: Page): Promise<string[]> {
  const headers = await authorization(page);
  const get = async <T>(path: string) => await (await fetch(`${shop.node.url}/v1/${path}`, { headers })).json() as T;
  const [room] = (await get<ListPage>("conversations")).conversations;
  return (await get<HistoryPage>(`conversations/${room!.conversation}/messages`)).messages.flatMap(x => x.text ?? []);
}

/** Waits until the model is asked this. */
async function asked(question: string): Promise<PassThrough> {
  await until(() => calls[0]);
  const { given, words } = calls.shift()!;
  assert.deepEqual(given, [question, "Ada", { order: 17, status: "paid" }]);
  return words;
}

suite("the shop", () => Promise.all([browser.close(), shop.stop()]), () => {
  it("takes an order from the sign-in past the assistant to support", async () => {
    const ada = await signIn("ada");
    await button(ada, "Red helmet, delivered").click();
    await becomes(() => lines(ada), ["Does it come in red?", "It does."]);
    await ada.locator(".author", { hasText: "Sam" }).waitFor();

    await button(ada, "Buy a blue bike").click();
    await becomes(() => orders(ada), ["Blue bike, paid", "Red helmet, delivered"]);
    await ada.getByRole("heading", { name: "Blue bike" }).waitFor();
    await write(ada, "When?");
    const first = await asked("When?");
    first.write("On");
    await becomes(() => lines(ada), ["When?", "On"]);
    first.end(" Monday.");
    await becomes(() => stored(ada), ["When?", "On Monday."]);
    await write(ada, "Why so late?");
    const second = await asked("Why so late?");
    second.write("The history of the bicycle");
    await ada.locator(".growing", { hasText: "The history" }).waitFor();
    await picture(ada, "growing");
    await button(ada, "Stop").click();
    await ada.locator(".meta", { hasText: "interrupted" }).waitFor();
    second.write(" begins");

    // The events come again, as after a crash of the worker.
    await parleyctl(shop.node, "webhook", "replay", `${shop.feed}`, "--since", "1h");
    (await asked("When?")).end("On Friday.");
    (await asked("Why so late?")).end("Because.");
    await write(ada, "Thanks.");
    (await asked("Thanks.")).end("You are welcome.");
    const before = ["When?", "On Monday.", "Why so late?", "The history of the bicycle", "Thanks.", "You are welcome."];
    await becomes(async () => [(await stored(ada)).length, await lines(ada)], [before.length, before]);

    const sam = await signIn("sam");
    await becomes(() => orders(sam), ["Red helmet, delivered"]);
    await button(ada, "Talk to a person").click();
    await button(sam, "Blue bike").click();
    await becomes(() => lines(sam), before);
    await button(ada, "Talk to a person").waitFor({ state: "hidden" });
    await write(sam, "It leaves today.");
    await ada.locator(".message", { hasText: "It leaves today." }).waitFor();
    await picture(sam, "support");
    await button(sam, "Ship").click();
    await ada.getByText("Parcel P-17 is on its way.").waitFor();
    await becomes(async () => (await orders(ada))[0], "Blue bike, shipped");
    await picture(ada, "shipped");
    assert.deepEqual(calls, []);
  });

  it("lets a customer reach neither another one nor her order", async () => {
    const bob = await signIn("bob");
    const ada = await (await post(await signIn("ada"), "/chat-token")).json() as { name: string };
    const headers = await authorization(bob);
    const ask = (path: string, data: object) => bob.request.post(`${shop.node.url}/v1/${path}`, { headers, data });
    const refusals = [
      await ask(`conversations/@${ada.name}/messages`, { text: "hi" }),
      await ask("rooms", { title: "mine" }),
      await post(bob, "/help?order=16"),
      await post(bob, "/ship?order=16"),
    ];
    assert.deepEqual([refusals.map(x => x.status()), await orders(bob)], [[403, 403, 403, 403], []]);
    assert.equal((await fetch(`${shop.node.url}/v1/conversations`, { headers })).status, 200);
  });

  it("is what the guide quotes", () => {
    const plain = (text: string) => text.replace(/^ +/gm, "");
    const guide = readFileSync("../docs/build/apps.md", "utf8");
    const quotes = [...guide.matchAll(/```(?:ts\n\/\/|toml\n#) (\S+)\n([^]*?)```/g)];
    assert.ok(quotes.length > 0);
    for (const [, file, code] of quotes)
      assert.ok(plain(readFileSync(`examples/shop/${file}`, "utf8")).includes(plain(code!)), code);
  });
});
