// A page that uses all that the manual of release 0.3.0 says of <parley-chat>. DO NOT CHANGE what it expects.

import assert from "node:assert/strict";
import { test } from "node:test";

import { openBrowser } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { jwtOf, startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { openSite, styleOf } from "./embedding.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);
const [sam, eve] = await Promise.all([User.create(node, "sam"), User.create(node, "eve"), User.create(node, "ada")]);
const send = (content: object) => sam.http<{ seq: number }>("POST", "conversations/@ada/messages", content);
await send({ text: "see https://example.org" });
const { token } = await eve.http<{ token: string }>("POST", "sessions", { jwt: eve.jwt, device: "page" });

const { page, errors } = await openSite(browser, "ada", `
  <parley-chat id="chat" token-url="/token"><a slot="actions" href="#faq">FAQ</a></parley-chat>
  <script>
    const events = [], drawn = [];
    for (const name of ["parley-ready", "parley-error", "parley-open"])
      document.addEventListener(name, event => events.push(event));
    chat.kinds = {
      offer(message, box) {
        drawn.push(box.parentNode === chat);
        box.append(message.data.price + " €");
        return () => drawn.push("gone");
      },
      terse: (message, box) => box.textContent = "terse",
      broken() { throw new Error("broken kind"); },
    };
  </script><script type="module" src="${node.url}/parley-chat-1.js"></script>`,
{ "/jwt": JSON.stringify({ jwt: sam.jwt }), "/named": JSON.stringify({ name: "eve", token }) });
const run = (code: string) => page.evaluate(code);
const set = (name: string, value: string) => run(`chat.setAttribute("${name}", "${value}")`);
const style = (selector: string, name: string) => styleOf(page.locator(selector), name);
const panes = () => Promise.all([".sidebar", "section.pane"].map(selector => page.locator(selector).isVisible()));

suite("a page for 0.3.0", () => Promise.all([browser.close(), node.remove()]), () => {
  test("gets a block with list and chat, its events and its slot", async () => {
    await page.locator(".row").click();
    await page.getByText("FAQ").waitFor();
    assert.deepEqual([await style("#chat", "display"), await style("#chat", "height"), await panes()],
      ["block", "512px", [true, true]]);
    assert.deepEqual(await run("events.map(x => [x.type, x.detail === chat.chat || x.detail.peer])"),
      [["parley-ready", true], ["parley-open", "sam"]]);
    assert.deepEqual(await run("[document.title, location.hash, !!chat.firstChild.assignedSlot.closest('header')]"),
      ["Shop", "", true]);
    await becomes(() => run("chat.chat.with('sam').unread"), 0);
  });

  test("follows the page's colour scheme, unless it has a theme", async () => {
    const backgrounds = [];
    for (const [scheme, theme] of [["dark", ""], ["light", ""], ["light", "dark"], ["dark", "light"]] as const) {
      await run(`document.body.style.colorScheme = "${scheme}"`);
      await set("theme", theme);
      backgrounds.push(await style(".surface", "background-color") === "rgb(255, 255, 255)" ? "light" : "dark");
    }
    assert.deepEqual(backgrounds, ["dark", "light", "dark", "light"]);
  });

  test("gets exactly the value of each variable, and no other change", async () => {
    await page.locator("textarea").fill("mine");
    await page.keyboard.press("Enter");
    await page.locator("textarea").fill("draft");
    const places = [
      ["accent", ".text a", "color"], ["accent", ".button-send", "background-color"],
      ["on-accent", ".button-send", "color"], ["background", ".surface", "background-color"],
      ["panel", ".sidebar", "background-color"], ["raised", ".composer", "background-color"],
      ["bubble", ".bubble", "background-color"], ["own-bubble", ".own .bubble", "background-color"],
      ["text", ".text", "color"], ["dim-text", ".meta", "color"], ["line", "header", "border-bottom-color"],
      ["font", ".text", "font-family"], ["font-size", "h2", "font-size"],
      ["radius", "header .button-more", "border-radius"],
    ] as const;
    await page.locator(".own:not(.waiting)").waitFor();
    const styles = () => page.locator("#chat").evaluate(({ shadowRoot }, places) => places.map(([, selector, name]) =>
      getComputedStyle(shadowRoot!.querySelector(selector)!).getPropertyValue(name)), places);
    const defaults = await styles();
    for (const [variable] of places) {
      const value = variable === "font" ? "serif" : /size|radius/.test(variable) ? "20px" : "rgb(255, 255, 0)";
      await set("style", `--parley-${variable}: ${value}`);
      assert.deepEqual(await styles(), places.map(([other], at) => other === variable ? value : defaults[at]));
    }
  });

  test("draws each of its own messages once, and survives a function that throws", async () => {
    const { seq } = await send({ kind: "offer", data: { price: 80 } });
    await page.getByText("80 €").waitFor();
    await run(`chat.chat.with("sam").react(${seq}, "👍")`);
    await page.locator(".reactions").waitFor();
    await Promise.all(["terse", "broken", "unknown"].map(kind => send({ kind })));
    await becomes(() => page.getByText("cannot be shown").count(), 2);
    await page.getByText("terse").waitFor();
    await sam.http("DELETE", `conversations/@ada/messages/${seq}`);
    await becomes(() => run("drawn"), [true, "gone"]);
    assert.deepEqual(errors, ["broken kind"]);
  });

  test("chooses the conversation and the layout", async () => {
    for (const conversation of ["@sam", await run("chat.chat.with('sam').id") as string]) {
      await set("conversation", conversation);
      await page.getByText("terse").waitFor();
      await becomes(panes, [false, true]);
    }
    for (const layout of ["list", "chat", "both"]) {
      await set("layout", layout);
      await becomes(panes, [layout !== "chat", layout !== "list"]);
    }
    await set("style", "width: 699px");
    await becomes(panes, [false, true]);
  });

  test("logs in with each form of answer, and reports a failure", async () => {
    const login = () => run("[chat.chat?.user, chat.chat?.state.name, chat.chat?.url]");
    await set("token-url", "/none");
    await page.getByRole("button", { name: "Try again" }).waitFor();
    assert.deepEqual(await run("[events.at(-1).type, events.at(-1).detail instanceof Error]"), ["parley-error", true]);
    await set("token-url", "/jwt");
    await becomes(login, ["sam", "online", node.url]);
    const url = node.url.replace("127.0.0.1", "localhost");
    await run(`Object.entries({ user: "eve", url: "${url}", "token-url": "/named" })
      .map(x => chat.setAttribute(...x))`);
    await becomes(login, ["eve", "online", url]);
  });

  test("takes the page's language and connection, and does not close that", async () => {
    await run(`import("${node.url}/parley-1.js").then(({ connect }) => {
      chat.remove();
      document.documentElement.lang = "zh";
      window.own = connect("${node.url}", { user: "kim", login: () => ({ jwt: "${jwtOf("kim")}" }) });
      document.body.append(Object.assign(document.createElement("parley-chat"), { id: "chat", chat: own }));
    })`);
    await page.locator(".surface[lang=zh] .sidebar .empty").waitFor();
    assert.equal(await run("chat.remove(), own.profile().then(x => x.name)"), "kim");
  });
});
