// The outbox as one tab sees it: adds entries to the store, and settles the promises of `send`.

import type { Phase } from "../device/contract.js";
import type { Attachment, Progress } from "../files/upload.js";
import { keptRefusals, listRetryAfter, maxOutbox } from "../limits.js";
import { sweepCopies } from "../store/copies.js";
import type { FallbackStore } from "../store/fallback.js";
import { readOutbox, tableOf, type Change, type Entry } from "../store/store.js";
import type { Tabs } from "../tabs/tabs.js";
import { reasonOf } from "../util/abort.js";
import { delay, getOrAdd, ignore, randomId } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { fileProblem, toError, type ParleyError, type Problem } from "../wire/errors.js";
import { pick, storedOf } from "../wire/messages.js";
import type { Stored } from "../wire/types.js";
import type { Prepare, Uploads } from "./uploads.js";

export interface FileHandling extends Progress {
  /** Changes each file before it is copied, as to scale a photo. The message keeps its place meanwhile. */
  prepare?: Prepare;
}

/** A call of this tab that waits for its entry. */
interface Caller extends Progress {
  resolve(stored: Stored): void;
  reject(error: unknown): void;
}

const revoked: Problem = { code: "revoked", text: "this device was logged out: log in again to write" };

const leftUnconfirmed: Problem = {
  code: "closed",
  text: "the chat was closed before the node confirmed this message; it stays in the store for the next chat",
};

/** Of the newest entry. It outlives a chat, because the next one may write within the same millisecond. */
let lastTime = 0;

export class Outbox extends Emitter<{ change: Entry }> {
  readonly entries = new Map<string, Entry>();
  /** The same by conversation. */
  readonly queues = new Map<string, Map<string, Entry>>();
  /** By key, for the entries whose files are on their way. */
  readonly progress = new Map<string, [Phase, number]>();
  /** Until an entry is refused, nobody need search a long outbox for one. */
  hasRefused = false;
  #store: FallbackStore;
  #tabs: Tabs;
  #uploads: Uploads;
  #seals: boolean;
  #callers = new Map<string, Caller>();
  /** Keys that events have changed since `load` began to read. */
  #changed: Set<string> | undefined;
  #saved: Promise<unknown> | undefined;
  /** The copying and deleting of files, and the saving of read marks. */
  #work: Promise<unknown>;
  #closed: Problem | undefined;
  #isRevoked = false;

  constructor(store: FallbackStore, tabs: Tabs, uploads: Uploads, seals: boolean) {
    super();
    this.#store = store;
    this.#tabs = tabs;
    this.#uploads = uploads;
    this.#seals = seals;
    tabs.on("state", state => {
      if (state.name !== "connecting")
        this.#isRevoked = state.revoked ?? state.code === "revoked";
    });
    tabs.on("entry", entry => this.#set(entry));
    tabs.on("done", event => this.#remove(...event));
    tabs.on("progress", ([key, phase, fraction]) => {
      const entry = this.entries.get(key);
      if (entry?.files !== "waiting")
        return;
      this.progress.set(key, [phase, fraction]);
      this.emit("change", entry);
      this.#callers.get(key)?.[phase === "preparing" ? "onPrepare" : "onProgress"]?.(fraction);
    });
    this.#work = sweepCopies(store);
  }

  /** Why the outbox takes no new entries. */
  get refusal(): Problem | undefined {
    return this.#closed ?? (this.#isRevoked ? revoked : undefined);
  }

  add(draft: Omit<Entry, "key" | "time">, files: Attachment[] = [], handling: FileHandling = {}): Promise<Stored> {
    const { signal, prepare } = handling;
    const time = Math.max(lastTime + 1, Date.now() * 1000);
    const key = time + randomId();
    const cancel = () => void this.cancel(key).catch(ignore);
    const result = new Promise<Stored>((resolve, reject) => {
      if (this.refusal)
        throw toError(this.refusal);
      if (draft.fields.target === 0)
        throw toError({ code: "unknown_message", text: "the message has no seq: cancel it" });
      if (this.entries.size >= maxOutbox)
        throw toError({ code: "outbox_full", text: "the outbox is full", retryable: true });
      // A copy, because the caller may change the content, and a framework's proxy cannot be stored.
      const entry = JSON.parse(JSON.stringify({ ...draft, key, time, files: files[0] && "waiting" })) as Entry;
      this.#callers.set(key, { ...handling, resolve, reject });
      this.#write(entry);
      if (entry.refused)
        this.#tabs.emit("entry", entry);
      else
        this.#set(entry);
      if (entry.files && !entry.refused)
        this.#hold(key, files, prepare);
      signal?.addEventListener("abort", cancel);
    });
    // A caller need not wait: refusals are events, too.
    void result.catch(ignore).then(() => signal?.removeEventListener("abort", cancel));
    return result;
  }

  /** Resolves when the node has the mark. The leading tab stores and repeats it, unless it is of an earlier release. */
  async markRead(conversation: string, seq: number): Promise<unknown> {
    if (this.refusal)
      throw toError(this.refusal);
    const isStored = this.#tabs.request<boolean>("mark_read", { conversation, seq }).catch(() => false);
    this.#include(isStored);
    for (let sends = this.#tabs.state.name === "online" || !await isStored; ; sends = false)
      try {
        return await this.#tabs.request(sends ? "read" : "await_mark", { conversation, seq });
      } catch (error) {
        if (!(error as ParleyError).retryable || !await isStored)
          throw error;
        await delay(listRetryAfter);
      }
  }

  /** For a screen that shows the files of an entry before the node has them. */
  filesOf(key: string): Promise<Attachment[]> {
    return this.#uploads.open(key);
  }

  drop(key: string): void {
    const entry = this.entries.get(key);
    if (!entry?.refused)
      return;
    this.#saved = this.#store.save([[tableOf(entry), key]]);
    this.#tabs.broadcast("event", ["", "done", [key]]);
  }

  async cancel(key: string): Promise<boolean> {
    await this.#saved;
    const cancelled = this.entries.has(key) && !this.entries.get(key)!.refused
      && await this.#tabs.request<boolean>("cancel_entry", { key });
    const isRefused = !!this.entries.get(key)?.refused;
    this.drop(key);
    return cancelled || isRefused;
  }

  /** Replaces a refused entry by one that has its key and its files, and gets a new counter. */
  retry(key: string, draft: Omit<Entry, "key" | "time">): void {
    const before = this.entries.get(key);
    const held = this.#uploads.held.get(key);
    if (!before?.refused || before.refused.code === "restored" || this.refusal)
      return;
    const entry = { ...draft, ...pick(before, ["key", "peer", "time", "files", "unseenFrom"]) };
    this.#write(entry, [tableOf(before), key]);
    this.#set(entry);
    held?.ready.catch(() => this.#hold(key, held.originals, held.prepare));
  }

  async saved(): Promise<void> {
    await Promise.all([this.#saved, this.#work]);
    if (this.#closed && this.#closed.code !== "closed")
      throw toError(this.#closed);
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

  /** Entries stay in the store for the next chat, so an ordinary end waits for the copies of their files. */
  async close(problem: Problem): Promise<void> {
    this.#closed = problem;
    this.#callers.forEach(caller => caller.reject(toError(problem.code === "closed" ? leftUnconfirmed : problem)));
    if (problem.code === "closed")
      await this.#work;
    this.#uploads.held.forEach((_, key) => this.#uploads.release(key));
    await this.#saved;
  }

  #include(work: Promise<unknown>): void {
    this.#work = Promise.all([this.#work, work.catch(ignore)]).then(ignore);
  }

  #write(entry: Entry, ...first: Change[]): void {
    this.#saved = this.#store.save([...first, [tableOf(entry), entry.key, entry]])
      .then(() => this.#tabs.saved(entry));
  }

  #hold(key: string, files: Attachment[], prepare?: Prepare): void {
    this.#include(this.#uploads.hold(key, files, prepare, this.#saved!).catch((thrown: unknown) => {
      this.#callers.get(key)?.reject(thrown);
      return this.#tabs.request("cancel_entry", { key, refused: fileProblem(thrown) })
        .finally(this.#uploads.held.get(key)?.release);
    }));
  }

  #set(entry: Entry): void {
    lastTime = Math.max(lastTime, entry.time);
    this.#changed?.add(entry.key);
    this.entries.set(entry.key, entry);
    getOrAdd(this.queues, entry.conversation, () => new Map<string, Entry>()).set(entry.key, entry);
    const caller = this.#callers.get(entry.key);
    if (entry.refused) {
      this.hasRefused = true;
      caller?.reject(toError(entry.refused));
      this.#callers.delete(entry.key);
      this.progress.delete(entry.key);
      if (entry.refused.code === "unchanged") // Nothing is lost with it.
        return this.drop(entry.key);
      if (caller && entry.member === "revise")
        [...this.entries.values()].filter(x => x.refused && x.member === "revise").slice(0, -keptRefusals)
          .forEach(x => this.drop(x.key));
    } else if (entry.files === "waiting" && this.#tabs.hasEarlierLeader) {
      this.#tabs.takeLead();
    }
    this.emit("change", entry);
  }

  #remove(key: string, stored?: Stored, cancelled?: boolean): void {
    const entry = this.entries.get(key);
    const caller = this.#callers.get(key);
    this.#changed?.add(key);
    this.entries.delete(key);
    this.#callers.delete(key);
    this.progress.delete(key);
    this.#uploads.release(key);
    if (entry?.files)
      this.#include(sweepCopies(this.#store));
    if (entry) {
      this.queues.get(entry.conversation)!.delete(key);
      this.emit("change", entry);
    }
    if (stored)
      caller?.resolve(storedOf(stored));
    else
      caller?.reject(caller.signal?.aborted ? reasonOf(caller.signal) : toError(cancelled
        ? { code: "cancelled", text: "cancelled" } : { code: "closed", text: "another tab got the answer" }));
  }
}
