// Sends the outbox until each entry is stored or refused for good. Any tab adds entries to the store; only the
// leader gives them counters and removes them.

import { keptResults, longestWait, maxInFlight } from "../limits.js";
import type { Entry, Store } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { getOrAdd, steadyTime } from "../util/basics.js";
import { interrupted, rethrowRetryable, toProblem, type ParleyError } from "../wire/errors.js";
import { storedOf } from "../wire/messages.js";
import { forNode } from "../wire/older_nodes.js";
import type { HistoryPage, Message, Stored } from "../wire/types.js";
import type { Emit } from "./contract.js";
import { findSent } from "./find_sent.js";
import { inSendingOrder, Outgoing } from "./outgoing.js";
import type { Session } from "./session.js";

export type Author = Pick<Message, "sender" | "sender_id">;

/** The message that an entry of `send` becomes. Only the node has its ordinal. */
export const messageOf = ({ fields, conversation, time }: Entry, author: Author): Message =>
  ({ ...fields, ...author, type: "message", conversation, time, seq: 0, ordinal: 0 });

export class Sender {
  #session: Session;
  #store: Store;
  #writer: Writer;
  #author: Author;
  #emit: Emit;
  #onStored: (message: Message) => void;
  #queues = new Map<string, Outgoing>();
  /** Keys of the entries that were taken from the store, until their outcome is saved. */
  #taken = new Set<string>();
  #inFlight = new Set<Entry>();
  #loads = 0;

  constructor(session: Session, store: Store, writer: Writer, author: Author, emit: Emit,
    onStored: (message: Message) => void) {
    this.#session = session;
    this.#store = store;
    this.#writer = writer;
    this.#author = author;
    this.#emit = emit;
    this.#onStored = onStored;
  }

  /** Takes new entries from the store. Calls during a read cause one more read. */
  async load(): Promise<void> {
    if (this.#loads++)
      return;
    do {
      this.#loads = 1;
      const taken = new Set(this.#taken);
      const entries = await this.#store.read("outbox");
      for (const entry of inSendingOrder(entries.filter(x => !x.refused && !taken.has(x.key)))) {
        this.#taken.add(entry.key);
        getOrAdd(this.#queues, entry.conversation, () => new Outgoing()).entries.add({ ...entry });
        this.#emit("entry", entry);
      }
      this.pump();
    } while (--this.#loads);
  }

  pump(): void {
    for (const [id, queue] of this.#queues) {
      if (!queue.entries.size)
        this.#queues.delete(id);
      while (this.#session.online && this.#inFlight.size < maxInFlight) {
        const next = queue.next(this.#inFlight, this.#session.identity.devices[0]!, steadyTime());
        if (!next)
          break;
        void this.#attempt(queue, ...next);
      }
    }
  }

  async #attempt(queue: Outgoing, entry: Entry, previous: number): Promise<void> {
    this.#inFlight.add(entry);
    try {
      const orphaned = entry.device && entry.device !== this.#session.identity.devices[0];
      const message = await (orphaned ? findSent(this.#session, entry) : this.#send(entry, previous));
      if (message)
        this.#finish(queue, entry, message);
      else
        entry.device = entry.counter = undefined;
    } catch (thrown) {
      const error = thrown as ParleyError;
      if (error.retryable && !(error.code === "too_fast" && error.retryAfterMs > longestWait)) {
        entry.delayed = error.code;
        this.#save(entry);
        queue.notBefore = Math.max(queue.notBefore, steadyTime() + error.retryAfterMs);
        if (error.retryAfterMs < 1000) // The device's tick ends longer pauses.
          setTimeout(() => this.pump(), error.retryAfterMs + 5);
      } else {
        entry.refused = toProblem(error);
        this.#save(entry);
        this.#finish(queue, entry);
      }
    }
    this.#inFlight.delete(entry);
    this.pump();
  }

  async #send(entry: Entry, previous: number): Promise<Message> {
    const { online, identity, features } = this.#session;
    const { conversation, member, fields, peer } = entry;
    const device = entry.device = identity.devices[0]!;
    entry.tried = this.#session.now();
    if (!entry.counter)
      this.#session.update({ counter: entry.counter = Math.max(identity.counter + 1, entry.tried) });
    const { counter } = entry;
    entry.since ??= counter;
    this.#save(entry);
    if (!await this.#writer.write())
      throw interrupted();
    const address = member === "send" ? { to: peer ? `@${peer}` : conversation } : { conversation };
    const { seq, time } = await online!.request<Stored>(member,
      forNode(features, member, { ...fields, ...address, counter, previous }));
    // Only the node has the link to a file, the count of a reaction, and the message of a recalled reaction.
    const page = seq && (fields.file || fields.reaction || fields.change === "recall")
      ? await online!.request<HistoryPage>("history", { conversation, from: seq, to: seq }).catch(rethrowRetryable)
      : undefined;
    return page?.messages[0] ?? {
      ...messageOf(entry, this.#author), type: member === "send" ? "message" : "revision",
      seq, time, client_id: { device, counter: `${counter}` },
    } as Message;
  }

  #save({ ...entry }: Entry): void {
    void this.#writer.write(["outbox", entry.key, entry]);
    this.#writer.after(() => this.#emit("entry", entry));
  }

  #finish(queue: Outgoing, entry: Entry, message?: Message): void {
    const { key } = entry;
    queue.entries.delete(entry);
    if (message) {
      const { slot = 0 } = this.#session.identity;
      this.#session.update({ slot: (slot + 1) % keptResults });
      void this.#writer.write(["results", `${slot}`, [key, storedOf(message)]]);
      this.#onStored(message);
    }
    if (message || entry.member === "revise") { // A refused message stays for its author.
      void this.#writer.write(["outbox", key]);
      this.#writer.after(() => this.#emit("done", [key, message]));
    }
    this.#writer.after(() => this.#taken.delete(key));
  }
}
