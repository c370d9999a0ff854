// Deletes cached messages when they disappear. The identity has the next such time of each conversation, so that a
// device which starts need not read the whole cache.

import { expiryOf } from "../wire/messages.js";
import type { Message } from "../wire/types.js";
import type { Identity, Store } from "./store.js";
import type { Writer } from "./writer.js";

/** The part of a `Session` that keeps the identity. */
interface Keeper {
  readonly identity: Identity;
  update(changes: Partial<Identity>): void;
}

export class CacheExpiry {
  #store: Store;
  #writer: Writer;
  #keeper: Keeper;
  /** By conversation that is being read: the next time among the messages that were cached meanwhile. */
  #reading = new Map<string, number>();

  constructor(store: Store, writer: Writer, keeper: Keeper) {
    this.#store = store;
    this.#writer = writer;
    this.#keeper = keeper;
  }

  /** Takes a message that enters the cache. */
  add(message: Message): void {
    const { conversation } = message;
    const time = expiryOf(message);
    if (time < (this.#reading.get(conversation) ?? 0))
      this.#reading.set(conversation, time);
    if (time < (this.#keeper.identity.expiring?.[conversation] ?? Infinity))
      this.#save(conversation, time);
  }

  tick(now: number): void {
    for (const [conversation, time] of Object.entries(this.#keeper.identity.expiring ?? {}))
      if (time <= now && !this.#reading.has(conversation)) {
        this.#reading.set(conversation, Infinity);
        this.#writer.after(() => this.#sweep(conversation, now));
      }
  }

  async #sweep(conversation: string, now: number): Promise<void> {
    const cached = await this.#store.read("messages", conversation);
    let next = this.#reading.get(conversation)!;
    for (const x of cached)
      if (expiryOf(x) <= now)
        void this.#writer.write(["messages", conversation + x.seq]);
      else
        next = Math.min(next, expiryOf(x));
    this.#reading.delete(conversation);
    this.#save(conversation, next);
  }

  #save(conversation: string, time: number): void {
    const expiring = { ...this.#keeper.identity.expiring, [conversation]: time };
    if (time === Infinity)
      delete expiring[conversation];
    this.#keeper.update({ expiring });
  }
}
