// The element <parley-chat> on pages of another origin than the node.

import assert from "node:assert/strict";
import { test } from "node:test";

import axe from "axe-core";
import type { Page } from "playwright-core";

import type { Chat } from "../../client/src/index.js";
import { openBrowser } from "../../test/browser.js";
import { serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtNode, User } from "../../test/users.js";
import { becomes, timeout } from "../../test/wait.js";
import { paintPicture } from "./media.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);
const script = `<script type="module" src="${node.url}/parley-chat-1.js"></script>`;

/** The page's styles would ruin a chat that was not shielded from them. */
const head = (language = "en") => `<!doctype html><html lang="${language}"><title>Shop</title>
  <link rel="icon" href="data:,"><style>html { font-size: 62.5%; } body { font: italic 30px serif; color: red }
  button { display: none } .offer { color: rgb(0, 100, 0) }</style><main><h1>Shop</h1>`;

async function open(html: string, files: Record<string, string> = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1400, height: 800 } });
  const page = await context.newPage();
  const errors: Error[] = [];
  page.on("pageerror", error => errors.push(error)).setDefaultTimeout(timeout);
  defer(() => context.close().then(() => assert.deepEqual(errors.map(({ message }) => message), [])));
  await page.goto(await serve({ ...files, "/": html }));
  return page;
}

async function users(...names: string[]): Promise<Record<string, string>> {
  await Promise.all(names.map(name => User.create(node, name)));
  return Object.fromEntries(names.map(name => [`/token/${name}`, jwtOf(name)]));
}

suite("the element", () => Promise.all([browser.close(), node.remove()]), () => {
  test("a login that answers without a token is asked again", async () => {
    await users("eli");
    const page = await open(`${head()}${script}<parley-chat conversation="@eli"></parley-chat><script type="module">
      import { connect } from "${node.url}/parley-1.js";
      const answers = [{ error: "Bad Gateway" }, { name: "eli" }, { jwt: "${jwtOf("eli")}" }];
      const chat = connect("${node.url}", { user: "eli", login: () => answers.shift() });
      document.querySelector("parley-chat").chat = chat;</script>`);
    await page.locator("textarea").fill("back again");
    await page.locator("textarea").press("Enter");
    await page.locator(".own:not(.waiting)", { hasText: "back again" }).waitFor();
  });

  test("it shows the restored state, also if its device is from after the backup", async () => {
    const [tokens, ivo] = [await users("uma"), await User.create(node, "ivo")];
    await ivo.send({ name: "uma" }, "kept");
    await node.backUp();
    const page = await open(`${head()}${script}<parley-chat token-url="/token/uma" conversation="@ivo"></parley-chat>`,
      tokens);
    await ivo.send({ name: "uma" }, "lost");
    await page.locator(".message", { hasText: "lost" }).waitFor();
    await node.restore();
    await ivo.send({ name: "uma" }, "new");
    await page.locator(".message", { hasText: "new" }).waitFor();
    await becomes(async () => (await page.locator(".message").allInnerTexts()).map(x => /kept|lost|new/.exec(x)?.[0]),
      ["kept", "new"]);
  });

  test("two elements of two users chat on one page, and leave the page alone", async () => {
    const page = await open(`${head()}${script}<input aria-label="Coupon" autofocus><div style="display: flex">
      <parley-chat id="a" token-url="/token/ada" conversation="@sam" style="width: 400px;
        --parley-own-bubble: rgb(220, 255, 220)"></parley-chat>
      <parley-chat id="s" user="sam" token-url="/token/sam" theme="dark" style="width: 900px"></parley-chat></div>`,
    await users("ada", "sam"));
    const [ada, sam] = [page.locator("#a"), page.locator("#s")];
    const style = (selector: string, name: string) =>
      page.locator(selector).first().evaluate((x, name) => getComputedStyle(x).getPropertyValue(name), name);
    await ada.locator("textarea").waitFor();
    await page.locator("[aria-label=Coupon]:focus").waitFor();
    await ada.locator("textarea").fill("**help**, please");
    await page.keyboard.press("Enter");
    await sam.locator(".row", { hasText: "help, please" }).click();
    await sam.locator("textarea:focus").fill("at once");
    await page.keyboard.press("Enter");
    await ada.locator(".message", { hasText: "at once" }).waitFor();
    await sam.locator(".state-read").waitFor();
    assert.deepEqual([await ada.locator(".sidebar").count(), await sam.locator(".sidebar").isVisible()], [0, true]);
    assert.deepEqual(await Promise.all([style("#a .own .bubble", "background-color"), style("#a .text", "font-size"),
      style("#a .text", "font-style"), style("#s .surface", "background-color")]),
    ["rgb(220, 255, 220)", "15px", "normal", "rgb(22, 24, 29)"]);

    await sam.locator(".message time").first().click({ button: "right" });
    assert.deepEqual([await ada.locator(".menu").count(), await sam.locator(".menu").count()], [0, 1]);
    await sam.getByRole("menuitem", { name: "Reply", exact: true }).click();
    await sam.locator("textarea:focus").fill("with what?");
    await page.keyboard.press("Enter");
    await ada.locator(".quote").click();
    await ada.locator(".message:focus", { hasText: "help" }).waitFor();

    const { buffer } = await paintPicture(page);
    await ada.locator("textarea").evaluate((box, bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], "a.png", { type: "image/png" }));
      const drop = new Event("drop", { bubbles: true, composed: true });
      box.dispatchEvent(Object.assign(drop, { dataTransfer }));
    }, [...buffer]);
    await ada.getByRole("button", { name: "Send", exact: true }).click();
    await sam.locator(".picture:has(img)").click();
    await becomes(() => sam.locator(".viewer img").evaluate((img: HTMLImageElement) => img.naturalWidth), 900);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+/");

    await page.evaluate(axe.source);
    const found = await page.evaluate(async () =>
      (await (window as unknown as { axe: typeof axe }).axe.run("parley-chat", { resultTypes: ["violations"] }))
        .violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id} ${html}`)));
    assert.deepEqual(found, []);
    assert.deepEqual(await page.evaluate(async () =>
      [document.title, location.hash, (await navigator.serviceWorker.getRegistrations()).length]), ["Shop", "", 0]);
    assert.equal(await page.locator("dialog").count(), 0);
  });

  test("the page draws its own kinds, and an element out of sight reads nothing", async () => {
    const tokens = await users("kim");
    const shop = await User.create(node, "store");
    const page = await open(`${head("zh-CN")}<div style="height: 2000px"></div>
      <parley-chat token-url="/token/kim" conversation="@store"><a slot="actions" href="#faq">FAQ</a></parley-chat>
      <script>document.querySelector("parley-chat").kinds = {
        offer(message, box) {
          box.className = "offer";
          box.append(message.data.price + " €");
          return () => document.title = "gone";
        },
      }</script>${script}`, tokens);
    await page.getByPlaceholder("消息").waitFor();
    const send = (content: object) => shop.http<{ seq: number }>("POST", "conversations/@kim/messages", content);
    const { seq } = await send({ kind: "offer", data: { price: 80 } });
    await send({ kind: "toString" });
    await page.locator(".message .text", { hasText: "无法" }).waitFor();
    assert.equal(await page.locator(".offer").evaluate(x => getComputedStyle(x).color), "rgb(0, 100, 0)");
    await page.locator(".unread-line").waitFor();
    const chat = await page.locator("parley-chat").evaluateHandle((x: HTMLElement & { chat: Chat }) => x.chat);
    const unread = () => chat.evaluate(own => own.with("store").unread);
    assert.equal(await unread(), 2);
    await page.getByText("80 €").scrollIntoViewIfNeeded();
    await becomes(unread, 0);
    await page.getByText("FAQ").click();
    assert.match(page.url(), /#faq$/);

    await shop.http("DELETE", `conversations/@kim/messages/${seq}`);
    await becomes(() => page.title(), "gone");
    assert.equal(await page.locator(".offer").count(), 0);
    await page.locator("parley-chat").evaluate(element => element.remove());
    await becomes(() => chat.evaluate(({ state }) => state.code), "closed");
  });

  test("a login that fails names its cause, and can be tried again", async () => {
    const files = { "/token/late": "<html>" };
    const page = await open(`${head()}${script}<parley-chat token-url="/token/late"></parley-chat>`, files);
    await page.getByText("token-url /token/late answered neither").waitFor();
    await page.locator("parley-chat").evaluate((element, jwt) => {
      const fetch = window.fetch.bind(window);
      window.fetch = (url, init) =>
        url === "/token/late" ? Promise.resolve(new Response(`{"jwt":"${jwt}"}`)) : fetch(url, init);
      element.addEventListener("parley-ready", () => document.title = "ready");
    }, jwtOf("late"));
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByText("No chats yet").waitFor();
    assert.equal(await page.title(), "ready");
  });

  test("a node has no other assets than its own", async () => {
    const ask = (path: string, method = "GET") => fetch(node.url + path, { method }).then(({ status }) => status);
    assert.deepEqual(await Promise.all([ask("/assets/none.js"), ask("/assets/"), ask("/parley-chat-1.js", "POST")]),
      [404, 404, 405]);
  });
});
