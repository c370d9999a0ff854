// A connection to an IndexedDB database. Browsers close connections, as Safari does in background pages, so it is
// opened again on demand.
//
// Firefox and Safari keep each database in a file of its own. Chromium keeps all of a site in one LevelDB, where a
// deleted database stays readable until some later compaction. There only a storage bucket is a folder of its own.

import { ignore } from "../util/basics.js";
import { onPage } from "../util/page.js";
import { userId } from "../wire/ids.js";
import { StoreDeleted } from "./store.js";

interface StorageBuckets {
  open(name: string): Promise<{ indexedDB: IDBFactory }>;
  keys(): Promise<string[]>;
  delete(name: string): Promise<void>;
}

export class Database {
  #name: string;
  #tables: string[];
  #buckets = (navigator as { storageBuckets?: StorageBuckets }).storageBuckets;
  #connection: Promise<IDBDatabase> | undefined;
  /** Only the first connection may create the database. A later one would undo a logout in another tab. */
  #existed = false;
  #deleted = false;

  constructor(name: string, tables: string[]) {
    this.#name = name;
    this.#tables = tables;
  }

  /** Passes a new transaction to `use`, in the order of the calls. Rejects with StoreDeleted after a deletion. */
  async run<T>(tables: string[], mode: IDBTransactionMode, use: (transaction: IDBTransaction) => Promise<T>,
    isRepeat = false): Promise<T> {
    const connection = this.#connection ??= this.#open();
    const db = await connection;
    let transaction;
    try {
      transaction = db.transaction(tables, mode);
    } catch (error) {
      if (isRepeat || (error as Error).name !== "InvalidStateError")
        throw error;
      if (connection === this.#connection)
        this.#connection = undefined;
      return this.run(tables, mode, use, true);
    }
    return use(transaction);
  }

  /** Removes the database from the disk. This may wait for the connections of other tabs to close. */
  async delete(): Promise<void> {
    const db = await this.#connection?.catch(ignore);
    this.#deleted = true;
    db?.close();
    await Promise.all([this.#buckets?.delete(this.#bucket), resultOf(indexedDB.deleteDatabase(this.#name))]);
  }

  /** The name of a bucket has at most 64 letters, digits and hyphens. */
  get #bucket(): string {
    return `parley-${userId(this.#name)}`;
  }

  /** A database that exists outside the bucket stays there, with its login and its unsent messages. */
  async #factory(): Promise<IDBFactory> {
    const buckets = this.#buckets;
    if (!buckets || (await indexedDB.databases()).some(({ name }) => name === this.#name))
      return indexedDB;
    if (this.#existed && !(await buckets.keys()).includes(this.#bucket))
      throw new StoreDeleted();
    return (await buckets.open(this.#bucket)).indexedDB;
  }

  async #open(): Promise<IDBDatabase> {
    if (this.#deleted)
      throw new StoreDeleted();
    const opening = (await this.#factory()).open(this.#name);
    opening.onupgradeneeded = () => {
      this.#deleted = this.#existed;
      if (this.#deleted)
        opening.transaction!.abort();
      else
        this.#tables.forEach(table => opening.result.createObjectStore(table));
    };
    const db = await resultOf(opening).catch((error: unknown) => {
      throw this.#deleted ? new StoreDeleted() : error;
    });
    this.#existed = true;
    const open = new AbortController();
    const close = () => {
      open.abort();
      db.close();
    };
    db.onclose = close;
    db.onversionchange = ({ newVersion }) => {
      this.#deleted ||= newVersion === null;
      close();
    };
    onPage("freeze", close, open.signal); // The connection of a frozen page would hold up a deletion.
    return db;
  }
}

export const resultOf = <T>(request: IDBRequest<T>): Promise<T> => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error!);
});
