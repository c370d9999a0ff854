// A window on the end of a conversation that stays current.

import { inSendingOrder } from "../device/outgoing.js";
import { messageOf } from "../device/sender.js";
import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { rethrowRetryable } from "../wire/errors.js";
import { clientId, tombstone } from "../wire/messages.js";
import type { Gone, HistoryPage, Message } from "../wire/types.js";
import type { Chat } from "./chat.js";
import type { Conversation } from "./conversation.js";
import { currentMessages, type Shown } from "./timeline.js";

export class View extends Emitter<{ change: readonly Shown[] }> {
  /** Resolves when the first page is in, or without a connection what was cached. */
  declare readonly loaded: Promise<void>;
  #chat: Chat;
  #conversation: Conversation;
  #pageSize: number;
  #records = new Map<number, Message>();
  /** The first seq that is shown. */
  #from = 0;
  /** From `#from` up to this seq no record is missing. */
  #complete = 0;
  #more = true;
  #loading: Promise<unknown>;
  #shown: readonly Shown[] | undefined;
  #rows = new WeakMap<Message, Shown>();
  #notifying = false;

  /** @internal */
  constructor(chat: Chat, conversation: Conversation, pageSize: number) {
    super();
    this.#chat = chat;
    this.#conversation = conversation;
    this.#pageSize = pageSize;
    this.#loading = chat.store.read("messages", conversation.id).then(cached => {
      cached.forEach(message => this.add(message));
      this.#showCached(Infinity);
    });
    this.loaded = this.load();
  }

  /** Oldest first. It is the same array until something changes. */
  readonly get = (): readonly Shown[] => this.#shown ??= this.#render();

  /** Calls `listener` at once and after each change. Returns a function that ends this. */
  readonly subscribe = (listener: (messages: readonly Shown[]) => void): (() => void) => {
    const stop = this.on("change", listener);
    this.#conversation.subscriptions.set(stop, this);
    listener(this.get());
    return () => {
      this.#conversation.subscriptions.delete(stop);
      stop();
    };
  };

  /** Loads earlier messages. False: that was the beginning, or without a connection the end of the cache. */
  older(): Promise<boolean> {
    return this.#inTurn(async online => {
      if (!online)
        return this.#showCached(this.#from);
      await this.#extend(this.get().length + this.#pageSize);
      return this.#more;
    });
  }

  /** Loads back to a message. Returns whether the view has it then. */
  reach(seq: number): Promise<boolean> {
    return this.#inTurn(async online => {
      while (seq < this.#from && (online ? this.#more : this.#showCached(this.#from)))
        if (online)
          await this.#read(this.#from - 1, this.#from - seq);
      return this.get().some(x => x.seq === seq);
    });
  }

  /** @internal Runs again at each login, so a failure needs no other remedy. */
  load(): Promise<void> {
    return this.#inTurn(async online => {
      if (!online)
        return;
      await Promise.all([this.#read(0, this.#pageSize), this.#conversation.loadMembers()]);
      await this.#extend(this.#pageSize);
    }).catch(ignore);
  }

  /** @internal */
  add(message: Message): void {
    if (!this.#records.has(message.seq))
      this.#records.set(message.seq, message);
    if (message.type === "revision" && this.#records.has(message.message!))
      this.#reload(message.message!).catch(ignore);
    this.changed();
  }

  /** @internal */
  erase(seqs: number[], why: Gone["why"]): void {
    for (const [seq, message] of this.#records)
      if (seqs.includes(seq))
        this.#records.set(seq, tombstone(message, why));
    this.changed();
  }

  /** @internal Listeners are called once for all changes of one turn. */
  changed(): void {
    this.#shown = undefined;
    if (this.#notifying)
      return;
    this.#notifying = true;
    queueMicrotask(() => {
      this.#notifying = false;
      this.emit("change", this.get());
    });
  }

  #inTurn<T>(load: (online: boolean) => Promise<T>): Promise<T> {
    return this.#loading = this.#loading.catch(ignore).then(() => this.#chat.settled()).then<T>(load);
  }

  /** Without a connection, the next `load` does it. */
  #reload(seq: number): Promise<void> {
    return this.#inTurn(async online => {
      const message = online && await this.#conversation.load(seq);
      if (message)
        this.#records.set(seq, message);
      this.changed();
    });
  }

  /** Shows one more page of the records before a seq. Returns whether there are more. */
  #showCached(before: number): boolean {
    const earlier = currentMessages(this.#records, 0).filter(x => x.seq < before);
    this.#from = earlier.slice(-this.#pageSize)[0]?.seq ?? this.#from;
    this.#complete = 0;
    this.changed();
    return earlier.length > this.#pageSize;
  }

  /** A page may hold few messages and many revisions. */
  async #extend(count: number): Promise<void> {
    while (this.#more && this.get().length < count)
      await this.#read(this.#complete && this.#from - 1, this.#pageSize);
  }

  /** Reads the page that ends at `to`; 0 is the head. A direct chat that does not exist yet is empty. */
  async #read(to: number, limit: number): Promise<void> {
    const before = [...this.#records.keys()];
    const page = await this.#chat.request<HistoryPage>("history",
      { conversation: this.#conversation.id, back: true, to, limit: Math.min(limit, 256) }).catch(rethrowRetryable);
    if (this.#chat.state.name === "refused")
      return void (this.#more = false);
    const messages = page?.messages ?? [];
    const first = page?.more ? messages[0]?.seq ?? 0 : 0;
    while (this.#complete && this.#records.has(this.#complete + 1))
      ++this.#complete;
    if (to || !this.#complete || first > this.#complete + 1 || first < this.#from)
      this.#from = first;
    this.#more = this.#from > 1;
    this.#complete = Math.max(this.#complete, messages.at(-1)?.seq ?? 0);
    for (const seq of before) // What the page lacks was deleted.
      if (seq >= first && (!to || seq <= to))
        this.#records.delete(seq);
    for (const message of messages) {
      this.#records.set(message.seq, message);
      this.#conversation.names.set(message.sender_id, message.sender);
    }
    this.changed();
  }

  #render(): Shown[] {
    const author = { sender: this.#chat.user, sender_id: this.#chat.userId };
    const others = [...this.#conversation.receipts.values()];
    const stored = [...currentMessages(this.#records, this.#from, this.#chat.user), ...this.#conversation.live.values()]
      .sort((a, b) => a.time - b.time);
    const rows = stored.map(message => {
      const { seq } = message;
      const receipt = message.sender !== this.#chat.user || !seq ? undefined
        : others.some(x => x.read >= seq) ? "read" : others.some(x => x.delivered >= seq) ? "delivered" : "sent";
      let row = this.#rows.get(message);
      if (!row || row.receipt !== receipt)
        this.#rows.set(message, row = { ...message, key: `${seq || clientId(message.client_id)}`, receipt } as Shown);
      return row;
    });
    const arrived = new Set(stored.map(x => x.client_id && clientId(x.client_id)));
    for (const entry of inSendingOrder([...this.#chat.outbox.entries.values()])) {
      const { key, refused, delayed } = entry;
      if (entry.conversation === this.#conversation.id && entry.member === "send" && !arrived.has(clientId(entry)))
        rows.push({ ...messageOf(entry, author), key, waiting: { key, refused, delayed } } as Shown);
    }
    return rows;
  }
}
