// The bubble for visitors (docs/build/element.md, "Visitors"). The test plays the app's backend.

import assert from "node:assert/strict";
import { test } from "node:test";

import type { Page, Route } from "playwright-core";

import { addBackend } from "../../test/backend.js";
import { openBrowser } from "../../test/browser.js";
import { serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { violations } from "./embedding.js";

const [node, browser] = await Promise.all([startJwtNode("--search"), openBrowser()]);
const [sam, backend] = await Promise.all([User.create(node, "sam"), addBackend(node, "desk", "users", "rooms", "act")]);
const site = await serve({
  "/": `<!doctype html><html lang="en"><title>Shop</title><link rel="icon" href="data:,"><main><h1>Shop</h1>
    <script>window.failures = [], addEventListener("parley-error", x => failures.push(x.detail.message))</script>
    <script type="module" src="${node.url}/parley-chat-1.js"></script>
    <parley-bubble id="element" visitor-url="/ticket" token-url="/token" open></parley-bubble>`,
});
let guests = 0;

/** A new browser profile, and the routes of its app. */
async function arrive() {
  const context = await browser.newContext({ reducedMotion: "reduce" });
  const id = `guest-${++guests}`;
  const errors: string[] = [];
  context.on("weberror", error => errors.push(error.error().message)).setDefaultTimeout(timeout);
  defer(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  // The test decides when a request has taken too long.
  await context.addInitScript("AbortSignal.timeout = () => (window.patience = new AbortController()).signal");
  const app = {
    room: undefined as string | undefined,
    posts: [] as unknown[],
    tokens: 0,
    key: id,
    /** Answers a POST in place of `create`. */
    onPost: undefined as ((route: Route) => unknown) | undefined,
    async create(route: Route, members = [`id:${id}`, "sam"]) {
      await backend("PUT", `users/id:${id}`, { display_name: "Guest", confined: true });
      app.room = (await backend<{ room: string }>("PUT", `rooms/key:${app.key}`, { title: "Support", members })).room;
      await route.fulfill({ json: { conversation: app.room } });
    },
  };
  await context.route("**/ticket", route => {
    if (route.request().method() === "GET")
      return route.fulfill({ json: { conversation: app.room } });
    app.posts.push(route.request().postDataJSON());
    return app.onPost ? app.onPost(route) : app.create(route);
  });
  await context.route("**/token*", async route => {
    ++app.tokens;
    const device = new URL(route.request().url()).searchParams.get("device");
    const json = await backend("POST", `users/id:${id}/tokens`, { device });
    await route.fulfill({ json });
  });
  const openTab = async () => {
    const page = await context.newPage();
    await page.goto(site);
    return page;
  };
  const stored = async () => (await sam.history(app.room!)).flatMap(({ text }) => text ?? []);
  return { app, openTab, stored, page: await openTab() };
}

const box = (page: Page) => page.getByRole("textbox", { name: "Message" });
const shows = (page: Page, hasText: string) => page.locator("[data-seq]:not(.waiting)", { hasText }).waitFor();
const labels = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll(all => all.map(x => x.ariaLabel ?? x.textContent));

async function write(page: Page, text: string): Promise<void> {
  await box(page).fill(text);
  await box(page).press("Enter");
}

suite("a visitor", () => Promise.all([browser.close(), node.remove()]), () => {
  test("is greeted, gets an account with the first message, and has only a visitor's controls", async () => {
    const { app, page, stored } = await arrive();
    await page.getByText("Hello! How can we help?").waitFor();
    await box(page).press("Enter");
    await box(page).fill("Where is my parcel?");
    assert.deepEqual(await violations(page), []);
    await page.reload();
    assert.equal(await box(page).inputValue(), "Where is my parcel?");
    assert.deepEqual([app.posts, app.tokens], [[], 0]);

    await box(page).click();
    await page.getByRole("button", { name: "Send" }).click();
    await shows(page, "Where is my parcel?");
    assert.equal(await page.locator("textarea:focus").inputValue(), "");
    assert.deepEqual([app.posts, await stored()], [[{ text: "Where is my parcel?" }], ["Where is my parcel?"]]);

    await sam.http("POST", `conversations/${app.room}/messages`, { text: "On its way" });
    await page.locator("[data-seq]", { hasText: "On its way" }).press("Enter");
    await becomes(async () => (await labels(page, "[role=menuitem]")).filter(label => /\w/.test(label)),
      ["Reply", "React…", "Copy text"]);
    assert.deepEqual(await labels(page, "header button, button.author:enabled, .composer .button-plus"), []);
  });

  test("returns to the conversation, whose badge forgets a recalled message, until the app closes it", async () => {
    const { app, page } = await arrive();
    await write(page, "first");
    await shows(page, "first");
    await page.reload();
    await shows(page, "first");
    await page.evaluate("element.open = false");
    await page.getByRole("button", { name: "Open chat", exact: true }).waitFor();
    const path = `conversations/${app.room}/messages`;
    const { seq } = await sam.http<{ seq: number }>("POST", path, { text: "wrong customer" });
    await page.getByRole("button", { name: "Open chat, 1 unread" }).waitFor();
    await sam.http("DELETE", `${path}/${seq}`);
    await page.getByRole("button", { name: "Open chat", exact: true }).waitFor();

    app.room = undefined;
    await page.reload();
    await page.getByText("How can we help?").waitFor();
    assert.deepEqual([await box(page).inputValue(), app.posts.length], ["", 1]);
  });

  test("does not see who created the room, and can open a new ticket once it is deleted", async () => {
    const { app, page, stored } = await arrive();
    await write(page, "first");
    await shows(page, "first");
    assert.equal(await page.getByText("created").count(), 0);
    await backend("DELETE", `conversations/${app.room}`);
    await page.getByText("How can we help?").waitFor();
    assert.equal(await box(page).inputValue(), "");
    app.key += "-next";
    await write(page, "second");
    await shows(page, "second");
    assert.deepEqual(await stored(), ["second"]);
  });

  test("keeps the text when the app fails or the node refuses it, and sends it on request", async () => {
    const { app, page, stored } = await arrive();
    const failures = () => page.evaluate<string[]>("failures");
    await box(page).fill("precious");
    for (const [at, answer] of [
      (route: Route) => route.abort(), (route: Route) => route.fulfill({ status: 503 }),
      () => page.evaluate("patience.abort()"),
      (route: Route) => route.fulfill({ json: { conversation: "key:ticket" } }),
      (route: Route) => app.create(route, ["sam"]), (route: Route) => route.fulfill({ status: 403 }),
    ].entries()) {
      app.onPost = answer;
      await box(page).press("Enter");
      await becomes(async () => (await failures()).length, at + 1);
      await page.getByRole("alert").getByText("Not sent.").waitFor();
      assert.equal(await box(page).inputValue(), "precious");
    }
    assert.equal((await failures()).at(-1), "visitor-url /ticket answered 403");
    app.room = app.onPost = undefined;
    await page.reload();
    assert.deepEqual([await box(page).inputValue(), app.posts.length], ["precious", 6]);
    await backend("POST", `rooms/key:guest-${guests}/members`, { members: [`id:guest-${guests}`] });
    await box(page).press("Enter");
    await shows(page, "precious");
    assert.deepEqual([await stored(), await page.locator(".message").count()], [["precious"], 1]);
  });

  test("sends once, although the app is slow, Enter is repeated, and two tabs resume", async () => {
    const { app, page, openTab, stored } = await arrive();
    const held: Route[] = [];
    app.onPost = route => held.push(route);
    await write(page, "once");
    await box(page).press("Enter");
    await page.getByText("Sending…").waitFor();
    await becomes(() => held.length, 1);
    await page.reload();
    const other = await openTab();
    await until(() => held.length >= 3);
    assert.equal(await box(other).inputValue(), "once");
    await app.create(held[1]!);
    await app.create(held[2]!);
    await Promise.all([shows(page, "once"), shows(other, "once")]);
    await write(page, "twice");
    await becomes(stored, ["once", "twice"]);
    assert.equal(app.posts.length, 3);
  });

  test("sends once if the page goes before the node's answer", async () => {
    const { page, stored, app } = await arrive();
    let losesAnswers = true;
    await page.routeWebSocket(/stream/, socket => {
      const server = socket.connectToServer();
      let hasSent = false;
      socket.onMessage(frame => {
        hasSent ||= frame.includes("unanswered");
        server.send(frame);
      });
      server.onMessage(frame => (hasSent && losesAnswers) || socket.send(frame));
    });
    await page.reload();
    await write(page, "unanswered");
    await until(() => app.room);
    await becomes(stored, ["unanswered"]);
    losesAnswers = false;
    await page.reload();
    await shows(page, "unanswered");
    await write(page, "next");
    await becomes(stored, ["unanswered", "next"]);
  });
});
