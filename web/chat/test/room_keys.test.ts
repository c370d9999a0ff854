// Rooms by the app's keys in the element (docs/build/element.md, "Names and ids").

import assert from "node:assert/strict";
import { test } from "node:test";

import { FrameProxy } from "../../../tests/clients/frame_proxy.js";
import { addBackend } from "../../test/backend.js";
import { openBrowser } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { openSite } from "./embedding.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);
const [app] = await Promise.all([addBackend(node, "app", "rooms", "send"), User.create(node, "ada")]);

/** The room's one message is "in KEY". */
async function addRoom(key: string, members = ["ada"]): Promise<void> {
  const address = `key:${encodeURIComponent(key)}`;
  await app("PUT", `rooms/${address}`, { title: key, members });
  await app("POST", `conversations/${address}/messages`, { text: `in ${key}` });
}

await Promise.all([addRoom("general"), addRoom("Order #17: ü"), addRoom("other"), addRoom("staff", [])]);

/** `prepare` runs before the element logs in. */
async function open(conversation: string, prepare?: (proxy: FrameProxy) => unknown, tag = "parley-chat") {
  const proxy = await new FrameProxy(Number(new URL(node.url).port)).start();
  prepare?.(proxy);
  const { page, errors } = await openSite(browser, "ada", `<script>events = [];
      for (const name of ["parley-error", "parley-open"])
        addEventListener(name, ({ detail }) => events.push(detail.code ?? name));</script>
    <script type="module" src="${node.url}/parley-chat-1.js"></script>
    <${tag} id="element" url="${proxy.url}" token-url="/token" conversation="${conversation}"></${tag}>`);
  defer(() => page.close().then(() => proxy.stop()));
  const element = page.locator("#element");
  return {
    page, proxy,
    choose: (value: string) => element.evaluate((x, to) => x.setAttribute("conversation", to), value),
    shows: (key: string) => becomes(() => page.locator(".bubble .text").allInnerTexts()
      .then(texts => texts.map(text => text.includes(`in ${key}`))), [true]),
    placeholder: () => page.locator(".pane.placeholder").innerText(),
    /** The element has drawn all that the proxy has forwarded. */
    settle: () => page.evaluate("element.chat.request('ping').then(() => new Promise(requestAnimationFrame))"),
    events: async () => [...errors, ...await page.evaluate<string[]>("events")],
  };
}

suite("a room's key", () => Promise.all([browser.close(), node.remove()]), () => {
  test("opens the room, whatever its characters are", async () => {
    const { choose, shows, events } = await open("key:general");
    await shows("general");
    await choose("key:Order #17: ü");
    await shows("Order #17: ü");
    assert.deepEqual(await events(), []);
  });

  test("that is unknown shows what an unknown id shows, until the user becomes a member", async () => {
    const { page, choose, shows, placeholder, events } = await open("0123456789abcdef".repeat(2));
    await becomes(async () => !!await placeholder(), true);
    const unknown = await placeholder();
    for (const key of ["missing", "staff"]) {
      await choose("key:general");
      await shows("general");
      await choose(`key:${key}`);
      await becomes(placeholder, unknown);
    }
    await app("POST", "rooms/key:staff/members", { members: ["ada"] });
    await page.locator("header", { hasText: "staff" }).waitFor();
    assert.deepEqual(await events(), []);
  });

  test("waits for the connection, and for a busy node", async () => {
    const { page, proxy, choose, shows, placeholder, events } = await open("key:general");
    await shows("general");
    proxy.goDown();
    await page.waitForFunction("element.chat.state.name !== 'online'");
    await choose("key:other");
    assert.equal(await placeholder(), "");
    proxy.takeNext("> resolve", frame => frame.answer("error", { code: "overloaded", text: "busy", retryable: true }));
    proxy.down = false;
    await page.evaluate("element.chat.reconnect()");
    await shows("other");
    assert.deepEqual(await events(), []);
  });

  test("whose answer comes late does not replace a newer one", async () => {
    const { proxy, choose, shows, settle, placeholder } = await open("key:general", x => x.takeNext("< resolved"));
    const late = await proxy.seen("< resolved");
    assert.equal(await placeholder(), "");
    await choose("key:other");
    await shows("other");
    late.pass();
    await settle();
    await shows("other");
  });

  test("counts only its own room on a bubble", async () => {
    const { page, proxy, choose, settle } = await open("key:missing", undefined, "parley-bubble");
    await proxy.seen("> resolve");
    await addRoom("unread");
    await app("POST", "conversations/key:other/messages", { text: "more" });
    await proxy.seen("< message", 1, x => x.value.type === "message" && x.value.text === "more");
    await settle();
    assert.equal(await page.locator(".launcher .badge").count(), 0);
    await choose("key:unread");
    await becomes(() => page.locator(".launcher .badge").allInnerTexts(), ["1"]);
  });

  test("is reported as unsupported by an older node", async () => {
    const { proxy, placeholder, events } = await open("key:general",
      x => x.rewrite("< welcome", welcome => welcome.features = welcome.features.filter(name => name !== "settings")));
    await becomes(events, ["unsupported"]);
    assert.notEqual(await placeholder(), "");
    assert.deepEqual(proxy.frames("> resolve"), []);
  });
});
