// A store that keeps its rows in memory, and a journal of their changes on a medium that outlives the program.

import { memory, ParleyError, type Change, type Store, type Table } from "../index.js";
import { minJournalLength } from "../limits.js";
import { ignore } from "../util/basics.js";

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
}

export interface JournalStore extends Store {
  /** Lets another program open the store. Close the chat first. */
  close(): Promise<void>;
}

/** The message cache can be read from the node again, and no other program shares the terms. */
const unsaved: Table[] = ["messages", "size", "terms"];

/** Returns the error with which a store ends its chat. */
export const storeFailed = (name: string, action: string, cause: unknown): ParleyError => new ParleyError(
  "store_failed", `the store ${name} cannot be ${action}: ${cause instanceof Error ? cause.message : String(cause)}`);

class Journal implements JournalStore {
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

  constructor(medium: Medium) {
    this.#medium = medium;
  }

  async load(): Promise<void> {
    for (const record of await this.#medium.load()) {
      const changes = JSON.parse(record) as Change[];
      this.#note(changes);
      await this.#rows.save(changes);
    }
  }

  read: Store["read"] = (table, prefix) => this.#inTurn(() => this.#rows.read(table, prefix));

  save(changes: Change[], fence?: string): Promise<boolean> {
    return this.#inTurn(async () => {
      if (this.#failure)
        throw this.#failure;
      if (!await this.#rows.save([], fence))
        return false;
      await this.#write(changes.filter(([table]) => !unsaved.includes(table))).catch((cause: unknown) => {
        throw this.#failure = storeFailed(this.#medium.name, "written", cause);
      });
      return this.#rows.save(changes);
    });
  }

  close(): Promise<void> {
    return this.#closed ??= this.#inTurn(() => {
      this.#failure = storeFailed(this.#medium.name, "written", "it is closed");
      return this.#medium.release();
    });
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
    if ((this.#room -= record.length) >= 0 && changes.every(([, key]) => key))
      return this.#medium.append(record);
    const all = JSON.stringify([...this.#saved.values()]);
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
export async function openJournal(medium: Medium): Promise<JournalStore> {
  const journal = new Journal(medium);
  await journal.load().catch(async (cause: unknown) => {
    await medium.release().catch(ignore);
    throw storeFailed(medium.name, "read", cause);
  });
  return journal;
}
