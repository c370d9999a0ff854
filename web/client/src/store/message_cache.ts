// The last messages and the pins of each conversation. The identity has the time at which the first of each
// conversation disappears, so that a device which starts need not read the whole cache.

import { bytesAfterPruning, maxCachedBytes, maxCachedMessages } from "../limits.js";
import { expiryOf, revised, tombstone } from "../wire/messages.js";
import type { Gone, Message } from "../wire/types.js";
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

export class MessageCache {
  /** Resolves when the writer has all changes so far. */
  settled: Promise<unknown> = Promise.resolve();
  #store: Store;
  #writer: Writer;
  #keeper: Keeper;
  #bytes: number;
  #pruning = false;
  #clearings = 0;
  /** By conversation that is being swept: the next time among the messages that were cached meanwhile. */
  #sweeping = new Map<string, number>();

  constructor(store: Store, writer: Writer, keeper: Keeper, bytes = 0) {
    this.#store = store;
    this.#writer = writer;
    this.#keeper = keeper;
    this.#bytes = bytes;
  }

  /** Takes the next record of its conversation. It is written with the cursor. */
  add(message: Message, followsGap: boolean): void {
    const { conversation, seq } = message;
    this.put("messages", message);
    void this.#writer.write(["messages", conversation + (seq - maxCachedMessages)]);
    if (followsGap)
      this.inTurn(conversation, all => this.remove("messages", all.filter(x => x.seq <= seq - maxCachedMessages)));
    if (message.type === "revision" && message.change === "recall")
      this.erase(conversation, [message.target], "recalled");
    if (message.type === "revision" && message.change === "edit")
      this.inTurn(conversation + message.target, (_, pins) => pins.forEach(x => this.put("pins", revised(x, message))));
    if (message.type === "event" && message.event_kind === "unpinned")
      this.inTurn(conversation, (_, pins) => this.remove("pins", pins.filter(x => x.seq === message.target)));
  }

  put(table: Table, message: Message): void {
    const { conversation, seq } = message;
    const time = expiryOf(message);
    void this.#writer.write([table, conversation + seq, message], ["size", "me", this.#bytes += sizeOf(message)]);
    if (time < (this.#sweeping.get(conversation) ?? 0))
      this.#sweeping.set(conversation, time);
    if (time < (this.#keeper.identity.expiring?.[conversation] ?? Infinity))
      this.#sweepAt(conversation, time);
    if (this.#bytes > maxCachedBytes && !this.#pruning)
      this.#prune();
  }

  remove(table: Table, messages: Message[]): void {
    messages.forEach(x => void this.#writer.write([table, x.conversation + x.seq]));
  }

  /** Removes the content of these messages and of their edits. */
  erase(conversation: string, seqs: number[], why: Gone["why"]): void {
    this.inTurn(conversation, (messages, pins) => {
      this.remove("pins", pins.filter(x => seqs.includes(x.seq)));
      for (const x of messages)
        if (seqs.includes(x.seq) || (x.type === "revision" && seqs.includes(x.target)))
          void this.#writer.write(
            ["messages", conversation + x.seq, x.type === "revision" ? undefined : tombstone(x, why)]);
    });
  }

  /** Deletes the messages whose time has come. */
  expire(now: number): void {
    for (const [conversation, time] of Object.entries(this.#keeper.identity.expiring ?? {}))
      if (time <= now && !this.#sweeping.has(conversation)) {
        this.#sweeping.set(conversation, Infinity);
        this.inTurn(conversation, (messages, pins) => {
          this.#removeIf(messages, pins, x => expiryOf(x) <= now);
          this.#sweepAt(conversation,
            Math.min(this.#sweeping.get(conversation)!, ...[...messages, ...pins].map(expiryOf).filter(x => x > now)));
          this.#sweeping.delete(conversation);
        });
      }
  }

  removeBefore(conversation: string, seq: number): void {
    this.inTurn(conversation, (messages, pins) => this.#removeIf(messages, pins, x => x.seq < seq));
  }

  /** Gives `change` the rows whose keys begin with `prefix`, after all earlier changes. `clear` cancels it. */
  inTurn(prefix: string, change: (messages: Message[], pins: Message[]) => void): void {
    this.after(async () => {
      await this.#writer.write();
      return Promise.all([this.#store.read("messages", prefix), this.#store.read("pins", prefix)]);
    }, rows => change(...rows));
  }

  /** The same for any other read. */
  after<T>(read: () => T | Promise<T>, change: (rows: T) => void): void {
    const clearings = this.#clearings;
    this.settled = this.settled.then(read).then(rows => clearings === this.#clearings && change(rows));
  }

  /** Empties all tables of the cache. */
  clear(): void {
    ++this.#clearings;
    this.#bytes = 0;
    this.#pruning = false;
    this.#sweeping.clear();
    this.#keeper.update({ expiring: undefined });
    void this.#writer.write(...clearing(cacheTables));
  }

  #removeIf(messages: Message[], pins: Message[], test: (x: Message) => boolean): void {
    this.remove("messages", messages.filter(test));
    this.remove("pins", pins.filter(test));
  }

  #sweepAt(conversation: string, time: number): void {
    const expiring = { ...this.#keeper.identity.expiring, [conversation]: time };
    if (time === Infinity)
      delete expiring[conversation];
    this.#keeper.update({ expiring });
  }

  /** The oldest messages go first, and pins last. */
  #prune(): void {
    const before = this.#bytes;
    this.#pruning = true;
    this.inTurn("", (messages, pins) => {
      let total = 0;
      for (const [table, rows] of [["pins", pins], ["messages", messages]] as const)
        this.remove(table, rows.sort((a, b) => b.time - a.time).filter(x => (total += sizeOf(x)) > bytesAfterPruning));
      void this.#writer.write(["size", "me", this.#bytes += Math.min(total, bytesAfterPruning) - before]);
      this.#pruning = false;
    });
  }
}
