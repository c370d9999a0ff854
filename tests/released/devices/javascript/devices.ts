// Runs the app on each persistent store of the SDK. A store is a file of the fixture's folder, named after its user.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { connect } from "../../../../web/client/src/node.js";
import { asyncStorageStore, fileStore, sqliteStore, type JournalStore } from "../../../../web/client/src/store_node.js";
import { userId } from "../../../../web/client/src/wire/ids.js";
import { Items } from "../../../../web/client/test/support/async_storage.js";
import { openDatabaseAsync } from "../../../../web/client/test/support/expo_sqlite.js";
import { openBrowser } from "../../../../web/test/browser.js";
import { bundle, serve } from "../../../../web/test/site.js";
import { timeout } from "../../../../web/test/wait.js";
import { App, sealing } from "./app.js";

type Method = Exclude<keyof App, "chat" | "close">;

export interface Device {
  call(method: Method, ...values: unknown[]): Promise<unknown>;
  /** Leaves the store in its file. */
  close(): Promise<void>;
}

/** Without a password the device depends on its stored token. */
export interface Place {
  folder: string;
  url: string;
  user: string;
  password?: string;
  /** The browser's database lies in a storage bucket, as release 0.6.0 made it with the option `erasable`. */
  inBucket?: boolean;
}

function inNode({ url, user, password }: Place, store: JournalStore, release?: () => unknown): Device {
  const app = new App(connect(url, { user, login: password ? () => ({ password }) : undefined, store, sealing }));
  return {
    call: (method, ...values) => Promise.resolve(app[method](...values as [never, never])),
    async close() {
      await app.close();
      await store.close();
      await release?.();
    },
  };
}

export async function onFile(place: Place): Promise<Device> {
  return inNode(place, await fileStore(join(place.folder, `${place.user}.store`), { cache: true }));
}

async function onSqlite(place: Place): Promise<Device> {
  const database = await openDatabaseAsync(join(place.folder, `${place.user}.db`));
  return inNode(place, await sqliteStore(database), () => database.closeAsync());
}

async function onAsyncStorage(place: Place): Promise<Device> {
  const [path, storage] = [join(place.folder, `${place.user}.json`), new Items()];
  if (existsSync(path))
    for (const [key, value] of JSON.parse(readFileSync(path, "utf8")) as [string, string][])
      storage.all.set(key, value);
  return inNode(place, await asyncStorageStore(storage, "chat"),
    () => writeFileSync(path, JSON.stringify([...storage.all])));
}

/** Runs in the page. */
async function moveIntoBucket([name, bucket]: string[]): Promise<void> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>(resolve => request.onsuccess = () => resolve(request.result));
  const { storageBuckets } = navigator as unknown as
    { storageBuckets: { open(name: string): Promise<{ indexedDB: IDBFactory }> } };
  const from = await result(indexedDB.open(name!));
  const tables = Array.from(from.objectStoreNames);
  const opening = (await storageBuckets.open(bucket!)).indexedDB.open(name!);
  opening.onupgradeneeded = () => tables.forEach(table => opening.result.createObjectStore(table));
  const to = await result(opening);
  for (const table of tables) {
    const rows = from.transaction(table).objectStore(table);
    const [keys, values] = await Promise.all([result(rows.getAllKeys()), result<unknown[]>(rows.getAll())]);
    const transaction = to.transaction(table, "readwrite");
    keys.forEach((key, i) => transaction.objectStore(table).put(values[i], key));
    await new Promise(resolve => transaction.oncomplete = resolve);
  }
  from.close();
  to.close();
  await result(indexedDB.deleteDatabase(name!));
}

/** The file has the databases as Playwright exports them, with placeholders for the addresses, whose ports vary. */
async function onIndexedDb({ folder, inBucket, ...query }: Place): Promise<Device> {
  const site = await serve({
    "/": "<script type=module src=page.js></script>",
    "/empty": "<title>empty</title>",
    "/page.js": bundle("../tests/released/devices/javascript/page.ts"),
  });
  const path = join(folder, `${query.user}.json`);
  const stored = existsSync(path) && readFileSync(path, "utf8").replaceAll("$SITE", site).replaceAll("$URL", query.url);
  const browser = await openBrowser();
  const context = await browser.newContext({ storageState: stored ? JSON.parse(stored) as never : undefined });
  const page = await context.newPage();
  if (!stored) // Playwright exports no buckets.
    await page.addInitScript("delete Navigator.prototype.storageBuckets");
  if (inBucket) {
    const name = `parley ${query.url} ${query.user}`;
    await page.goto(`${site}/empty`, { timeout });
    await page.evaluate(moveIntoBucket, [name, `parley-${userId(name)}`]);
  }
  await page.goto(`${site}/?${new URLSearchParams(query)}`, { timeout });
  return {
    call: (method, ...values) => page.evaluate(`app.${method}(...${JSON.stringify(values)})`),
    async close() {
      await page.evaluate("app.close()");
      const state = JSON.stringify(await context.storageState({ indexedDB: true }));
      writeFileSync(path, state.replaceAll(site, "$SITE").replaceAll(query.url, "$URL"));
      await browser.close();
    },
  };
}

/** By user. AsyncStorage keeps no files, and only the last message of each chat. */
export const devices = {
  file: { open: onFile, caches: true },
  sqlite: { open: onSqlite, caches: true },
  asyncstorage: { open: onAsyncStorage, caches: false },
  indexeddb: { open: onIndexedDb, caches: true },
};

/** Tokens never expire, so that the fixtures last. */
export const nodeOptions = ["--sealed", "--token-days", "0", "--web-origin", "*"];
