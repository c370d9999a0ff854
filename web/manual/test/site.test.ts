// Builds the manual's site, which fails on a broken link, and uses it in a browser.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { test } from "node:test";

import { openBrowser } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes, timeout } from "../../test/wait.js";

/** Each page must be among the first three results for its terms. */
const searchTerms: Record<string, string[]> = {
  "build/assistants": ["streaming"],
  "build/authentication": ["authentication", "JWT", "SSO", "API key"],
  "build/converters": ["migration"],
  "build/gdpr": ["GDPR"],
  "build/http": ["CORS", "REST", "pagination"],
  "build/moderation": ["profanity"],
  "build/offline": ["offline"],
  "build/permissions": ["RBAC"],
  "build/presence": ["typing indicator", "presence"],
  "build/push": ["push notification"],
  "build/rate-limits": ["rate limit"],
  "build/receipts": ["read receipt", "unread count"],
  "build/tenants": ["multi-tenancy"],
  "build/texts": ["localization"],
  "build/webhooks": ["webhook"],
  "operate/cluster": ["high availability", "scaling"],
  "operate/continuous-backup": ["point-in-time recovery"],
  "operate/recovery": ["disaster recovery"],
  "operate/rescue": ["quorum loss"],
  "operate/secrets": ["key rotation"],
  "operate/trouble": ["troubleshooting"],
  "use/sealed": ["E2EE"],
};
const contentTypes: Record<string, string> = { ".css": "text/css", ".html": "text/html", ".js": "text/javascript" };

execFileSync("../tools/manual/build.sh", { stdio: "inherit" });

const missingFiles: string[] = [];
const server = createServer((request, response) => {
  const path = new URL(request.url!, "http://localhost").pathname;
  readFile(`../build/manual/site${path}`).then(
    body => response.writeHead(200, { "Content-Type": contentTypes[extname(path)] ?? "text/plain" }).end(body),
    () => {
      missingFiles.push(path);
      response.writeHead(404).end();
    });
});
await once(server.listen(0, "127.0.0.1").unref(), "listening");
const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const browser = await openBrowser();
const page = await browser.newPage({ reducedMotion: "reduce" });
page.setDefaultTimeout(timeout);
const requestedOrigins = new Set<string>();
page.on("request", request => requestedOrigins.add(new URL(request.url()).origin));

/** Returns the paths of the results, best first. */
async function search(term: string): Promise<string[]> {
  const input = page.getByRole("combobox"), results = page.locator("a[role=option]");
  if (page.url() !== `${origin}/index.html`) {
    await page.goto(`${origin}/index.html`);
    await page.locator("dialog").waitFor({ state: "attached" });
    await page.locator(".md-search__button").click();
  }
  await input.clear();
  await becomes(() => results.count(), 0);
  await input.fill(term);
  await results.first().waitFor();
  return results.evaluateAll(links => links.map(x => (x as HTMLAnchorElement).pathname));
}

suite("the manual's site", () => browser.close(), () => {
  for (const [path, terms] of Object.entries(searchTerms))
    for (const term of terms)
      test(`a search for "${term}" finds ${path}`, async () => {
        const best = (await search(term)).slice(0, 3);
        assert.ok(best.includes(`/docs/${path}.html`), `the first results are ${best.join(", ")}`);
      });

  test("search covers the SDKs and the API reference, but not the decisions", async () => {
    assert.ok((await search("sqliteStore")).includes("/web/client/index.html"));
    assert.ok((await search("markAllRead")).includes("/docs/reference/routes.html"));
    assert.deepEqual((await search("libraft")).filter(x => x.includes("/decisions/")), []);
  });

  test("pages fit a phone, and load all their files from the site itself", async () => {
    await page.setViewportSize({ width: 360, height: 740 });
    for (const path of ["index", "docs/build/authentication", "docs/build/fitting", "docs/internals/architecture"]) {
      await page.goto(`${origin}/${path}.html`);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), path);
    }
    assert.deepEqual([...requestedOrigins], [origin]);
    assert.deepEqual(missingFiles, []);
  });
});
