// The outbox as one tab sees it: adds entries to the store, and settles the promises of `send`.

import { readOutbox, tableOf, type Entry, type Store } from "../store/store.js";
import type { Tabs } from "../tabs/tabs.js";
import { ignore, randomId } from "../util/basics.js";
import { toError, type Problem } from "../wire/errors.js";
import { storedOf } from "../wire/messages.js";
import type { Stored } from "../wire/types.js";

/** Of the newest entry. It outlives a chat, because the next one may write within the same millisecond. */
let lastTime = 0;

export class Outbox {
  readonly entries = new Map<string, Entry>();
  #store: Store;
  #tabs: Tabs;
  #seals: boolean;
  #onChange: (entry: Entry) => void;
  #promises = new Map<string, [resolve: (stored: Stored) => void, reject: (error: Error) => void]>();
  /** Keys that events have changed since `load` began to read. */
  #changed: Set<string> | undefined;
  #saved: Promise<unknown>;
  #closed: Problem | undefined;

  constructor(store: Store, tabs: Tabs, seals: boolean, onChange: (entry: Entry) => void) {
    this.#store = store;
    this.#tabs = tabs;
    this.#seals = seals;
    this.#onChange = onChange;
    tabs.on("entry", entry => this.#set(entry));
    tabs.on("done", ([key, message]) => this.#remove(key, message));
    this.#saved = this.load();
  }

  add(draft: Omit<Entry, "key" | "time">): Promise<Stored> {
    const result = new Promise<Stored>((resolve, reject) => {
      if (this.#closed)
        throw toError(this.#closed);
      const time = Math.max(lastTime + 1, Date.now() * 1000);
      const key = time + randomId();
      // A copy, because the caller may change the content, and a framework's proxy cannot be stored.
      const entry = JSON.parse(JSON.stringify({ ...draft, key, time })) as Entry;
      this.#promises.set(key, [resolve, reject]);
      this.#set(entry);
      this.#saved = this.#store.save([[tableOf(entry), key, entry]]).then(() => this.#tabs.broadcast("outbox"));
      if (entry.refused)
        this.#tabs.emit("entry", entry);
      if (entry.member === "revise") // Only a refused message stays for its author.
        this.drop(key);
    });
    result.catch(ignore); // A caller need not wait: refusals are events, too.
    return result;
  }

  drop(key: string): void {
    const entry = this.entries.get(key);
    if (!entry?.refused)
      return;
    this.#saved = this.#store.save([[tableOf(entry), key]]);
    this.#tabs.broadcast("event", ["", "done", [key]]);
  }

  /** Catches up with the store. A tab misses events while it is away, and when a leader ends abruptly. */
  async load(): Promise<void> {
    const changed = this.#changed = new Set();
    await this.#saved;
    const entries = new Map((await readOutbox(this.#store, this.#seals)).map(entry => [entry.key, entry]));
    const results = new Map(await this.#store.read("results"));
    if (changed !== this.#changed)
      return;
    this.#changed = undefined;
    for (const [key, entry] of new Map([...this.entries, ...entries]))
      if (changed.has(key))
        continue;
      else if (entries.has(key))
        this.#set(entry);
      else
        this.#remove(key, results.get(key));
  }

  /** Entries stay in the store for the next chat. */
  close(problem: Problem): Promise<unknown> {
    this.#closed = problem;
    this.#promises.forEach(([, reject]) => reject(toError(problem)));
    return this.#saved;
  }

  #set(entry: Entry): void {
    lastTime = Math.max(lastTime, entry.time);
    this.#changed?.add(entry.key);
    this.entries.set(entry.key, entry);
    if (entry.refused)
      this.#promises.get(entry.key)?.[1](toError(entry.refused));
    this.#onChange(entry);
  }

  #remove(key: string, stored?: Stored): void {
    const entry = this.entries.get(key);
    const [resolve, reject] = this.#promises.get(key) ?? [];
    this.#changed?.add(key);
    this.entries.delete(key);
    this.#promises.delete(key);
    if (entry)
      this.#onChange(entry);
    if (stored)
      resolve?.(storedOf(stored));
    else
      reject?.(toError({ code: "closed", text: "another tab got the answer" }));
  }
}
