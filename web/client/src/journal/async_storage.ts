// A journal in React Native's AsyncStorage. Android cannot read a value of more than 2 MB, so records are cut up.
//
//   NAME       the range of the parts, as JSON; writing it commits a change
//   NAME 7     a part of the journal's text, in which each record ends with a line break

import { maxStoredPart } from "../limits.js";
import { openJournal, storeFailed, type Journal, type JournalStore, type Medium } from "./journal.js";

/** The part of `@react-native-async-storage/async-storage` that the store uses. */
export interface AsyncStorage {
  getItem(key: string): Promise<string | null>;
  setItem(key: string, value: string): Promise<void>;
  removeItem(key: string): Promise<void>;
}

interface Parts {
  first: number;
  end: number;
  /** The parts from here to `first` were replaced, and a crash may have left them. */
  stale: number;
}

/** The names of the stores that this app has open. */
const inUse = new Set<string>();

/** A part must not end within an emoji. */
const partPattern = new RegExp(`[^]{1,${maxStoredPart}}(?:[\\udc00-\\udfff])?`, "g");

class JournalItems implements Medium {
  #parts: Parts = { first: 0, end: 0, stale: 0 };

  constructor(readonly name: string, private readonly storage: AsyncStorage) {}

  async load(): Promise<string[]> {
    const range = await this.storage.getItem(this.name);
    const { first, end, stale } = this.#parts = range === null ? this.#parts : JSON.parse(range) as Parts;
    if (![first, end, stale].every(Number.isInteger))
      throw new Error("it is damaged, or is no store of this library");
    let text = "";
    for (let at = first; at < end; ++at) {
      const part = await this.storage.getItem(`${this.name} ${at}`);
      if (part === null)
        throw new Error(`part ${at} is missing`);
      text += part;
    }
    if (text && !text.endsWith("\n"))
      throw new Error(`part ${end - 1} is damaged`);
    return text.split("\n").slice(0, -1);
  }

  append(record: string): Promise<void> {
    return this.#write(record, this.#parts.first);
  }

  async replace(record: string): Promise<void> {
    await this.#write(record, this.#parts.end);
    const parts = this.#parts;
    for (; parts.stale < parts.first; ++parts.stale)
      await this.storage.removeItem(`${this.name} ${parts.stale}`);
    let beyond = parts.end; // A write that failed may have left parts there.
    while (await this.storage.getItem(`${this.name} ${beyond}`) !== null)
      ++beyond;
    while (beyond-- > parts.end)
      await this.storage.removeItem(`${this.name} ${beyond}`);
  }

  release(): Promise<void> {
    inUse.delete(this.name);
    return Promise.resolve();
  }

  async #write(record: string, first: number): Promise<void> {
    const parts = { ...this.#parts, first };
    for (const part of `${record}\n`.match(partPattern)!)
      await this.storage.setItem(`${this.name} ${parts.end++}`, part);
    await this.storage.setItem(this.name, JSON.stringify(parts));
    this.#parts = parts;
  }
}

/**
 * Opens the store of this name, or a new one. Give each user a name of their own. It rejects with `store_failed` if
 * the store is damaged or open already. A write that fails ends the chat with that code.
 */
export const asyncStorageStore: (storage: AsyncStorage, name: string) => Promise<JournalStore> = journalIn;

export async function journalIn(storage: AsyncStorage, name: string): Promise<Journal> {
  const key = `parley ${encodeURIComponent(name)}`;
  if (inUse.has(key))
    throw storeFailed(key, "opened", "this app has it open already");
  inUse.add(key);
  return openJournal(new JournalItems(key, storage));
}
