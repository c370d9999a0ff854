// A node, a browser, and the page with the packed screens. test.sh installs that package.

import assert from "node:assert/strict";
import { resolve } from "node:path";

import { buildSync } from "esbuild";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";

import { connect, type Chat } from "../../client/src/node.js";
import { startNode } from "../../client/src/testing.js";
import { openBrowser } from "../../test/browser.js";
import { serve } from "../../test/site.js";
import { defer } from "../../test/suite.js";
import { timeout, until } from "../../test/wait.js";

const script = buildSync({
  absWorkingDir: resolve("native"), entryPoints: ["test/page.jsx"], bundle: true, write: false, jsx: "automatic",
  alias: { "react-native": "react-native-web" },
  define: { global: "window", "process.env.NODE_ENV": JSON.stringify(process.env.NODE_ENV ?? "development") },
}).outputFiles[0]!.text;

export const [site, node, browser] = await Promise.all([
  serve({
    "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>Screens</title><link rel="icon" href="data:,">
      <body style="margin: 0"><main style="display: flex; height: 100vh"></main><script src="page.js"></script>`,
    "/page.js": script,
  }),
  startNode({ options: ["--user-rate", "0", "--search"] }),
  openBrowser(),
]);

export const stop = () => Promise.all([browser.close(), node.close()]);

export type Person = Chat & { appId: string };
let people = 0;

/** A new user with a connection in this process. */
export async function person(display_name: string): Promise<Person> {
  const appId = `user${++people}`;
  await node.backend.putUser(`id:${appId}`, { display_name });
  const token = await node.token(appId, "laptop");
  const chat = connect(node.url, { user: token.name, login: () => token });
  defer(() => chat.close());
  await until(() => chat.state.name === "online");
  return Object.assign(chat, { appId });
}

/** Opens the screens as this user. `given` is for page.jsx. The test fails if the page logs an error. */
export async function open(user: Person, given: object = {}, options?: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 375, height: 760 }, locale: "en-GB", reducedMotion: "reduce", ...options,
  });
  const faults: string[] = [];
  page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
  page.on("console", line => line.type() === "error" && !/WebSocket connection|net::ERR_/.test(line.text())
    && faults.push(line.text()));
  defer(() => page.close().then(() => assert.deepEqual(faults, [])));
  const token = await node.token(user.appId, "phone");
  await page.addInitScript(`window.given = ${JSON.stringify({ url: node.url, token, ...given })}`);
  await page.goto(site);
  return page;
}

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });

/** The text in the topmost timeline. The list below it has previews of the same messages. */
export const inTimeline = (page: Page, text: string | RegExp): Locator =>
  page.getByRole("log").getByText(text, { exact: true });

export const fileOf = (name: string, type: string, content: BlobPart = "la la") =>
  Object.assign(new Blob([content], { type }), { name });
