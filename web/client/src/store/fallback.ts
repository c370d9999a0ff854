// A store that never fails: if the real one is missing, full or broken, a copy in memory takes over.
// Only a store that asks for it with `store_failed` ends the chat instead. The copy also has the optional tables that
// the real store lacks.

import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { ParleyError } from "../wire/errors.js";
import { memory } from "./memory.js";
import {
  cacheTables, clearing, optionalTables, sealingTables, StoreDeleted, userTables, type Change, type Entry, type Rows,
  type Store, type Table,
} from "./store.js";

export class FallbackStore
  extends Emitter<{ saved: Change[]; failed: undefined; deleted: undefined; ended: ParleyError }> implements Store {
  failed = false;
  /** Has the changes of all tabs, so that any of them can lead without the real store. */
  readonly copy = memory();
  #real: Promise<Store>;
  #lacking = optionalTables;
  /** For each running read, the changes since it began. Its rows must not undo them in the copy. */
  #reads = new Set<Change[]>();

  constructor(open: () => Store, user?: string) {
    super();
    this.#real = Promise.resolve().then(open).then(async store => {
      const [{ user: owner = user } = {}] = await store.read("identity");
      if (owner !== user)
        throw new ParleyError("store_failed", `the store belongs to the user ${owner}`);
      this.#lacking = optionalTables.filter(table => !store.optionalTables?.includes(table));
      return store;
    });
  }

  /** Whether the real store has this table. It is known after the first read or write. */
  keeps(table: Table): boolean {
    return !this.failed && this.#has(table);
  }

  async read<T extends Table>(table: T, prefix?: string): Promise<Rows[T][]> {
    const meanwhile: Change[] = [];
    this.#reads.add(meanwhile);
    const rows = await this.#attempt(store => (this.#has(table) ? store : this.copy).read(table, prefix));
    this.#reads.delete(meanwhile);
    const isCopied = this.#has(table) && ["identity", "cursors", "outbox", "sealed_outbox", "uploads"].includes(table);
    if (rows && isCopied) // A store that has failed meanwhile may have been emptied.
      void this.copy.save([...this.failed ? [] : [[table]],
        ...rows.map(row => [table, (row as Entry).key ?? (row as Rows["cursors"])[0] ?? "me", row]),
        ...meanwhile.filter(([x]) => x === table)] as Change[]);
    return !rows || (isCopied && this.failed) ? this.copy.read(table, prefix) : rows;
  }

  /** Takes changes that any tab has saved. */
  saveToCopy(changes: Change[]): void {
    void this.copy.save(changes);
    this.#reads.forEach(meanwhile => changes.forEach(x => meanwhile.push(x)));
  }

  async save(changes: Change[], fence?: string): Promise<boolean> {
    if (await this.#attempt(store => this.#saveTo(store, changes, fence)) === false)
      return false;
    const copied = changes.filter(([table]) =>
      table !== "keys" && (this.failed || (this.#has(table) && !cacheTables.includes(table))));
    this.saveToCopy(copied);
    this.emit("saved", copied);
    return true;
  }

  /** For copies of files, without which the chat can go on. */
  saveIfItFits(changes: Change[]): Promise<boolean> {
    return this.#real.then(store => !this.failed && store.save(changes)).catch(() => false);
  }

  /** Deletes the user's data, also from a store that has failed. */
  async clear(): Promise<void> {
    for (const tables of [[...userTables, ...optionalTables], sealingTables]) { // An app's store may lack the last.
      this.saveToCopy(clearing(tables));
      await this.#real.then(store => this.#saveTo(store, clearing(tables))).catch(ignore);
    }
  }

  /** A database keeps deleted rows in its files until it is deleted itself. */
  async delete(): Promise<void> {
    await this.#real.then(store => store.delete?.()).catch(ignore);
  }

  fail(): void {
    if (this.failed)
      return;
    this.failed = true;
    this.emit("failed", undefined);
    // Rows that are no longer updated would send and hand over messages again after a reload.
    // Only the login and the keys stay.
    this.#real.then(async store => {
      const [identity] = await this.copy.read("identity");
      await store.save(clearing([...userTables, ...store.optionalTables ?? []]));
      await store.save([["identity", "me", identity && { ...identity, since: 0, listed: undefined }]]);
      await store.save([["sealed_outbox"]]);
    }).catch(ignore);
  }

  #has(table: Table): boolean {
    return !this.#lacking.includes(table);
  }

  #saveTo(store: Store, changes: Change[], fence?: string): Promise<boolean> {
    void this.copy.save(changes.filter(([table]) => !this.#has(table)));
    return store.save(changes.filter(([table]) => this.#has(table)), fence);
  }

  async #attempt<T>(action: (store: Store) => Promise<T>): Promise<T | void> {
    if (!this.failed)
      return this.#real.then(action).catch((error?: ParleyError) => error instanceof StoreDeleted
        ? this.emit("deleted", undefined) : error?.code === "store_failed" ? this.emit("ended", error) : this.fail());
  }
}
