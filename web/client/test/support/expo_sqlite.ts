// A double of expo-sqlite's asynchronous API, over SQLite in WebAssembly. Its databases are real files.

import { rmSync } from "node:fs";
import { setImmediate } from "node:timers/promises";

import sqlite from "node-sqlite3-wasm";

import type { SqliteDatabase } from "../../src/store.js";

export interface Database extends SqliteDatabase {
  closeAsync(): Promise<void>;
}

/** Native code answers in a later turn. */
const later = <T>(action: () => T): Promise<T> => setImmediate().then(action);

/** Takes a path or `:memory:`. As on a phone, only one process may use it at a time. */
export const openDatabaseAsync = (databasePath: string): Promise<Database> => later(() => {
  rmSync(`${databasePath}.lock`, { force: true, recursive: true }); // This build's lock outlives a killed process.
  const database = new sqlite.Database(databasePath);
  database.exec("PRAGMA locking_mode = EXCLUSIVE"); // It has no shared memory for a write-ahead log.
  const execAsync = (source: string) => later(() => database.exec(source));
  return {
    databasePath, execAsync,
    runAsync: (source, params) => later(() => database.run(source, params)),
    getAllAsync: (source, params) => later(() => database.all(source, params) as never[]),
    withTransactionAsync: task => execAsync("BEGIN").then(task).then(() => execAsync("COMMIT"))
      .finally(() => database.inTransaction && database.exec("ROLLBACK")),
    closeAsync: () => later(() => database.close()),
  };
});
