// The JavaScript library as React Native gets it, but in Node: the entry for browsers, and AsyncStorage.

import "../../../web/client/test/support/like_native.js";

import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { connect } from "../../../web/client/src/index.js";
import { lock } from "../../../web/client/src/journal/file_lock.js";
import { storeFailed } from "../../../web/client/src/journal/journal.js";
import { asyncStorageStore, type AsyncStorage, type JournalStore } from "../../../web/client/src/store.js";
import { serve } from "./serve.js";

/** A double of AsyncStorage, with a file for each item. */
const storageIn = (folder: string): AsyncStorage => ({
  getItem: key => readFile(join(folder, key), "utf8").catch(() => null),
  setItem: (key, value) =>
    writeFile(join(folder, "new"), value).then(() => rename(join(folder, "new"), join(folder, key))),
  removeItem: key => rm(join(folder, key), { force: true }),
});

/** A phone runs an app once. Here a lock stands for that. */
async function openStore(folder: string): Promise<JournalStore> {
  await mkdir(folder, { recursive: true });
  const unlock = await lock(folder).catch((cause: unknown) => Promise.reject(storeFailed(folder, "opened", cause)));
  const store = await asyncStorageStore(storageIn(folder), "chat").catch(async (error: unknown) => {
    await unlock();
    throw error;
  });
  const close = store.close.bind(store);
  return Object.assign(store, { close: () => close().then(unlock) });
}

await serve({ name: "JavaScript as in React Native", connect, openStore });
