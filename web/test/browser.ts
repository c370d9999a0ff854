// Chromium for tests: the one in CHROMIUM, or else the one on the PATH. With PARLEY_BROWSER=firefox, Firefox.

import { execSync } from "node:child_process";

import { chromium, type Browser, type BrowserContext, type BrowserType, type Page } from "playwright-core";

import { eventually } from "./wait.js";

const disabledFeatures = [
  // Each new window would load two pages for its address bar, and start a renderer that no test uses.
  "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "SpareRendererForSitePerProcess",
  // Playwright's own list, which this one replaces.
  "AcceptCHFrame", "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "DialMediaRouteProvider",
  "GlobalMediaControls", "HttpsUpgrades", "LensOverlay", "MediaRouter", "PaintHolding", "ThirdPartyStoragePartitioning",
  "Translate", "AutoDeElevate", "RenderDocument",
];

const launchOptions = (program: string) => ({
  executablePath: process.env.CHROMIUM ?? execSync(`command -v ${program}`, { encoding: "utf8" }).trim(),
  // Tests need this machine only.
  args: ["--disable-gpu", "--disable-quic", `--disable-features=${disabledFeatures.join()}`,
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"],
});

export const inFirefox = process.env.PARLEY_BROWSER === "firefox";

/**
 * Playwright drives a Firefox that it has not built itself only through WebDriver BiDi. From 1.65 on it needs the
 * command `emulation.setMediaFeaturesOverride`, which Firefox 157 lacks, so this uses an older Playwright.
 */
async function openFirefox(): Promise<Browser> {
  const { firefox } = await import("playwright-bidi") as unknown as { firefox: BrowserType };
  return firefox.launch({
    channel: "moz-firefox",
    executablePath: execSync("command -v firefox-esr || command -v firefox", { encoding: "utf8" }).trim(),
    // Tests need this machine only.
    firefoxUserPrefs: { "network.dns.disabled": true },
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" }, // Lets Playwright turn off the download of settings.
  });
}

/** The headless shell has the same engine, but draws no windows around its pages, which saves much CPU. */
export function openBrowser(): Promise<Browser> {
  return inFirefox ? openFirefox() : chromium.launch(launchOptions("chromium-headless-shell"));
}

/** A whole browser, which keeps its data in a folder. The contexts of `openBrowser` keep theirs in memory. */
export function openProfile(folder: string): Promise<BrowserContext> {
  return chromium.launchPersistentContext(folder, { ...launchOptions("chromium"), locale: "en-GB" });
}

export interface WithBuckets {
  storageBuckets?: { keys(): Promise<string[]>; open(name: string): Promise<{ indexedDB: IDBFactory }> };
}

/** The names of a site's databases and storage buckets. */
export const databasesOf = (page: Page): Promise<unknown[]> => page.evaluate(async () => [
  ...(await indexedDB.databases()).map(x => x.name), ...await (navigator as WithBuckets).storageBuckets?.keys() ?? [],
]);

/** The tables in a site's storage buckets in which a text occurs. */
export const tablesWith = (page: Page, text: string) => eventually(() => page.evaluate(async text => {
  // A logout may delete a bucket meanwhile. Its requests then fail or never end, and the search starts again.
  const result = <T>(request: IDBRequest<T>) => new Promise<T>((done, fail) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => fail(request.error!);
    setTimeout(() => fail(new Error("IndexedDB does not answer")), 5000);
  });
  const buckets = (navigator as WithBuckets).storageBuckets!;
  const found: string[] = [];
  for (const bucket of await buckets.keys()) {
    const { indexedDB } = await buckets.open(bucket);
    for (const { name } of await indexedDB.databases()) {
      const db = await result(indexedDB.open(name!));
      for (const table of db.objectStoreNames)
        if (JSON.stringify(await result(db.transaction(table).objectStore(table).getAll())).includes(text))
          found.push(table);
      db.close();
    }
  }
  return found;
}, text));
