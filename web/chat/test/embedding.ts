// Helpers for the tests of pages that embed the chat.

import axe from "axe-core";
import type { Browser, Locator, Page } from "playwright-core";

import { serve } from "../../test/site.js";
import { jwtOf } from "../../test/users.js";
import { timeout } from "../../test/wait.js";

/** Opens a page on which `/token` logs in this user. `errors` collects the page's uncaught errors. */
export async function openSite(browser: Browser, user: string, html: string, files: Record<string, string> = {}) {
  const page = await browser.newPage({ viewport: { width: 1200, height: 800 }, reducedMotion: "reduce" });
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message)).setDefaultTimeout(timeout);
  await page.goto(await serve({
    "/": `<!doctype html><html lang="en"><title>Shop</title><link rel="icon" href="data:,"><main><h1>Shop</h1>${html}`,
    "/token": jwtOf(user), ...files,
  }));
  return { page, errors };
}

export const styleOf = (element: Locator, name: string): Promise<string> =>
  element.first().evaluate((x, name) => getComputedStyle(x).getPropertyValue(name), name);

export async function violations(page: Page): Promise<string[]> {
  if (!await page.evaluate(() => "axe" in window))
    await page.evaluate(axe.source);
  return page.evaluate(async () =>
    (await (window as unknown as { axe: typeof axe }).axe.run({ resultTypes: ["violations"], iframes: false }))
      .violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id} ${html}`)));
}
