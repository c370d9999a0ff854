// A store in a database of expo-sqlite. It reads rows when they are needed, so its size does not slow a start.

import { memory, type Change, type ParleyError, type Store } from "../index.js";
import { clearing, optionalTables } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { journalIn, type AsyncStorage } from "./async_storage.js";
import { storeFailed, type Journal, type JournalStore } from "./journal.js";
import { withMedia } from "./media_store.js";
import { preload } from "./preload.js";

type Value = string | Uint8Array | null;

/** The part of expo-sqlite's `SQLiteDatabase` that the store uses. */
export interface SqliteDatabase {
  readonly databasePath: string;
  execAsync(source: string): Promise<void>;
  runAsync(source: string, params: Value[]): Promise<unknown>;
  getAllAsync<T>(source: string, params: Value[]): Promise<T[]>;
  withTransactionAsync(task: () => Promise<void>): Promise<void>;
}

export interface SqliteOptions {
  /** The arguments of an earlier `asyncStorageStore`. A new database takes its rows, and empties it. */
  takeOver?: { storage: AsyncStorage; name: string };
}

const settings = `PRAGMA auto_vacuum = FULL; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
  PRAGMA secure_delete = ON`;

// DO NOT CHANGE: a key is the name of a table, a blank and the row's key. A value is JSON, or the bytes of a part.
const schema = "CREATE TABLE parley_rows (key TEXT PRIMARY KEY, value NOT NULL)";

/** The write-ahead log has deleted rows until this runs. */
const emptyLog = "PRAGMA wal_checkpoint(TRUNCATE)";

/** Each statement costs three calls of native code. Every SQLite takes 999 parameters. */
const rowsPerStatement = 400;

const startingWith = (prefix: string) => [prefix, `${prefix}\x7f`];

const slicesOf = <T>(rows: T[]): T[][] => Array.from({ length: Math.ceil(rows.length / rowsPerStatement) },
  (_, at) => rows.slice(at * rowsPerStatement, (at + 1) * rowsPerStatement));

/** The paths of the databases that this app uses as stores. */
const inUse = new Set<string>();

class SqliteStore implements JournalStore {
  readonly optionalTables = optionalTables;
  readonly preload = preload;
  readonly #database: SqliteDatabase;
  /** No other program shares them. */
  readonly #terms = memory();
  #turn: Promise<unknown> = Promise.resolve();
  /** Later writes build on one that has failed, so none follows. */
  #failure: ParleyError | undefined;
  #closed: Promise<void> | undefined;

  constructor(database: SqliteDatabase) {
    this.#database = database;
  }

  /** The earlier store is emptied last, so after a kill the next start finishes the move. */
  async open(earlier?: Journal): Promise<void> {
    const database = this.#database;
    const content = earlier?.content ?? [];
    await database.execAsync(`${settings}; ${emptyLog}`);
    if (!(await database.getAllAsync("SELECT 1 FROM sqlite_master WHERE name = 'parley_rows'", []))[0])
      await database.withTransactionAsync(() => database.execAsync(schema).then(() => this.#write(content)));
    if (earlier && (await earlier.read("identity"))[0]?.word === (await this.read("identity"))[0]?.word)
      await earlier.save(clearing([...new Set(content.map(([table]) => table))]));
  }

  read: Store["read"] = (table, prefix = "") => this.#inTurn("read", async () => {
    if (table === "terms")
      return this.#terms.read(table, prefix);
    const rows = await this.#database.getAllAsync<{ value: Value }>(
      "SELECT value FROM parley_rows WHERE key >= ? AND key < ?", startingWith(`${table} ${prefix}`));
    return rows.map(({ value }) => (typeof value === "string" ? JSON.parse(value) : value) as never);
  });

  save(changes: Change[], fence?: string): Promise<boolean> {
    const lasting = changes.filter(([table]) => table !== "terms");
    return this.#inTurn("written", async () => {
      if (this.#failure)
        throw this.#failure;
      if (!await this.#terms.save(changes.filter(([table]) => table === "terms"), fence))
        return false;
      if (lasting[0])
        await this.#database.withTransactionAsync(() => this.#write(lasting)).catch((cause: unknown) => {
          throw lasting[0]![0] === "parts" ? cause // A file that does not fit is sent without a copy.
            : this.#failure = storeFailed(this.#database.databasePath, "written", cause);
        });
      if (lasting.some(([, key]) => !key))
        await this.#database.execAsync(emptyLog).catch(ignore);
      return true;
    });
  }

  close(): Promise<void> {
    return this.#closed ??= this.#inTurn("closed", async () => {
      this.#failure = storeFailed(this.#database.databasePath, "written", "it is closed");
      await this.#database.execAsync(emptyLog).catch(ignore);
      inUse.delete(this.#database.databasePath);
    });
  }

  /** A transaction of expo-sqlite includes every query that runs meanwhile, so calls take turns. */
  #inTurn<T>(action: string, job: () => Promise<T>): Promise<T> {
    return this.#turn = this.#turn.then(job, job).catch((cause: unknown) => {
      throw this.#failure ?? storeFailed(this.#database.databasePath, action, cause);
    });
  }

  async #write(changes: Change[]): Promise<void> {
    const database = this.#database;
    const rows = new Map<string, Value>();
    for (const [table, key, value] of changes)
      if (key) {
        rows.set(`${table} ${key}`, value === undefined ? null : table === "parts" ? value : JSON.stringify(value));
      } else {
        rows.forEach((_, name) => name.startsWith(`${table} `) && rows.delete(name));
        await database.runAsync("DELETE FROM parley_rows WHERE key >= ? AND key < ?", startingWith(`${table} `));
      }
    for (const keys of slicesOf([...rows.keys()].filter(key => !rows.get(key))))
      await database.runAsync(`DELETE FROM parley_rows WHERE key IN (${keys.map(() => "?").join()})`, keys);
    for (const some of slicesOf([...rows].filter(([, value]) => value)))
      await database.runAsync(`REPLACE INTO parley_rows VALUES ${some.map(() => "(?, ?)").join()}`, some.flat());
  }
}

/**
 * Opens the store in this database, which nothing else may use. Give each user a database of their own. It rejects with
 * `store_failed` if the database is damaged or is a store already. A write that fails ends the chat with that code.
 * Closing the store leaves the database open.
 */
export async function sqliteStore(database: SqliteDatabase, { takeOver }: SqliteOptions = {}): Promise<JournalStore> {
  if (typeof database?.getAllAsync !== "function")
    throw new TypeError("sqliteStore takes the result of `await openDatabaseAsync(name)`");
  const path = database.databasePath;
  if (inUse.has(path))
    throw storeFailed(path, "opened", "this app has it open already");
  if (path !== ":memory:")
    inUse.add(path);
  try {
    const store = new SqliteStore(database);
    const earlier = takeOver && await journalIn(takeOver.storage, takeOver.name);
    await store.open(earlier).finally(() => earlier?.close());
    return await withMedia(store);
  } catch (cause) {
    inUse.delete(path);
    throw storeFailed(path, "opened", cause);
  }
}
