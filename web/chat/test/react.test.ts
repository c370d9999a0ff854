// The manual's example of the React components, built from the library's package.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";

import { openBrowser } from "../../test/browser.js";
import { bundle, serve } from "../../test/site.js";
import { suite } from "../../test/suite.js";
import { jwtOf, startJwtNode, User } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { openSite, styleOf, violations } from "./embedding.js";

const folder = mkdtempSync(join(tmpdir(), "parley-react-"));
process.once("exit", () => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, "node_modules"));
for (const name of ["react", "react-dom"])
  symlinkSync(resolve("node_modules", name), join(folder, "node_modules", name));
// The package is built in a copy, because the test of the package builds client/dist at the same time.
for (const path of ["client/package.json", "client/tsconfig.json", "client/src", "chat", "native/src", "vendor"])
  cpSync(path, join(folder, path), { recursive: true });
symlinkSync(join(folder, "client"), join(folder, "node_modules/parley-chat"));
execFileSync(process.execPath, ["--input-type=module", "--eval",
  `await (await import(${JSON.stringify(resolve("client/pack/bundles.mjs"))})).bundleAll("client/dist")`,
], { cwd: folder });

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);

suite("the React components", () => Promise.all([browser.close(), node.remove()]), () => {
  test("show the list, a chat and an app's own message over one connection", async () => {
    const [ada, bob] = await Promise.all([User.create(node, "ada"), User.create(node, "bob")]);
    const [, example] = /```tsx\n([^]*?)```/.exec(readFileSync("../docs/build/element.md", "utf8"))!;
    writeFileSync(join(folder, "main.tsx"), `import { StrictMode, useState } from "react";
      import { createRoot } from "react-dom/client";
      import { connect } from "parley-chat";
      const chat = connect("${node.url}", { user: "ada", login: () => ({ jwt: "${jwtOf("ada")}" }) });
      const root = { render: app => createRoot(document.querySelector("main")).render(<StrictMode>{app}</StrictMode>) };
      ${example}`);
    const site = await serve({
      "/": '<!doctype html><main></main><script type="module" src="/main.js"></script>',
      "/main.js": bundle(join(folder, "main.tsx"), "--jsx=automatic"),
    });
    const page = await browser.newPage({ viewport: { width: 900, height: 1100 } });
    const faults: string[] = [];
    let sockets = 0;
    page.on("pageerror", error => faults.push(error.message)).on("websocket", () => ++sockets);
    page.on("console", line => line.type() === "error" && faults.push(line.text())).setDefaultTimeout(timeout);
    await page.goto(site);
    await page.getByText("No chats yet").waitFor();

    await bob.http("POST", "conversations/@ada/messages", { kind: "offer", data: { price: 80 } });
    await page.locator(".row", { hasText: "bob" }).click();
    await page.locator("parley-chat > [slot] > b", { hasText: "80 €" }).waitFor();
    await page.locator(".row[aria-current=true]").waitFor();
    await page.locator("textarea").fill("agreed");
    await page.keyboard.press("Enter");
    await becomes(async () => (await bob.textsWith(ada)).at(-1), "agreed");
    assert.deepEqual([faults, sockets], [[], 1]);
  });

  test("replace parts, which keep their state and focus, wrap the chat's own, and fall back to it", async () => {
    const [dot, support] = await Promise.all([User.create(node, "dot"), User.create(node, "support")]);
    await Promise.all(Array.from({ length: 30 }, () => support.send(dot, "hello")));
    const [, example] = /```tsx\n([^]*?)```/.exec(readFileSync("../docs/build/fitting.md", "utf8"))!;
    writeFileSync(join(folder, "parts.tsx"), `import { StrictMode, useState } from "react";
      import { createRoot } from "react-dom/client";
      import { ChatProvider, useChat } from "parley-chat/react";
      import { ChatBubble } from "parley-chat/react-ui";
      ${example}
      const openTicket = message => document.title = message.text;
      function Body({ text, children }) {
        const [note, setNote] = useState("");
        window.chat = useChat();
        if (text === "bad")
          throw new Error("bad body");
        return text === "hello" ? children
          : <input title={text} value={note} onChange={x => setNote(x.target.value)} />;
      }
      function App() {
        const [open, setOpen] = useState(false);
        return <ChatBubble conversation="@support" parts={{ ...parts, messageBody: Body }} open={open}
          onToggle={setOpen} lang="zh" texts={{ zh: { message: "open: " + open } }} />;
      }
      createRoot(document.querySelector("main")).render(<StrictMode>
        <ChatProvider url="${node.url}" tokenUrl="/token"><App /></ChatProvider></StrictMode>);`);
    const { page, errors } = await openSite(browser, "dot", '<script type="module" src="/main.js"></script>',
      { "/main.js": bundle(join(folder, "parts.tsx"), "--jsx=automatic") });
    page.on("console",
      line => line.type() === "error" && !line.text().includes("bad body") && errors.push(line.text()));
    await page.locator(".launcher", { hasText: "30" }).click();
    await page.getByPlaceholder("open: true").waitFor();
    assert.equal(await styleOf(page.locator(".staff .bubble:not([data-outer])"), "background-color"),
      "rgb(240, 242, 245)");
    const unread = () => page.evaluate<number>("chat.with('support').unread");
    await until(async () => await unread() < 30);
    assert.ok(await unread() > 10, "messages below the screen stay unread");

    const { seq } = await support.send(dot, "bad");
    const edit = (text: string) => support.http("PATCH", `conversations/@dot/messages/${seq}`, { text });
    await page.locator(".text", { hasText: "bad" }).waitFor();
    await edit("first");
    await page.getByTitle("first").fill("kept");
    await page.keyboard.press("ArrowUp");
    await edit("second");
    assert.equal(await page.locator("[title=second]:focus").inputValue(), "kept");
    await page.locator("li.message").last().press("Enter");
    await page.locator("[role=menuitem]:focus").press("End");
    await page.keyboard.press("Enter");
    await becomes(() => page.title(), "second");
    assert.deepEqual(errors, []);
  });

  test("greet a visitor without a provider", async () => {
    const [eve, desk] = await Promise.all([User.create(node, "eve"), User.create(node, "desk")]);
    writeFileSync(join(folder, "visitor.tsx"), `import { StrictMode } from "react";
      import { createRoot } from "react-dom/client";
      import { VisitorBubble } from "parley-chat/react-ui";
      createRoot(document.querySelector("main")).render(<StrictMode><VisitorBubble url="${node.url}" open
        visitorUrl="/ticket" tokenUrl="/token" texts={{ en: { visitorGreeting: "Need a hand?" } }} /></StrictMode>);`);
    const files = { "/main.js": bundle(join(folder, "visitor.tsx"), "--jsx=automatic"), "/ticket": "{}" };
    const { page, errors } = await openSite(browser, "eve", '<script type="module" src="/main.js"></script>', files);
    await page.getByText("Need a hand?").waitFor();
    await page.route("**/ticket", route => route.fulfill({ json: { conversation: "@desk" } }));
    await page.locator("textarea").fill("yes");
    await page.keyboard.press("Enter");
    await page.locator("[data-seq]", { hasText: "yes" }).waitFor();
    assert.deepEqual([await desk.textsWith(eve), errors], [["yes"], []]);
  });

  test("give messages and a composer to a screen that the app builds with the hooks", async () => {
    const [fay, gus] = await Promise.all([User.create(node, "fay"), User.create(node, "gus")]);
    const { seq } = await gus.send(fay, "**Lunch** at one?");
    await gus.send(fay, "Or later");
    const [, example] = /## Prebuilt[^]*?```tsx\n([^]*?)```/.exec(readFileSync("../docs/build/react.md", "utf8"))!;
    writeFileSync(join(folder, "own.tsx"), `import { StrictMode } from "react";
      import { createRoot } from "react-dom/client";
      import { connect } from "parley-chat";
      import { ChatProvider } from "parley-chat/react";
      ${example}
      const chat = connect("${node.url}", { user: "fay", login: () => ({ jwt: "${fay.jwt}" }) });
      addEventListener("parley-action", ({ detail }) => document.title = detail.type + " " + detail.seq);
      createRoot(document.querySelector("div")).render(<StrictMode><ChatProvider chat={chat}>
        <Comments conversation={chat.with("gus")} /></ChatProvider></StrictMode>);`);
    const { page, errors } = await openSite(browser, "fay", '<div></div><script type="module" src="/main.js"></script>',
      { "/main.js": bundle(join(folder, "own.tsx"), "--jsx=automatic") });
    await page.locator("parley-message strong", { hasText: "Lunch" }).click({ button: "right" });
    await page.getByRole("menuitem", { name: "Reply", exact: true }).click();
    assert.deepEqual(await page.locator(".author bdi").allTextContents(), ["gus"]);
    await page.locator("parley-composer textarea:focus").waitFor();
    await page.keyboard.type("Yes");
    await page.keyboard.press("Enter");
    await becomes(async () => (await gus.history("@fay")).flatMap(x => "reply_to" in x ? [x.text, x.reply_to] : []),
      ["Yes", seq]);
    await page.locator("parley-message .quote").click();
    await becomes(() => page.title(), `quote ${seq}`);

    await page.getByText("Or later").click({ button: "right" });
    await page.getByRole("menuitem", { name: "👍" }).click();
    await page.locator(".reactions [aria-pressed=true]").waitFor();
    assert.deepEqual([await violations(page), errors], [[], []]);
  });

  test("set up keys with the app's secret", async () => {
    const cyd = await User.create(node, "cyd");
    writeFileSync(join(folder, "sealed.tsx"), `import { StrictMode } from "react";
      import { createRoot } from "react-dom/client";
      import { connect } from "parley-chat";
      import { ChatProvider } from "parley-chat/react";
      import { ChatList } from "parley-chat/react-ui";
      const chat = connect("${node.url}",
        { user: "cyd", login: () => ({ jwt: "${cyd.jwt}" }), sealing: () => import("parley-chat/sealed") });
      const secrets = ["short", "${"0123456789abcdef".repeat(2)}"];
      createRoot(document.querySelector("main")).render(<StrictMode><ChatProvider chat={chat}>
        <ChatList sealingSecret={() => secrets.shift()} onError={error => document.title = error.code} />
      </ChatProvider></StrictMode>);`);
    const page = await browser.newPage();
    await page.goto(await serve({
      "/": '<!doctype html><main></main><script type="module" src="/main.js"></script>',
      "/main.js": bundle(join(folder, "sealed.tsx"), "--jsx=automatic"),
    }));
    const hasKeys = async () =>
      (await cyd.http<{ devices: { has_keys?: boolean }[] }>("GET", "devices")).devices.some(x => x.has_keys);
    await becomes(hasKeys, true);
    assert.equal(await page.title(), "malformed");
  });

  test("render on a server", () => {
    writeFileSync(join(folder, "server.mjs"), `import { createElement as h } from "react";
      import "parley-chat/element";
      import { renderToString } from "react-dom/server";
      import { ChatProvider } from "parley-chat/react";
      import { ChatView } from "parley-chat/react-ui";
      console.log(renderToString(h(ChatProvider, { chat: {} }, h(ChatView, { conversation: "@bob" }))));`);
    assert.equal(execFileSync(process.execPath, [join(folder, "server.mjs")], { encoding: "utf8" }),
      '<parley-chat conversation="@bob"></parley-chat>\n');
  });
});
