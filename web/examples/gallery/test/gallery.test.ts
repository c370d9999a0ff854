import assert from "node:assert/strict";
import { test } from "node:test";

import { violations } from "../../../chat/test/embedding.js";
import { openBrowser } from "../../../test/browser.js";
import { suite } from "../../../test/suite.js";
import { timeout } from "../../../test/wait.js";
import { openGallery } from "../gallery.js";

const [gallery, browser] = await Promise.all([openGallery(), openBrowser()]);
const page = await browser.newPage({ reducedMotion: "reduce" });
const errors: string[] = [];
page.on("pageerror", ({ message }) => errors.push(message)).setDefaultTimeout(timeout);

const visits: Record<string, () => Promise<void>> = {
  "/team": () => page.getByText("deploy --region").waitFor(),
  "/market": () => page.locator(".listing:has(h2)", { hasText: "240 €" }).waitFor(),
  async "/support"() {
    await page.getByRole("button", { name: "Ask us, 2 unread" }).click();
    await page.getByText("Water it").waitFor();
  },
  async "/desk"() {
    await page.getByRole("button", { name: "Ask us" }).click();
    await page.getByPlaceholder("Message").fill("Do you ship to Riga?");
    await page.keyboard.press("Enter");
    await page.locator("[data-seq]", { hasText: "Riga" }).waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Ask us" }).click();
    await page.locator("[data-seq]", { hasText: "Riga" }).waitFor();
  },
  async "/assistant"() {
    await page.evaluate(`const chat = document.querySelector("parley-chat");
      chat.parts = { ...chat.parts, growingMessage({ author }) { window.writer = author; return false; } }`);
    await page.getByPlaceholder("Ask anything").fill("And if it rains?");
    await page.getByRole("button", { name: "Ask", exact: true }).click();
    await page.locator("[data-seq]", { hasText: "word by word." }).waitFor();
    assert.equal(await page.evaluate("writer"), "Trip planner");
  },
  "/": () => page.frameLocator("[title='Team messenger']").getByText("deploy --region").waitFor(),
};

suite("the gallery", () => browser.close().then(gallery.stop), () => {
  for (const [path, visit] of Object.entries(visits))
    test(`shows ${path}, and axe finds nothing on a light desktop or a dark phone`, async () => {
      await page.goto(gallery.url + path);
      await visit();
      for (const [width, colorScheme] of [[360, "dark"], [1280, "light"]] as const) {
        await page.setViewportSize({ width, height: 720 });
        await page.emulateMedia({ colorScheme });
        assert.deepEqual([...await violations(page), ...errors], []);
      }
    });
});
