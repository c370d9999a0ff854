// The JavaScript library as React Native gets it, but in Node: the entry for browsers, and a store on SQLite.

import "../../../web/client/test/support/like_native.js";

import { connect } from "../../../web/client/src/index.js";
import { lock } from "../../../web/client/src/journal/file_lock.js";
import { storeFailed } from "../../../web/client/src/journal/journal.js";
import { sqliteStore, type JournalStore } from "../../../web/client/src/store.js";
import { openDatabaseAsync } from "../../../web/client/test/support/expo_sqlite.js";
import { serve } from "./serve.js";

/** A phone runs an app once. Here a lock stands for that. */
async function openStore(path: string): Promise<JournalStore> {
  const unlock = await lock(`${path}-app`)
    .catch((cause: unknown) => Promise.reject(storeFailed(path, "opened", cause)));
  const database = await openDatabaseAsync(path);
  const release = () => database.closeAsync().then(unlock);
  const store = await sqliteStore(database).catch(async (error: unknown) => {
    await release();
    throw error;
  });
  const close = store.close.bind(store);
  let closed: Promise<void> | undefined;
  return Object.assign(store, { close: () => closed ??= close().then(release) });
}

await serve({ name: "JavaScript as in React Native", connect, openStore });
