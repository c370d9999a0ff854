// The leading tab's writes: batched, in order, and fenced. Once another tab has begun a later term, no write of
// this one succeeds. Nothing leaves before it is written, so two tabs never use the same counter.

import { keptTerms } from "../limits.js";
import type { Change, Store } from "./store.js";

export class Writer {
  #store: Store;
  #onFenced: () => void;
  #term = 0;
  #batch: Map<string, Change> | undefined;
  #written = Promise.resolve(true);
  #stopped = false;

  constructor(store: Store, onFenced: () => void) {
    this.#store = store;
    this.#onFenced = onFenced;
  }

  /** Begins a term. What is read afterwards includes all writes of earlier leaders. */
  async claim(): Promise<boolean> {
    this.#term = Math.max(0, ...await this.#store.read("terms"));
    const next = this.#term + 1;
    const claimed = await this.write(["terms", `${next}`, next], ["terms", `${next - keptTerms}`]);
    this.#term = next;
    return claimed;
  }

  /** Resolves when these changes and all earlier ones are saved. False: this tab leads no more. */
  write(...changes: Change[]): Promise<boolean> {
    if (!this.#batch) {
      this.#batch = new Map();
      this.#written = this.#written.then(() => this.#commit());
    }
    for (const change of changes) {
      const row = `${change[0]} ${change[1] ?? ""}`;
      this.#batch.delete(row); // It must follow an emptying of its table.
      this.#batch.set(row, change);
    }
    return this.#written;
  }

  /** Runs `action` when all changes so far are saved, if this tab still leads. */
  after(action: () => unknown): void {
    void this.write().then(saved => saved && action());
  }

  async stop(): Promise<void> {
    await this.#written;
    this.#stopped = true;
  }

  async #commit(): Promise<boolean> {
    const changes = [...this.#batch!.values()];
    this.#batch = undefined;
    if (!this.#stopped && !await this.#store.save(changes, `${this.#term + 1}`)) {
      this.#stopped = true;
      this.#onFenced();
    }
    return !this.#stopped;
  }
}
