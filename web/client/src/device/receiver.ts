// Hands over the messages of all conversations, fills holes from history, and acknowledges.
//
// Only history decides that a seq is skipped. The `next` of an announcement cannot: it also jumps over what
// was written while the device was logged out. The history that a room shares is never read here: it is no news.

import { maxResumed } from "../limits.js";
import type { Rows } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { getOrAdd, ignore, steadyTime } from "../util/basics.js";
import { isHidden } from "../util/page.js";
import { rethrowRetryable } from "../wire/errors.js";
import { isSealed } from "../wire/protection.js";
import type { HistoryPage, ListRow, Message } from "../wire/types.js";
import { Incoming } from "./incoming.js";
import type { SealedConversations } from "./sealed_conversations.js";
import type { Session } from "./session.js";

interface Owner {
  deliver(message: Message, previous: number): void;
  /** The records up to this seq will not be delivered, because of the option `maxBacklog`. */
  skipped(conversation: string, seq: number): void;
}

export class Receiver {
  #session: Session;
  #writer: Writer;
  #sealed: SealedConversations;
  #owner: Owner;
  /** The most recently active ones are last. */
  #conversations = new Map<string, Incoming>();
  #reading = new Set<string>();
  #unacknowledged = new Set<string>();
  #handedOver = 0;
  #closed = false;

  constructor(session: Session, writer: Writer, sealed: SealedConversations, cursors: Rows["cursors"][],
    owner: Owner) {
    this.#session = session;
    this.#writer = writer;
    this.#sealed = sealed;
    this.#owner = owner;
    for (const [id, held, head, latest = session.expiryTime(), since] of cursors.sort((a, b) => a[3]! - b[3]!))
      this.#conversations.set(id, new Incoming(held, head, latest, since));
  }

  /** Takes a pushed message, or one that this device sent. */
  add(message: Message, isPush?: boolean): void {
    const id = message.conversation;
    const incoming = this.#of(id);
    this.#conversations.delete(id);
    this.#conversations.set(id, incoming);
    if (isPush) {
      incoming.pushed = Math.max(incoming.pushed, message.seq);
      incoming.acknowledged = 0; // A duplicate is acknowledged again.
    }
    const take = (x: Message) => this.#handOver(id, incoming.add(x, steadyTime()));
    if (isSealed(message)) // If its key cannot be fetched now, it leaves a hole.
      this.#sealed.open(message).then(take, () => this.reach(id, message.seq));
    else
      take(message);
  }

  /** The conversation goes up to `head`. What is missing up to there is read from history, unless it `skips`. */
  reach(id: string, head: number, skips?: boolean): void {
    const incoming = this.#of(id);
    skips &&= head > incoming.held;
    incoming.reach(head);
    this.#handOver(id, incoming.fill([], skips ? head : 0));
    if (skips)
      this.#owner.skipped(id, head);
  }

  /** Turns what was written while the device was logged out into a hole. That is stored with the cursor. */
  reachMissed({ conversation, head, active }: ListRow): void {
    const missed = head - (this.#conversations.get(conversation)?.held || head);
    if (active >= this.#session.identity.since!)
      this.reach(conversation, head, missed > (this.#session.options.maxBacklog || head));
  }

  /** Whether a message of history is still to be delivered. */
  isComing({ conversation, seq, time }: Message): boolean {
    return seq > (this.#conversations.get(conversation)?.held ?? 0) && time >= this.#since(conversation);
  }

  /** One page of the device's messages behind `held`, and the seq up to which it is complete. */
  async read(conversation: string, held: number, to: number): Promise<[Message[], number]> {
    const since = held ? 0 : this.#since(conversation);
    const { messages = [], more, head = to }: Partial<HistoryPage> = await this.#session.request("history",
      { conversation, from: held + 1, to, since, limit: 256 }).catch(rethrowRetryable) ?? {};
    return [await this.#sealed.openAll(messages, conversation), more ? messages.at(-1)!.seq : Math.min(to, head)];
  }

  resume(): object[] {
    return [...this.#conversations].map(([conversation, { held }]) => ({ conversation, seq: held }))
      .filter(x => x.seq).slice(-maxResumed);
  }

  disconnected(): void {
    this.#conversations.forEach(incoming => incoming.pushed = incoming.stalls = 0);
  }

  /** The conversation was deleted. Its position stays in memory, because a direct chat may have gone on already. */
  remove(id: string): void {
    const incoming = this.#conversations.get(id);
    if (incoming)
      incoming.head = incoming.held;
    void this.#writer.write(["cursors", id]);
  }

  /** A page that is still being opened must not move the cursors, because nobody would get its messages. */
  close(): void {
    this.#closed = true;
  }

  /** Forgets all seqs. Each conversation goes on behind the time of its last message. */
  reset(): void {
    for (const [id, { latest }] of this.#conversations) {
      this.#conversations.set(id, new Incoming(0, 0, latest, latest + 1));
      this.#save(id);
    }
  }

  /** Starts the reads that are due, or have failed before. */
  tick(): void {
    this.#conversations.forEach((_, id) => this.#checkHole(id));
  }

  #of(id: string): Incoming {
    return getOrAdd(this.#conversations, id, () => new Incoming());
  }

  #since(id: string): number {
    return Math.max(this.#session.identity.since ?? 0, this.#conversations.get(id)?.since ?? 0);
  }

  #save(id: string): void {
    const { held, head, latest, since } = this.#of(id);
    void this.#writer.write(["cursors", id, [id, held, head, latest, since]]);
  }

  #handOver(id: string, messages: Message[]): void {
    if (this.#closed)
      return;
    const incoming = this.#of(id);
    if (!this.#unacknowledged.size)
      queueMicrotask(() => this.#acknowledge());
    this.#unacknowledged.add(id);
    this.#handedOver += messages.length;
    this.#save(id);
    for (const message of messages) {
      this.#owner.deliver(message, incoming.previous);
      incoming.previous = message.seq;
    }
    this.#checkHole(id);
  }

  /** A hidden page and an app in the background acknowledge at once, because their timers may not run. */
  #acknowledge(): void {
    const { online, away } = this.#session;
    const messages = away || isHidden() ? Infinity : this.#handedOver;
    this.#handedOver = 0;
    const cursors = [...this.#unacknowledged].flatMap(conversation => {
      const incoming = this.#of(conversation);
      const seq = Math.min(incoming.held, incoming.pushed);
      return seq > incoming.acknowledged ? { conversation, seq: incoming.acknowledged = seq } : [];
    });
    this.#unacknowledged.clear();
    if (cursors[0])
      this.#writer.after(() => online?.acknowledge(cursors, messages));
  }

  #checkHole(id: string): void {
    if (this.#of(id).due(steadyTime()) && !this.#reading.has(id)) {
      this.#reading.add(id);
      void this.#readHole(id).catch(ignore).then(() => this.#reading.delete(id));
    }
  }

  async #readHole(id: string): Promise<void> {
    const incoming = this.#of(id);
    let held: number;
    do {
      const page = await this.read(id, held = incoming.held, incoming.head);
      if (incoming.head > incoming.held) // Otherwise pushes have filled the hole, or the conversation was removed.
        this.#handOver(id, incoming.fill(...page));
      incoming.stalls = incoming.held > held ? 0 : incoming.stalls + 1;
    } while (incoming.held > held && incoming.due(steadyTime()));
  }
}
