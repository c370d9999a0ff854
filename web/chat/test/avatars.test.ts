// Avatars by URL in the element (docs/build/element.md).

import assert from "node:assert/strict";
import { test } from "node:test";

import { addBackend } from "../../test/backend.js";
import { openBrowser } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { becomes } from "../../test/wait.js";
import { openSite } from "./embedding.js";

const [node, browser] = await Promise.all([startJwtNode(), openBrowser()]);

suite("avatars by URL", () => Promise.all([browser.close(), node.remove()]), () => {
  test("are loaded if a backend has set them, and otherwise only from the origins that the page names", async () => {
    const ada = await User.create(node, "ada");
    const { page, errors } = await openSite(browser, "ada",
      `<script type="module" src="${node.url}/parley-chat-1.js"></script><parley-chat></parley-chat>`);
    const [site, cdn] = [new URL(page.url()).origin, "https://cdn.example.org"];
    const avatars = { own: `${site}/own.png`, action: `${site}/logout`, named: `${cdn}/7`, broken: "https://",
      other: "https://cdn.example.org.example.net/a.png", trusted: "https://people.example.org/7" };
    const asked = new Set<string>();
    await page.route(({ href }) => Object.values(avatars).includes(href), route => {
      asked.add(route.request().url());
      return route.fulfill({ path: "chat/test/photos/photo.png" });
    });
    for (const [name, avatar] of Object.entries(avatars)) {
      const user = await User.create(node, name);
      await user.http("PATCH", "me", { avatar: name === "trusted" ? undefined : avatar, display_name: `The ${name}` });
      await user.send(ada, "hello");
    }
    const backend = await addBackend(node, "app", "users");
    await backend("PUT", "users/@trusted", { avatar: avatars.trusted });
    const set = (name: string, value: string) =>
      page.locator("parley-chat").evaluate((element, x) => element.setAttribute(x.name, x.value), { name, value });
    const shown = () => page.locator(".row .avatar img")
      .evaluateAll((all: HTMLImageElement[]) => all.filter(x => x.naturalWidth > 0).map(x => x.src).sort());

    await set("token-url", "/token");
    for (const name of Object.keys(avatars))
      await page.getByText(`The ${name}`).waitFor();
    await becomes(shown, [avatars.trusted]);
    await set("avatar-origins", `https://example.org, ${cdn}/`);
    await becomes(shown, [avatars.named, avatars.trusted]);
    assert.deepEqual([...asked], [avatars.trusted, avatars.named]);
    await set("avatar-origins", "*");
    await becomes(shown, [avatars.own, avatars.action, avatars.named, avatars.other, avatars.trusted].sort());
    assert.deepEqual(errors, []);
  });
});
