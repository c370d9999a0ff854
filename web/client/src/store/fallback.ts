// A store that never fails: if the real one is missing, full or broken, a copy in memory takes over.
// Only a store that asks for it with `store_failed` ends the chat instead.

import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import type { ParleyError } from "../wire/errors.js";
import { memory } from "./memory.js";
import {
  clearing, sealingTables, StoreDeleted, userTables, type Change, type Entry, type Rows, type Store, type Table,
} from "./store.js";

export class FallbackStore
  extends Emitter<{ saved: Change[]; failed: undefined; deleted: undefined; ended: ParleyError }> implements Store {
  failed = false;
  /** Has the changes of all tabs, so that any of them can lead without the real store. */
  readonly copy = memory();
  #real: Promise<Store>;

  constructor(open: () => Store) {
    super();
    this.#real = Promise.resolve().then(open);
  }

  async read<T extends Table>(table: T, prefix?: string): Promise<Rows[T][]> {
    const rows = await this.#attempt(store => store.read(table, prefix));
    if (rows && ["identity", "cursors", "outbox", "sealed_outbox"].includes(table))
      void this.copy.save([[table],
        ...rows.map(row => [table, (row as Entry).key ?? (row as Rows["cursors"])[0] ?? "me", row])] as Change[]);
    return rows ?? this.copy.read(table, prefix);
  }

  async save(changes: Change[], fence?: string): Promise<boolean> {
    if (await this.#attempt(store => store.save(changes, fence)) === false)
      return false;
    const copied = changes.filter(([table]) => table !== "keys" && (this.failed || table !== "messages"));
    void this.copy.save(copied);
    this.emit("saved", copied);
    return true;
  }

  /** Deletes the user's data, also from a store that has failed. */
  async clear(): Promise<void> {
    for (const tables of [userTables, sealingTables]) { // A program's own store may lack the second ones.
      void this.copy.save(clearing(tables));
      await this.#real.then(store => store.save(clearing(tables))).catch(ignore);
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
      await store.save(clearing(userTables));
      await store.save([["identity", "me", identity && { ...identity, since: 0 }]]);
      await store.save([["sealed_outbox"]]);
    }).catch(ignore);
  }

  async #attempt<T>(action: (store: Store) => Promise<T>): Promise<T | void> {
    if (!this.failed)
      return this.#real.then(action).catch((error?: ParleyError) => error instanceof StoreDeleted
        ? this.emit("deleted", undefined) : error?.code === "store_failed" ? this.emit("ended", error) : this.fail());
  }
}
