// The last messages of each conversation, for views that open without a connection.

import { bytesAfterPruning, maxCachedBytes, maxCachedMessages } from "../limits.js";
import { tombstone } from "../wire/messages.js";
import type { Gone, Message } from "../wire/types.js";
import type { Store } from "./store.js";
import type { Writer } from "./writer.js";

/** Browsers store a character in up to two bytes. */
const sizeOf = (message: Message) => 2 * JSON.stringify(message).length;

export class MessageCache {
  #store: Store;
  #writer: Writer;
  #bytes: number;
  #pruning = false;

  constructor(store: Store, writer: Writer, bytes = 0) {
    this.#store = store;
    this.#writer = writer;
    this.#bytes = bytes;
  }

  add(message: Message): void {
    const { conversation, seq } = message;
    void this.#writer.write(["messages", conversation + seq, message],
      ["messages", conversation + (seq - maxCachedMessages)], ["size", "me", this.#bytes += sizeOf(message)]);
    if (message.type === "revision" && message.change === "recall")
      this.erase(conversation, [message.target], "recalled");
    if (this.#bytes > maxCachedBytes && !this.#pruning) {
      this.#pruning = true;
      this.#writer.after(() => this.#prune());
    }
  }

  /** Removes the content of these messages and of their edits. */
  erase(conversation: string, seqs: number[], why: Gone["why"]): void {
    this.#writer.after(async () => {
      for (const x of await this.#store.read("messages", conversation))
        if (seqs.includes(x.seq) || (x.type === "revision" && seqs.includes(x.target)))
          void this.#writer.write(
            ["messages", conversation + x.seq, x.type === "revision" ? undefined : tombstone(x, why)]);
    });
  }

  /** The oldest messages go first. */
  async #prune(): Promise<void> {
    this.#bytes = 0;
    let total = 0;
    for (const x of (await this.#store.read("messages")).sort((a, b) => b.time - a.time))
      if ((total += sizeOf(x)) > bytesAfterPruning)
        void this.#writer.write(["messages", x.conversation + x.seq]);
    void this.#writer.write(["size", "me", this.#bytes += Math.min(total, bytesAfterPruning)]);
    this.#pruning = false;
  }
}
