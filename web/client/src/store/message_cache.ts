// The last messages and the pins of each conversation. Records are written as they arrive, and folded into their
// messages from time to time. The identity has the time at which the first message of each conversation disappears,
// so that a device which starts need not read the whole cache.

import { bytesAfterPruning, maxCachedBytes, maxCachedMessages, recordsPerCompaction } from "../limits.js";
import { withKey } from "../util/basics.js";
import { eraseExpired, fold, removeBefore, type Records } from "../wire/fold.js";
import { expiryOf, tombstone } from "../wire/messages.js";
import type { Gone, Happened, Message, Said } from "../wire/types.js";
import { cacheTables, clearing, type Identity, type Store } from "./store.js";
import type { Writer } from "./writer.js";

/** The part of a `Session` that keeps the identity. */
interface Keeper {
  readonly identity: Identity;
  update(changes: Partial<Identity>): void;
}

type Table = "messages" | "pins";

/** Browsers store a character in up to two bytes. */
const sizeOf = (message: Message) => 2 * JSON.stringify(message).length;

export const bySeq = (messages: Message[]): Records => new Map(messages.map(x => [x.seq, x]));

/** A reply that is older than the cached timeline is stored like a thread-only one, so only its thread shows it. */
export type CachedReply = Said & { inRoom?: true };

export const onlyForThread = (x: Message): Message => x.apart ? x : { ...x, apart: true, inRoom: true } as CachedReply;

/** The messages that the cache keeps of these records. Thread-only replies have a bound of their own. */
export function lastMessages(records: Records, user: string): Message[] {
  const all = fold(records, user).filter(x => !(x as Gone).expired || (x as Gone).replies);
  const timeline = all.filter(x => !x.apart);
  const threads = new Set(all.map(x => x.apart && (x as Said).thread || 0));
  const dropped = new Set(timeline.splice(0, timeline.length - maxCachedMessages));
  const replies = all.filter(x => x.apart || (dropped.has(x) && threads.has((x as Said).thread!)));
  return [...timeline, ...replies.slice(-maxCachedMessages).map(onlyForThread)];
}

export class MessageCache {
  /** Resolves when the writer has all changes so far. */
  settled: Promise<unknown> = Promise.resolve();
  #store: Store;
  #writer: Writer;
  #keeper: Keeper;
  #bytes: number;
  #pruning = false;
  #clearings = 0;
  /** The keys of records that are newer than the running change. It leaves them alone, to keep the order. */
  #later = new Set<string>();

  constructor(store: Store, writer: Writer, keeper: Keeper, bytes = 0) {
    this.#store = store;
    this.#writer = writer;
    this.#keeper = keeper;
    this.#bytes = bytes;
  }

  /** Takes the next record of its conversation. It is written with the cursor. */
  add(x: Message): void {
    const isUnpinned = (x as Happened).event_kind === "unpinned";
    const changesText = x.type === "revision" && !x.reaction;
    this.#later.add(x.conversation + x.seq);
    this.after(() => this.#later.delete(x.conversation + x.seq), () => this.#sweepFor(x));
    this.#put("messages", x);
    if (isUnpinned || changesText || x.seq % recordsPerCompaction === 0)
      this.change(x.conversation, (_, pins) =>
        isUnpinned ? pins.delete((x as Happened).target!) : changesText && pins.set(x.seq, x));
  }

  /** Removes the content of these messages and of their edits. */
  erase(conversation: string, seqs: number[], why: Gone["why"]): void {
    this.change(conversation, (...tables) =>
      tables.forEach(all => all.forEach(x => seqs.includes(x.seq) && all.set(x.seq, tombstone(x, why)))));
  }

  removeBefore(conversation: string, seq: number): void {
    this.change(conversation, (...tables) => tables.forEach(all => removeBefore(all, seq)));
  }

  /** Deletes the messages whose time has come. */
  expire(now: number): void {
    for (const [conversation, time] of Object.entries(this.#keeper.identity.expiring ?? {}))
      if (time <= now)
        this.change(conversation, (...tables) => {
          this.#sweepAt(conversation);
          tables.forEach(all => eraseExpired(all, now));
        });
  }

  /** Lets `edit` change a conversation's records and pins, after all earlier changes. Then it folds and trims them. */
  change(conversation: string, edit: (records: Records, pins: Records) => void): void {
    this.#read(conversation, (all, pins) => {
      const messages = all.filter(x => !this.#later.has(conversation + x.seq));
      const records = bySeq(messages);
      const pinned = bySeq(pins);
      edit(records, pinned);
      this.#replace("messages", messages, lastMessages(records, this.#keeper.identity.user!));
      this.#replace("pins", pins, fold(pinned, this.#keeper.identity.user!).filter(x => x.type !== "tombstone"));
    });
  }

  /** Gives `use` the result of `read`, after all earlier changes. `clear` cancels it. */
  after<T>(read: () => T | Promise<T>, use: (rows: T) => void): void {
    const clearings = this.#clearings;
    this.settled = this.settled.then(read).then(rows => clearings === this.#clearings && use(rows));
  }

  /** Empties all tables of the cache. */
  clear(): void {
    ++this.#clearings;
    this.#bytes = 0;
    this.#pruning = false;
    this.#keeper.update({ expiring: undefined });
    void this.#writer.write(...clearing(cacheTables));
  }

  #read(prefix: string, use: (messages: Message[], pins: Message[]) => void): void {
    this.after(async () => {
      await this.#writer.write();
      return Promise.all([this.#store.read("messages", prefix), this.#store.read("pins", prefix)]);
    }, rows => use(...rows));
  }

  #replace(table: Table, before: Message[], after: Message[]): void {
    const old = new Set(before);
    const kept = new Set(after);
    before.forEach(x => kept.has(x) || void this.#writer.write([table, x.conversation + x.seq]));
    after.forEach(x => old.has(x) ? this.#sweepFor(x) : this.#put(table, x));
  }

  #put(table: Table, x: Message): void {
    void this.#writer.write([table, x.conversation + x.seq, x], ["size", "me", this.#bytes += sizeOf(x)]);
    this.#sweepFor(x);
    if (this.#bytes > maxCachedBytes && !this.#pruning)
      this.#prune();
  }

  #sweepFor(x: Message): void {
    if (expiryOf(x) < (this.#keeper.identity.expiring?.[x.conversation] ?? Infinity))
      this.#sweepAt(x.conversation, expiryOf(x));
  }

  #sweepAt(conversation: string, time?: number): void {
    this.#keeper.update({ expiring: withKey(this.#keeper.identity.expiring, conversation, time) });
  }

  /** The oldest messages go first, and pins last. */
  #prune(): void {
    const before = this.#bytes;
    this.#pruning = true;
    this.#read("", (messages, pins) => {
      let total = 0;
      for (const [table, rows] of [["pins", pins], ["messages", messages]] as const)
        this.#replace(table, rows,
          rows.sort((a, b) => b.time - a.time).filter(x => (total += sizeOf(x)) <= bytesAfterPruning));
      void this.#writer.write(["size", "me", this.#bytes += Math.min(total, bytesAfterPruning) - before]);
      this.#pruning = false;
    });
  }
}
