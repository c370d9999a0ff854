// The hooks of parley-chat/react, in a browser.

import assert from "node:assert/strict";
import { it } from "node:test";

import { createElement } from "react";
import { renderToString } from "react-dom/server";

import { openBrowser } from "../../test/browser.js";
import { Proxy } from "../../test/proxy.js";
import { bundle, serve } from "../../test/site.js";
import { suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes, eventually, timeout } from "../../test/wait.js";
import { useConnection } from "../src/react.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);
const site = await serve({
  "/": '<body><script type="module" src="/page.js"></script>', "/page.js": bundle("client/test/support/hooks_page.ts"),
});

suite("the hooks", () => Promise.all([browser.close(), node.remove()]), () => {
  it("follow the list, the open conversation, typing and the connection", async () => {
    const [ada, bob, eve] = [await User.create(node), await User.create(node), await User.create(node)];
    for (const text of ["1", "2", "3"])
      await bob.send(ada, text);
    const [page, proxy] = [await browser.newPage(), await new Proxy(node.port).start()];
    const faults: string[] = [];
    page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
    page.on("console", line => /React|getSnapshot/.test(line.text()) && line.type() === "error"
      && faults.push(line.text()));
    const shows = (id: string, text: string) => becomes(() => page.locator(`#${id}`).textContent(), text);
    const click = (name: string) => page.getByRole("button", { name, exact: true }).click();

    await page.goto(`${site}/?url=${proxy.url}&user=${ada.name}&jwt=${ada.jwt}`);
    await shows("state", "online");
    await eve.send(ada, "from eve");
    await shows("unread", "4");
    await shows("messages", "not loaded");
    await click(bob.name);
    await shows("messages", "2,3");
    await click("older");
    await shows("messages", "1,2,3");
    await eventually(async () => {
      await bob.http("POST", `conversations/@${ada.name}/typing`);
      assert.equal(await page.locator("#typing").textContent(), bob.name);
    });
    await bob.send(ada, "4");
    await shows("messages", "1,2,3,4");
    assert.equal(await page.locator("#typing").textContent(), "");
    await click(eve.name);
    await shows("messages", "from eve");
    proxy.goDown();
    await shows("state", "offline");
    assert.deepEqual(faults, []);
  });

  it("say why a room shows no messages until the user joins it, and take a new direct chat as empty", async () => {
    const [ada, bob] = [await User.create(node), await User.create(node)];
    const { room } = await bob.http<{ room: string }>("POST", "rooms", { title: "Open", access: "open" });
    const page = await browser.newPage();
    const shows = (id: string, text: string) => becomes(() => page.locator(`#${id}`).textContent(), text);
    const open = (query: string) => page.goto(`${site}/?url=${node.url}&user=${ada.name}&jwt=${ada.jwt}&${query}`);

    await open(`peer=${bob.name}`);
    await shows("messages", "");
    assert.equal(await page.locator("#error").textContent(), "");
    await open(`room=${room}`);
    await shows("error", "unknown_conversation");
    await ada.http("PUT", `rooms/${room}/members/me`);
    await shows("error", "");
  });

  it("name the provider that is missing", () => {
    assert.throws(() => renderToString(createElement(() => useConnection().name)), /need a <ChatProvider>/);
  });
});
