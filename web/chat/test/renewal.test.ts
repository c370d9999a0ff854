// An SSO login ends, and the chat gets a new one from the operator's sign-in page.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";

import type { Page } from "playwright-core";

import { openBrowser } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtFixture, User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { openSite } from "./embedding.js";
import { Visitor } from "./visitor.js";

const provider = { user: "", visits: 0, isBroken: false };
const server = createServer((request, response) => {
  provider.visits += Number(request.url === "/sign-in");
  void shortJwt(provider.user).then(jwt =>
    response.writeHead(302, { Location: `${node.url}/#jwt/${provider.isBroken ? "nonsense" : jwt}` }).end());
});
await once(server.listen(0, "127.0.0.1").unref(), "listening");
const signInUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}/sign-in`;
const [node, browser] = await Promise.all([startJwtFixture("--sign-in-url", signInUrl), openBrowser()]);

const shortJwt = async (user: string) => jwtOf(user, { exp: Math.floor(+await node.advance(0) / 1000) + 300 });
const endLogins = () => node.advance(3700);

const picture = (page: Page, name: string) =>
  process.env.PARLEY_PICTURES && page.screenshot({ path: `${process.env.PARLEY_PICTURES}/${name}.png` });

/** ada has signed in at the provider, and has the chat with bob open. */
async function setUp() {
  const [user, bob] = [await User.create(node), await User.create(node)];
  Object.assign(provider, { user: user.name, visits: 0, isBroken: false });
  await bob.send(user, "hello");
  const context = await browser.newContext({ viewport: { width: 1100, height: 700 }, locale: "en-GB" });
  const tabs: Visitor[] = [];
  defer(async () => {
    await context.close();
    assert.deepEqual(tabs.flatMap(tab => tab.faults).filter(fault => fault !== signInUrl), []);
  });
  const open = async () => tabs[tabs.push(await Visitor.open(context, node.url)) - 1]!;
  const ada = await open();
  await ada.page.getByRole("link", { name: "Sign in" }).click();
  await ada.openChat(bob.name);
  return { ada, user, bob, open };
}

suite("the renewal of a login", () => Promise.all([browser.close(), node.close()]), () => {
  test("the chat returns to its conversation with the draft, and sends what has waited", async () => {
    const { ada, user, bob, open } = await setUp();
    const other = await open();
    await other.openChat(bob.name);
    await Promise.all([ada.setHidden(true), other.setHidden(true)]);
    await endLogins();
    await ada.sees(".connection", ada.text("error_login_first"));
    await ada.write("written meanwhile");
    await ada.box.fill("half a sentence");
    await ada.sees(".waiting", "written meanwhile");
    await picture(ada.page, "login-ended");
    assert.equal(provider.visits, 1);
    await ada.setHidden(false);
    await becomes(() => bob.textsWith(user), ["hello", "written meanwhile"]);
    await ada.sees(".own:not(.waiting)", "written meanwhile");
    await becomes(() => ada.box.inputValue(), "half a sentence");
    assert.equal(new URL(ada.page.url()).hash, `#chat/@${bob.name}`);
    await picture(ada.page, "login-renewed");
    await bob.send(user, "to both tabs");
    for (const tab of [ada, other])
      await tab.sees(".message", "to both tabs").then(() => tab.seesNo(".connection"));
    assert.deepEqual([provider.visits, await user.devices()], [2, 1]);

    await ada.page.goto("about:blank");
    await other.page.close();
    await endLogins();
    await bob.send(user, "while it was closed");
    await ada.page.goto(`${node.url}/#chat/@${bob.name}`, { waitUntil: "commit" });
    await ada.sees(".message", "while it was closed");
    assert.equal(provider.visits, 3);
  });

  test("a sign-in page that gives no valid JWT is visited once, and then only by a click", async () => {
    const { ada, user, bob } = await setUp();
    provider.isBroken = true;
    await endLogins();
    await ada.sees(".connection", ada.text("error_bad_link"));
    await ada.page.reload();
    await ada.sees(".connection", ada.text("error_login_first"));
    await ada.write("still waiting");
    await ada.sees(".waiting", "still waiting");
    assert.equal(provider.visits, 2);
    provider.isBroken = false;
    await ada.click("signIn");
    await becomes(() => bob.textsWith(user), ["hello", "still waiting"]);
    assert.equal(provider.visits, 3);
  });

  test("a device that was logged out does not renew its login", async () => {
    const { ada, user } = await setUp();
    await ada.page.goto("about:blank");
    await user.revokeDevices();
    await ada.page.goto(node.url);
    await ada.sees(".notice", ada.text("error_revoked"));
    assert.equal(provider.visits, 1);
  });

  test("an element renews through its own login", async () => {
    const [user, bob] = [await User.create(node), await User.create(node)];
    const { page, errors } = await openSite(browser, user.name, "");
    defer(() => page.close());
    let logins = 0;
    await page.route(/\/token/,
      async route => route.fulfill({ body: await shortJwt(user.name).finally(() => ++logins) }));
    await page.evaluate(html => document.body.append(document.createRange().createContextualFragment(html)),
      `<script type="module" src="${node.url}/parley-chat-1.js"></script>
       <parley-chat url="${node.url}" user="${user.name}" token-url="/token"
         conversation="@${bob.name}"></parley-chat>`);
    const box = page.locator(".composer textarea");
    await bob.send(user, "hello");
    await page.locator(".message", { hasText: "hello" }).waitFor();
    await box.fill("a draft");
    await endLogins();
    await until(() => logins === 2);
    await box.press("Control+Enter");
    await becomes(() => bob.textsWith(user), ["hello", "a draft"]);
    assert.deepEqual([errors, logins], [[], 2]);
  });
});
