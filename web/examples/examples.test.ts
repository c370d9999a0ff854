// Runs the examples for browsers; only the node's address is replaced. Bots run in client/test/package.test.ts.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { it } from "node:test";

import type { BrowserContextOptions, Page } from "playwright-core";

import { startNode, type DevNode } from "../client/src/testing.js";
import { openBrowser } from "../test/browser.js";
import { bundle, serve } from "../test/site.js";
import { defer, suite } from "../test/suite.js";
import { fixtureKeyFile, startJwtFixture, User } from "../test/users.js";
import { becomes, timeout, until } from "../test/wait.js";

const password = "correct horse";
const [node, browser] = await Promise.all([startNode(), openBrowser()]);
const [ada, bob] = [await User.create(node, "ada", password), await User.create(node, "bob", password)];

const read = (path: string) => readFileSync(`examples/${path}`, "utf8");
const lastRows = async (page: Page) => (await page.getByRole("listitem").allTextContents()).slice(-2);

async function newPage(options?: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options);
  const errors: Error[] = [];
  page.setDefaultTimeout(timeout);
  page.on("pageerror", error => errors.push(error)).on("dialog", dialog => void dialog.accept(password));
  defer(() => page.close().then(() => assert.deepEqual(errors, [])));
  return page;
}

async function write(page: Page, text: string): Promise<void> {
  await page.getByLabel("Message").fill(text);
  await page.keyboard.press("Enter");
}

async function jwtNode(): Promise<DevNode> {
  const started = await startJwtFixture();
  defer(() => started.close());
  return started;
}

const scripts = {
  html: () => "",
  react: () => bundle("examples/react/main.tsx", "--jsx=automatic"),
  vue: () => bundle("examples/vue/main.ts", "--alias:vue=vue/dist/vue.esm-browser.js"),
};

suite("examples", () => Promise.all([browser.close(), node.close()]), () => {
  for (const [name, script] of Object.entries(scripts))
    it(`${name} chats over one connection`, async () => {
      const here = (text: string) => text.replaceAll("http://127.0.0.1:7710", node.url);
      const site = await serve({ "/": here(read(`${name}/index.html`)), "/main.js": here(script()) });
      const page = await newPage();
      let sockets = 0;
      await page.on("websocket", () => ++sockets).goto(site.replace("127.0.0.1", "localhost"));
      await until(() => sockets); // The prompt for the password would swallow keys.
      await write(page, name);
      await becomes(async () => (await bob.textsWith(ada)).at(-1), name);
      await bob.send(ada, "hello");
      await becomes(() => lastRows(page), [`ada: ${name}`, "bob: hello"]);
      assert.equal(sockets, 1);
    });

  it("own_users lets the app's users chat", async () => {
    const node = await jwtNode();
    const app = spawn(process.execPath, ["examples/own_users/server.mjs", fixtureKeyFile, node.url, "0"]);
    defer(() => app.kill());
    const url = String(await once(app.stdout, "data")).trim();
    assert.equal((await fetch(`${url.replace("localhost", "127.0.0.1")}/chat-token`)).status, 401);
    const pages: Page[] = [];
    for (const [username, password] of [["ada", "lovelace"], ["bob", "babbage"]] as const) {
      const page = await newPage({ httpCredentials: { username, password } });
      await page.goto(url);
      await page.getByText("online").waitFor();
      pages.push(page);
    }
    await write(pages[0]!, "hello");
    await becomes(() => lastRows(pages[1]!), ["ada: hello"]);
  });

  it("the tour runs, and is the one in the manual", async () => {
    assert.ok(read("../client/README.md").includes(read("tour/tour.ts")));
    const node = await jwtNode();
    const [ada, bob] = await Promise.all([User.create(node, "ada"), User.create(node, "bob")]);
    await User.create(node, "eve");
    await bob.send(ada, "hello");
    await becomes(async () => (await ada.http<{ unread: number }>("GET", "conversations")).unread, 1);
    const page = await newPage();
    await page.goto(await serve({
      "/": `<script>
        var calls = {}, file = new File(["soup"], "menu.txt");
        for (const name of ["banner", "notify", "row", "draw", "bar", "hint"])
          window[name] = (...values) => calls[name] = values;
      </script>`,
      "/tour.js": bundle("examples/tour/tour.ts").replace("https://chat.example.org", node.url),
      "/chat-token": ada.jwt,
    }));
    await page.evaluate("import('/tour.js')");
    assert.deepEqual(await page.evaluate("[calls.banner, calls.row, calls.bar]"),
      [["online"], ["bob", 1, "hello"], [1]]);
    assert.deepEqual(await page.evaluate("calls.draw[0].map(m => [m.text ?? m.file.name, m.reactions])"),
      [["hello", undefined], ["lunch at one?", { "+1": 1 }], ["menu.txt", undefined]]);
  });
});
