// A window on a conversation that stays current. It begins at the end, and can be moved to any message.
// It includes the history that a room shares with members who joined later.

import { messageOf } from "../device/sender.js";
import type { CachedReply } from "../store/message_cache.js";
import type { Entry } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { rethrowRetryable, toError, type ParleyError, type Problem } from "../wire/errors.js";
import { eraseExpired, fold, includesUpTo, isShown, removeBefore, removeReplaced, type Records } from "../wire/fold.js";
import { withLinks } from "../wire/links.js";
import { clientId, expiryOf, isOnlyForThread, namesIn, outdatedBy, targetOf, tombstone } from "../wire/messages.js";
import { marked } from "../wire/protection.js";
import type { ConversationInfo, Extras, Gone, HistoryPage, Message, Receipt, Said, Watching } from "../wire/types.js";
import type { ChatServices } from "./contract.js";
import { withEntry, type Shown } from "./timeline.js";

/** As many records as a node gives at once. */
const maxPage = 256;

/** With `people`, the chat's `profiles` get everybody whom the messages name, and the view reports that as a change. */
export interface ViewOptions extends Extras {
  /** Messages on a page; by default 50. */
  last?: number;
  /** Only the replies in the thread of the message with this seq. */
  thread?: number;
  /** The view opens at the message with this seq. If the cache lacks that, it moves there with the first connection. */
  at?: number;
}

/** The parts of a `Conversation` that its views use. */
interface ViewedConversation {
  readonly id: string;
  readonly info: ConversationInfo | undefined;
  readonly peer: string | undefined;
  readonly watching: Watching | undefined;
  readonly sealed: boolean;
  readonly threadsApart: boolean;
  readonly can: readonly string[] | undefined;
  readonly receipts: ReadonlyMap<string, Receipt>;
  readonly names: Map<string, string>;
  readonly live: ReadonlyMap<string, Message>;
  readonly subscriptions: Map<unknown, View>;
  entries(): Entry[];
  loadCache(): Promise<Message[]>;
  loadMembers(): Promise<void>;
  loadThreadsApart(): Promise<void>;
}

/** All messages from seq `first` to `last`. */
interface Page {
  messages: Message[];
  first: number;
  last: number;
  /** The messages include their revisions up to this seq, at least. */
  asOf: number;
}

export class View extends Emitter<{ change: readonly Shown[] }> {
  /** Resolves when the first page is in, or without a connection what was cached. */
  readonly loaded: Promise<void>;
  #chat: ChatServices;
  #conversation: ViewedConversation;
  #pageSize: number;
  #with: Extras["with"];
  #thread: number | undefined;
  /** The seq around which the next load reads. */
  #at: number | undefined;
  /** By client id: the keys of the rows that were in the outbox. */
  #keys = new Map<string, string>();
  /** The names whose profiles were asked for since the last login. */
  #asked = new Set<string>();
  #records: Records = new Map();
  /** The first and the last seq that are shown. */
  #from = 0;
  #to = Infinity;
  /** Messages of a live room from before this time are not shown. */
  #liveFrom = 0;
  /** The records are from the node, not from the cache. */
  #confirmed = false;
  /** From `#from` up to this seq no record is missing. */
  #complete = 0;
  #more = true;
  /** No record disappears before this time. */
  #expires = Infinity;
  #loading: Promise<unknown>;
  /** Loads that are running or waiting. */
  #loads = 0;
  #shown: readonly Shown[] | undefined;
  #rows = new WeakMap<Message, [row: Shown, tickets: unknown]>();
  #notifying = false;
  #error: ParleyError | undefined;

  /** @internal */
  constructor(chat: ChatServices, conversation: ViewedConversation, options: ViewOptions) {
    super();
    this.#chat = chat;
    this.#conversation = conversation;
    this.#pageSize = options.last ?? 50;
    this.#with = options.with;
    this.#thread = options.thread;
    this.#at = options.at;
    this.#loading = this.#showCachedEnd();
    this.loaded = this.load();
  }

  /** Whether the view has the last message and gets new ones. Only `jump` and `narrow` end that. */
  get atEnd(): boolean {
    return this.#to === Infinity;
  }

  /** The conversation's `can`. The view reports a change of it. */
  get can(): readonly string[] | undefined {
    return this.#conversation.can;
  }

  /** Why the node refuses the history, as for a room that the user has not joined. The view reports a change of it. */
  get error(): ParleyError | undefined {
    return this.#error;
  }

  /** The first and the last seq between which the view lacks nothing. Undefined while it shows the cache. */
  get range(): [first: number, last: number] | undefined {
    return this.#confirmed ? this.cachedRange : undefined;
  }

  /** @internal The same while it shows the cache, which has no gaps. */
  get cachedRange(): [first: number, last: number] {
    return [this.#from, this.atEnd ? [...this.#records.keys()].reduce((a, b) => Math.max(a, b), 0) : this.#to];
  }

  /** Oldest first. It is the same array until something changes. */
  readonly get = (): readonly Shown[] => {
    this.expire(); // The timers of a hidden page are late.
    return this.#shown ??= this.#render();
  };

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
      if (this.#liveFrom) {
        this.narrowLive(this.get().length + this.#pageSize);
        return true;
      }
      if (!online)
        return this.atEnd && this.#showCached(this.#from);
      await this.#extend(this.get().length + this.#pageSize);
      return this.#more;
    });
  }

  /** Loads later messages. False: the view is at the end now, or there is no connection. */
  newer(): Promise<boolean> {
    return this.#inTurn(async online => {
      if (online)
        await this.#extendTo(this.#to + 1);
      return online && !this.atEnd;
    });
  }

  /**
   * Moves the view to a message and a page on each side of it, or without a seq to the end. It loads nothing of what
   * lies between. Returns whether the view has the message then.
   */
  jump(seq = Infinity): Promise<boolean> {
    return this.#inTurn(async online => {
      this.#at = online || seq === Infinity ? undefined : seq;
      if (seq === Infinity && !this.atEnd) {
        await this.#showCachedEnd();
        if (online)
          await this.#readEnd();
      } else if (online && (seq < this.#from || seq > this.#to)) {
        await this.#readAround(seq);
      } else if (!online && this.atEnd) {
        while (seq < this.#from && this.#showCached(this.#from));
      }
      return this.get().some(x => x.seq === seq);
    });
  }

  /** Forgets the messages before `first` and after `last`, to keep a view small. Does nothing during a load. */
  narrow(first: number, last = Infinity): void {
    if (this.#loads || !this.#confirmed || Math.max(first, this.#from) > Math.min(last, this.#to))
      return;
    this.#from = Math.max(first, this.#from);
    this.#more = this.#from > 1;
    if (last < this.range![1])
      this.#to = this.#complete = last;
    removeBefore(this.#records, this.#from);
    this.#forgetLater();
    this.changed();
  }

  /** Shows only the last `count` messages of a live room, and those that follow. `older` brings the others back. */
  narrowLive(count: number): void {
    const live = [...this.#conversation.live.values()];
    this.#liveFrom = live.length > count ? live.at(-count)!.time : 0;
    this.changed();
  }

  /** Loads back to a message. Returns whether the view has it then. */
  reach(seq: number): Promise<boolean> {
    return this.#inTurn(async online => {
      while (seq < this.#from && (online ? this.#more : this.atEnd && this.#showCached(this.#from)))
        if (online)
          await this.#read(this.#from - 1, this.#from - seq);
      return this.get().some(x => x.seq === seq);
    });
  }

  /** @internal Runs again at each login, so a failure needs no other remedy. */
  load(): Promise<void> {
    this.#asked.clear();
    return this.#inTurn(async online => {
      if (online)
        await Promise.all([
          this.#at ? this.#readAround(this.#at) : this.atEnd ? this.#readEnd() : this.#readAgain(),
          this.#conversation.loadMembers(), this.#thread && this.#conversation.loadThreadsApart(),
        ]);
    }).catch(ignore);
  }

  /** @internal Messages have changed. After a login, `load` reads all but the earlier pages of a view at the end. */
  renew(withoutLogin?: boolean): void {
    this.#inTurn(async online => {
      if (online && this.#confirmed && (withoutLogin || (this.atEnd && this.#records.size > this.#pageSize)))
        await this.#readAgain();
    }).catch(ignore);
  }

  /** @internal Only the rows that have a link become other objects. */
  renewLinks(): void {
    if (this.#shown?.some(row => withLinks(row, this.#chat.tickets) !== row))
      this.changed();
  }

  /** @internal The user has written at the end, so the next connection must not move the view away. */
  stay(): void {
    this.#at = undefined;
  }

  /** @internal The user may read more or less of the past now, so the window is read anew at about its size. */
  reset(): void {
    this.#inTurn(async online => {
      const shown = this.get();
      this.#complete = 0;
      if (online)
        await (this.atEnd ? this.#readEnd(Math.max(shown.length, this.#pageSize))
          : this.#readAround(shown[shown.length >> 1]?.seq ?? this.#to));
    }).catch(ignore);
  }

  /** @internal The seqs are void, so the view is empty and at the end until the next `load`. */
  forget(): void {
    this.#records.clear();
    this.#from = this.#complete = this.#liveFrom = 0;
    this.#to = Infinity;
    this.#confirmed = false;
    this.#more = true;
    this.changed();
  }

  /** @internal */
  add(message: Message): void {
    if (this.#isElsewhere(message) || (!this.#loads && !this.#concerns(message))) // A load may move the window.
      return;
    this.#keep(message);
    if (outdatedBy(message))
      this.#reload(outdatedBy(message)!, message.seq).catch(ignore);
    if (!message.aside)
      void this.#loadPeople(message);
  }

  /** @internal */
  erase(seqs: number[], why: Gone["why"]): void {
    for (const [seq, message] of this.#records)
      if (seqs.includes(seq))
        this.#records.set(seq, tombstone(message, why));
    this.changed();
  }

  /** @internal Erases the messages whose time has come, and sets the alarm for the next one. */
  expire(): void {
    const { clock } = this.#chat;
    const now = clock.now();
    if (this.#expires <= now) {
      eraseExpired(this.#records, now);
      this.#expires = [...this.#records.values()].reduce((time, x) => Math.min(time, expiryOf(x)), Infinity);
      this.changed();
    }
    clock.ringAt(this.#expires);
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
    ++this.#loads;
    const isOnline = () => this.#records.size ? this.#chat.settledSoon() : this.#chat.settled();
    return this.#loading = this.#loading.catch(ignore).then(isOnline).then<T>(load).finally(() => {
      if (!--this.#loads)
        this.#forgetLater();
    });
  }

  #put(record: Message): void {
    this.#records.set(record.seq, record);
    this.#expires = Math.min(this.#expires, expiryOf(record));
  }

  #keep(message: Message): void {
    if (!this.#records.has(message.seq))
      this.#put(message);
    this.changed();
  }

  /** Whether this is a view of a thread, and the record is no reply in it and changes no message. */
  #isElsewhere(x: Message): boolean {
    return !!this.#thread && !targetOf(x) && (x as Said).thread !== this.#thread;
  }

  /** A reply that is apart counts on its root, but only its thread shows it. */
  #messagesFrom(seq: number): Message[] {
    const first = Math.max(seq, this.#conversation.info?.kept_from ?? 0);
    return fold(this.#records, this.#chat.user).filter(x => x.seq >= first && isShown(x, !!this.#thread));
  }

  /** A record behind the window matters only if it revises or answers a message in the window. */
  #concerns(x: Message): boolean {
    return (x.seq <= this.#to && !(this.#thread && targetOf(x)))
      || [targetOf(x), (x as Said).thread].some(seq => seq! <= this.#to && this.#records.has(seq!));
  }

  #forgetLater(): void {
    for (const [seq, record] of this.#records)
      if (!this.#concerns(record))
        this.#records.delete(seq);
  }

  /** Only a sender's profile is pushed, and without data. A page of history has all, also for a confined user. */
  async #loadPeople(x: Message): Promise<void> {
    if (!this.#with?.includes("people"))
      return;
    await this.#chat.expected.get(x.sender)?.then(() => this.changed());
    const lacking = namesIn(x)
      .filter(name => (this.#with!.includes("data") || !this.#chat.renewed.has(name)) && !this.#asked.has(name));
    lacking.forEach(name => this.#asked.add(name));
    if (lacking[0])
      this.#chat.request("history", { conversation: x.conversation, from: x.seq, to: x.seq, with: this.#with })
        .then(() => this.changed(), ignore);
  }

  /**
   * Reads a message again that the record with the seq `change` has outdated. It waits for running loads, which may
   * bring the message as it was before. One read serves a burst. Without a connection, the next `load` does it.
   */
  #reload(seq: number, change: number): Promise<void> {
    return this.#inTurn(async online => {
      const held = this.#records.get(seq);
      const page = online && held && !(includesUpTo.get(held)! >= change)
        && await this.#page({ from: seq, to: seq, limit: 1 });
      if (page)
        this.#take(page);
    });
  }

  async #showCachedEnd(): Promise<void> {
    const cached = await this.#conversation.loadCache();
    if (!this.atEnd)
      this.#records.clear();
    this.#to = Infinity;
    for (const { inRoom, ...x } of cached.filter(x => !this.#isElsewhere(x)) as CachedReply[])
      this.#keep(inRoom && this.#thread ? { ...x, apart: undefined } : x);
    this.#showCached(Infinity);
    while (this.#records.has(this.#at!) && this.#at! < this.#from && this.#showCached(this.#from));
  }

  /** Shows one more page of the records before a seq. Returns whether there are more. */
  #showCached(before: number): boolean {
    const earlier = this.#messagesFrom(0).filter(x => x.seq < before);
    this.#from = earlier.slice(-this.#pageSize)[0]?.seq ?? this.#from;
    this.#complete = 0;
    this.#confirmed = false;
    this.changed();
    return earlier.length > this.#pageSize;
  }

  /** The page of an older node may hold few messages and many revisions, so each further one is larger. */
  async #extend(count: number): Promise<void> {
    for (let limit = this.#pageSize; this.#more && this.get().length < count; limit *= 2)
      await this.#read(this.#complete && this.#from - 1, limit);
  }

  /** Reads forward until the view shows a message at or behind a seq. */
  async #extendTo(seq: number): Promise<void> {
    for (let limit = this.#pageSize; !this.atEnd && (this.get().at(-1)?.seq ?? 0) < seq; limit *= 2)
      await this.#readForward(this.#to + 1, Infinity, limit);
  }

  async #readEnd(count = this.#pageSize): Promise<void> {
    await this.#read(0, count);
    await this.#extend(count);
  }

  /** Reads the page that ends at `to`; 0 is the head. */
  async #read(to: number, limit: number): Promise<void> {
    const page = await this.#page({ back: true, to, limit });
    if (!page)
      return void (this.#more = false);
    while (this.#complete && this.#records.has(this.#complete + 1))
      ++this.#complete;
    if (to || !this.#complete || page.first > this.#complete + 1 || page.first < this.#from)
      this.#from = page.first;
    this.#more = this.#from > 1;
    this.#take(page);
  }

  /** Returns the seq up to which it has read. */
  async #readForward(from: number, to: number, limit: number): Promise<number> {
    const page = await this.#page({ from, to: to === Infinity ? 0 : to, limit });
    if (!page)
      throw toError(this.#chat.state as Problem);
    this.#to = Math.max(this.#to, page.last);
    this.#take(page);
    return page.last;
  }

  /** Brings the whole window up to date. */
  async #readAgain(): Promise<void> {
    for (let seq = Math.max(this.#from, 1); seq <= this.#to && seq < Infinity;)
      seq = await this.#readForward(seq, this.#to, maxPage) + 1;
  }

  async #readAround(seq: number): Promise<void> {
    const known = [...this.#records.keys()];
    const limit = this.#pageSize;
    const [earlier, later] =
      await Promise.all([this.#page({ back: true, to: seq, limit }), this.#page({ from: seq + 1, to: 0, limit })]);
    if (!earlier || !later)
      return;
    known.filter(x => x < earlier.first).forEach(x => this.#records.delete(x));
    this.#from = earlier.first;
    this.#to = later.last;
    this.#at = undefined;
    this.#more = this.#from > 1;
    this.#complete = 0;
    this.#take(earlier);
    this.#take(later);
    await this.#extendTo(seq);
    await this.#extend(1);
  }

  /** Undefined if the chat has ended. A direct chat that does not exist yet is empty. */
  async #page(fields: { from?: number; to: number; back?: true; limit: number }): Promise<Page | undefined> {
    const { from = 0, to, back, limit } = fields;
    const head = Math.max(this.#conversation.info?.head ?? 0, this.#conversation.watching?.head ?? 0);
    let refusal: ParleyError | undefined;
    const { messages = [], more }: Partial<HistoryPage> = await this.#chat.request("history", {
      conversation: this.#conversation.id, ...fields, limit: Math.min(limit, maxPage), shared: true, with: this.#with,
      thread: this.#thread, folded: true, skip: this.#conversation.peer ? undefined : "hidden",
    }).catch((error: ParleyError) => rethrowRetryable(refusal = error)) ?? {};
    if (this.#chat.state.name === "refused")
      return;
    this.#error = this.#conversation.peer && !this.#conversation.info?.head ? undefined : refusal;
    const first = (back && more && messages[0]?.seq) || from;
    const last = (!back && more && messages.at(-1)?.seq) || to || Infinity;
    return { messages, first, last, asOf: Math.max(head, messages.at(-1)?.seq ?? 0) };
  }

  #take({ messages, first, last, asOf }: Page): void {
    removeReplaced(this.#records, first, last, asOf, x => this.#thread || !x.apart);
    for (const message of messages) {
      this.#put(message);
      includesUpTo.set(message, asOf);
      this.#conversation.names.set(message.sender_id, message.sender);
    }
    this.#complete = Math.max(this.#complete, Math.min(last, asOf));
    this.#confirmed = true;
    this.changed();
  }

  #render(): Shown[] {
    const author = { sender: this.#chat.user, sender_id: this.#chat.userId };
    const { tickets } = this.#chat;
    const others = [...this.#conversation.receipts.values()];
    const stored = [
      ...this.#messagesFrom(this.#from).filter(x => x.seq <= this.#to),
      ...this.atEnd && !this.#thread ? this.#conversation.live.values() : [],
    ].filter(x => !this.#liveFrom || x.time >= this.#liveFrom).sort((a, b) => a.time - b.time);
    const entries = this.#conversation.entries();
    const known = this.#keys;
    const keys = this.#keys = new Map(entries.filter(x => x.counter).map(x => [clientId(x), x.key]));
    const rows = stored.map(message => {
      const { seq } = message;
      const id = clientId(message.client_id);
      if (known.has(id))
        keys.set(id, known.get(id)!);
      const key = keys.get(id) ?? `${seq || id}`;
      const receipt = message.sender !== this.#chat.user || !seq ? undefined
        : others.some(x => x.read >= seq) ? "read" : others.some(x => x.delivered >= seq) ? "delivered" : "sent";
      const [before, signedWith] = this.#rows.get(message) ?? [];
      const shown = marked(message, this.#conversation.sealed);
      const isSame =
        before?.key === key && before.receipt === receipt && (before as Said).protection === (shown as Said).protection;
      if (isSame && signedWith === tickets)
        return before;
      const row = withLinks(isSame ? before : { ...shown, key, receipt } as Shown, tickets);
      this.#rows.set(message, [row, tickets]);
      return row;
    });
    const arrived = new Set(entries[0] && [...stored, ...this.#records.values()].map(x => clientId(x.client_id)));
    for (const entry of entries.filter(x => !x.counter || !arrived.has(clientId(x)))) {
      const { key, refused, delayed, fields } = entry;
      const [phase, fraction] = this.#chat.outbox.progress.get(key) ?? [];
      const upload = entry.files === "waiting" && { progress: phase === "uploading" ? fraction : 0 };
      const root = fields.thread && !refused ? rows.findIndex(row => row.seq === fields.thread) : -1;
      if (root >= 0 && entry.member === "send")
        rows[root] = { ...rows[root], replies: ((rows[root] as Said).replies ?? 0) + 1 } as Shown;
      if (entry.member === "revise") // After a restore another message may have the target's seq.
        rows.forEach((row, at) => refused?.code !== "restored" && row.seq === fields.target
          && (rows[at] = withEntry(row, entry)));
      else if (this.atEnd && (this.#thread ? fields.thread === this.#thread
        : !(this.#conversation.threadsApart && isOnlyForThread(fields))))
        rows.push({ ...messageOf(entry, author), key, waiting: { key, refused, delayed, ...upload } } as Shown);
    }
    return rows;
  }
}
