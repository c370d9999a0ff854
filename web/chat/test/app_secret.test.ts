// An element whose app supplies the secret for sealed conversations.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import type { Page } from "playwright-core";

import { sealChat, shows, withKeys } from "../../client/test/support/sealing.js";
import { openBrowser } from "../../test/browser.js";
import { serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtNode } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { english } from "./visitor.js";

const [node, browser] = await Promise.all([startJwtNode("--sealed"), openBrowser()]);
const manual = readFileSync("../docs/build/element.md", "utf8");
const [, example] = /## Encrypted conversations[^]*?```js\n([^]*?)```/.exec(manual)!;

const newSecret = () => randomBytes(32).toString("hex");

/** A new browser on the manual's page. Its title has the codes of the element's errors. */
async function open(user: string, peer: string, backend: { "/chat-secret": string }) {
  const context = await browser.newContext();
  const page = await context.newPage();
  const [faults, asked] = [[] as string[], [] as string[]];
  page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
  page.on("request", request => request.url().endsWith("/chat-secret") && asked.push(request.url()));
  defer(() => context.close().then(() => assert.deepEqual(faults, [])));
  await page.goto(await serve(Object.assign(backend, {
    "/token": jwtOf(user),
    "/": `<!doctype html><html lang="en"><parley-chat token-url="/token" conversation="@${peer}"></parley-chat><script>
      const element = document.querySelector("parley-chat");
      element.addEventListener("parley-error", event => document.title = event.detail.code);
      ${example}</script><script type="module" src="${node.url}/parley-chat-1.js"></script>`,
  })));
  return { page, asked };
}

const sees = (page: Page, selector: string, hasText: unknown) =>
  page.locator(selector, { hasText: hasText as string }).waitFor();

suite("an app's secret", () => Promise.all([browser.close(), node.remove()]), () => {
  test("sets up each browser without a dialog, and is asked for once in each", async () => {
    const [shop, backend] = [await withKeys(node), { "/chat-secret": newSecret() }];
    const first = await open("ada", shop.name, backend);
    await until(() => shop.sealing.identity("ada"));
    const toAda = shop.chat.with("ada");
    await shop.sealing.seal(toAda);
    await toAda.send("your parcel has left");
    await sees(first.page, ".message", "your parcel");
    const { page, asked } = await open("ada", shop.name, backend);
    await sees(page, ".message", "your parcel");
    await page.reload();
    await sees(page, ".message", "your parcel");
    await page.locator("textarea").fill("thank you");
    await page.keyboard.press("Enter");
    await shows(toAda.view(), ["your parcel has left", "thank you"]);
    assert.deepEqual([first.asked.length, asked.length], [1, 1]);
    await page.getByRole("button", { name: english.encrypted as string }).click();
    await page.getByText(english.whatIsProtected as string).click();
    await sees(page, ".limits", english.limit_app);
  });

  test("that is malformed or another one replaces nothing, and the page is told", async () => {
    const [shop, own] = await Promise.all([withKeys(node), withKeys(node)]);
    await (await sealChat(shop, own))[0].send("hello");
    const backend = { "/chat-secret": "<html>Bad Gateway. Please try again later.</html>" };
    const { page } = await open(own.name, shop.name, backend);
    await sees(page, ".encryption-notice", english.keysFailed);
    assert.deepEqual([await page.title(), await page.locator(".encryption-notice button").count()], ["malformed", 0]);
    backend["/chat-secret"] = newSecret();
    await becomes(() => page.title(), "wrong_recovery_key");
    await page.locator(".encryption-notice button").click();
    await page.locator("[name=key]").fill(own.recoveryKey);
    await page.keyboard.press("Enter");
    await sees(page, ".message", "hello");
  });
});
