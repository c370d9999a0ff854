// A store that keeps its rows in memory, and a journal of their changes on a medium that outlives the program.

import { memory, ParleyError, type Change, type Store, type Table } from "../index.js";
import { minJournalLength } from "../limits.js";
import { cacheTables, optionalTables } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { preload } from "./preload.js";

/** Holds a list of records. Each call changes it completely or not at all, also in a crash. */
export interface Medium {
  /** Names the medium in errors. */
  name: string;
  /** Returns the records, oldest first. Throws if one of them is damaged. */
  load(): Promise<string[]>;
  append(record: string): Promise<void>;
  /** Replaces all records by this one. */
  replace(record: string): Promise<void>;
  release(): Promise<void>;
  /** Keeps the table `parts` outside the journal. */
  parts?: {
    read(key: string): Promise<Uint8Array[]>;
    save(key?: string, bytes?: Uint8Array): Promise<void>;
  };
}

export interface JournalStore extends Store {
  /** Lets another program open the store. Close the chat first. */
  close(): Promise<void>;
}

/** Returns the error with which a store ends its chat. */
export const storeFailed = (name: string, action: string, cause: unknown): ParleyError => new ParleyError(
  "store_failed", `the store ${name} cannot be ${action}: ${cause instanceof Error ? cause.message : String(cause)}`);

export class Journal implements JournalStore {
  readonly optionalTables: Table[];
  /** @internal */
  readonly preload: Store["preload"];
  /** These stay in memory. No other program shares the terms. */
  readonly #unsaved: Table[];
  readonly #medium: Medium;
  readonly #rows = memory();
  /** The rows that the medium has, by table and key. */
  readonly #saved = new Map<string, Change>();
  /** The characters that may be appended before the journal is replaced by its rows. */
  #room = 0;
  #turn: Promise<unknown> = Promise.resolve();
  /** After a failed write the content of the medium is in doubt, so no other write follows. */
  #failure: ParleyError | undefined;
  #closed: Promise<void> | undefined;

  constructor(medium: Medium, keepsCache: boolean) {
    this.#medium = medium;
    this.#unsaved = ["terms", ...keepsCache ? [] : cacheTables, ...medium.parts ? [] : ["parts"] as const];
    this.optionalTables = optionalTables.filter(table => !this.#unsaved.includes(table));
    this.preload = keepsCache ? preload : undefined;
  }

  /** The changes that fill an empty store with the saved rows. */
  get content(): Change[] {
    return [...this.#saved.values()];
  }

  async load(): Promise<void> {
    for (const record of await this.#medium.load()) {
      const changes = this.#lasting(JSON.parse(record) as Change[]);
      this.#note(changes);
      await this.#rows.save(changes);
    }
  }

  read: Store["read"] = (table, prefix) => this.#inTurn(() => table === "parts" && prefix && this.#medium.parts
    ? this.#medium.parts.read(prefix) as Promise<never[]> : this.#rows.read(table, prefix));

  save(changes: Change[], fence?: string): Promise<boolean> {
    return this.#inTurn(async () => {
      if (this.#failure)
        throw this.#failure;
      if (!await this.#rows.save([], fence))
        return false;
      for (const [table, key, value] of changes)
        if (table === "parts")
          await this.#medium.parts?.save(key, value);
      changes = changes.filter(([table]) => table !== "parts");
      await this.#write(this.#lasting(changes)).catch((cause: unknown) => {
        throw this.#failure = storeFailed(this.#medium.name, "written", cause);
      });
      return this.#rows.save(changes);
    });
  }

  close(): Promise<void> {
    return this.#closed ??= this.#inTurn(async () => {
      if (this.#room && !this.#failure && !this.#unsaved.includes("messages")) // Erased messages leave the medium.
        await this.#compact().catch(ignore);
      this.#failure = storeFailed(this.#medium.name, "written", "it is closed");
      return this.#medium.release();
    });
  }

  #lasting(changes: Change[]): Change[] {
    return changes.filter(([table]) => !this.#unsaved.includes(table));
  }

  #inTurn<T>(job: () => Promise<T>): Promise<T> {
    return this.#turn = this.#turn.then(job, job);
  }

  /** The first write replaces the journal, and so does the emptying of a table, which must leave nothing behind. */
  async #write(changes: Change[]): Promise<void> {
    if (!changes.length)
      return;
    this.#note(changes);
    const record = JSON.stringify(changes.map(change => change.filter(part => part !== undefined)));
    if ((this.#room -= record.length) > 0 && changes.every(([, key]) => key))
      return this.#medium.append(record);
    await this.#compact();
  }

  async #compact(): Promise<void> {
    const all = JSON.stringify(this.content);
    this.#room = Math.max(all.length, minJournalLength);
    await this.#medium.replace(all);
  }

  #note(changes: Change[]): void {
    for (const change of changes) {
      const [table, key, value] = change;
      if (!key)
        this.#saved.forEach(([other], name) => other === table && this.#saved.delete(name));
      else if (value === undefined)
        this.#saved.delete(`${table} ${key}`);
      else
        this.#saved.set(`${table} ${key}`, change);
    }
  }
}

/** Rejects with `store_failed`, and changes nothing, if the medium cannot be read or is damaged. */
export async function openJournal(medium: Medium, keepsCache = false): Promise<Journal> {
  const journal = new Journal(medium, keepsCache);
  await journal.load().catch(async (cause: unknown) => {
    await medium.release().catch(ignore);
    throw storeFailed(medium.name, "read", cause);
  });
  return journal;
}
