// The user's conversations, in order and current, loaded a page at a time.

import type { Chat, Conversation, ConversationInfo, ListOptions, ListTotals, ParleyError } from "../index.js";
import { listPageRows, listRetryAfter, maxListPageRows, partialListPause, totalsPause } from "../limits.js";
import { ignore, type Timer } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { rethrowRetryable } from "../wire/errors.js";
import { passes, sortTimeOf } from "../wire/list_filter.js";
import { namesIn } from "../wire/messages.js";

/** `limit` is the number of rows on a page; by default 40. */
export type LiveListOptions = Omit<ListOptions, "page" | "which"> & { which?: "shown" | "hidden" };

export interface ListState {
  /** Pinned ones first, then by their last messages. */
  conversations: readonly Conversation[];
  /** In a list of shown conversations they include the pages that are not loaded. `unread` leaves out muted ones. */
  totals: ListTotals;
  /** The first page is in, or without a connection what was stored. */
  loaded: boolean;
  hasMore: boolean;
  /** A part of the cluster was unavailable at a load, so rows may be out of date. The list reloads when it is back. */
  partial?: true;
  /** The reason why the first page could not be loaded. */
  error?: ParleyError;
}

export function isMuted(subject: Pick<ConversationInfo, "muted_until"> | undefined): boolean {
  const until = subject?.muted_until ?? 0;
  return until === "forever" || until > Date.now() * 1000;
}

export const byPlace = (a: ConversationInfo, b: ConversationInfo): number =>
  +b.pinned - +a.pinned || sortTimeOf(b) - sortTimeOf(a);

/** The row as a list shows it. A waiting message moves it up. */
const shownRow = ({ info, sortTime }: Conversation) => info && { ...info, sort_time: sortTime };

const namesOf = (rows: readonly Conversation[]) =>
  [...new Set(rows.flatMap(({ peer, last }) => [peer ?? [], last ? namesIn(last) : []].flat()))];

export function totalsOf(rows: ConversationInfo[]): ListTotals {
  const sum = (count: (row: ConversationInfo) => number) => rows.reduce((total, row) => total + count(row), 0);
  const thread_mentions = sum(row => row.thread_mentions ?? 0);
  return {
    total: rows.length,
    unread: sum(row => isMuted(row) ? 0 : row.unread),
    muted_unread: sum(row => isMuted(row) ? row.unread : 0),
    mentions: sum(row => row.mentions),
    ...thread_mentions && { thread_mentions },
  };
}

/** It loads and follows the chat only while it has subscribers, so it needs no `close`. */
export class LiveList {
  readonly #chat: Chat;
  readonly #options: LiveListOptions;
  readonly #events = new Emitter<{ change: ListState }>();
  readonly #known = new Set<Conversation>();
  /** The titles that have passed the node's filter, which folds more letters than the library's. */
  readonly #foundTitles = new Set<string>();
  /**
   * The next page and the row before it. Later rows are not shown, because rows between them may be missing. Rows
   * from the cache have no `page`.
   */
  #next: { page?: string; after: ConversationInfo } | undefined;
  /** The names whose profiles were asked for since the last login. */
  readonly #asked = new Set<string>();
  #isFilling = false;
  #nodeTotals: ListTotals | undefined;
  /** `#known` has all shown conversations, so the totals need no request. */
  #isComplete = false;
  /** The answer with the totals has a row, which must not cause the next count. */
  #lastChange = "";
  #loaded = false;
  /** The rows are the node's, and no event was missed since. A reconnect then brings their changes as events. */
  #isCurrent = false;
  #isPartial = false;
  #error: ParleyError | undefined;
  #state: ListState | undefined;
  #subscribers = 0;
  #stops: (() => void)[] = [];
  #loading: Promise<unknown> = Promise.resolve();
  #retry: Timer | undefined;
  #recount: Timer | undefined;
  #probe: Timer | undefined;
  #notifying = false;

  constructor(chat: Chat, options: LiveListOptions = {}) {
    this.#chat = chat;
    this.#options = options;
  }

  /** It is the same object until something changes. */
  readonly get = (): ListState => this.#state ??= this.#render();

  /** Calls `listener` at once and after each change. Returns a function that ends this. */
  readonly subscribe = (listener: (state: ListState) => void): (() => void) => {
    let stop: (() => void) | undefined = this.#events.on("change", state => listener(state));
    if (!this.#subscribers++)
      this.#start();
    listener(this.get());
    return () => {
      if (stop && !--this.#subscribers)
        this.#stop();
      stop = void stop?.();
    };
  };

  /** Loads the next page, of up to 256 rows. Returns whether another one follows. */
  readonly more = (limit = this.#options.limit ?? listPageRows): Promise<boolean> => this.#inTurn(async () => {
    if (this.#next?.page)
      await this.#load(limit, this.#next.page);
    else if (this.#next)
      await this.#begin(this.get().conversations.length + Math.min(limit, maxListPageRows));
    return !!this.#next;
  });

  #start(): void {
    this.#stops = [
      this.#chat.on("change", conversation => {
        const row = JSON.stringify({ ...conversation.info, last: undefined, picture_url: undefined });
        this.#known.add(conversation);
        this.#changed(row !== this.#lastChange);
        this.#lastChange = row;
      }),
      this.#chat.outbox.on("change", entry => {
        this.#known.add(this.#chat.conversation(entry.conversation));
        this.#changed(false);
      }),
      this.#chat.on("state", ({ code }) => code === "logged_out" && this.#forget()),
      this.#chat.on("profiles", wasKnown => wasKnown && this.#changed(false)),
      this.#chat.on("unfollowed", () => this.#loaded && this.#reconnected()),
      this.#chat.on("removed", () => this.#changed()),
      this.#chat.on("forgot", () => {
        this.#isCurrent = this.#isComplete = false;
        this.#changed();
      }),
      this.#chat.on("outdated", isUrgent => {
        this.#isCurrent = this.#isComplete = false;
        if (isUrgent)
          this.#reload();
      }),
      this.#chat.on("state", ({ name }) => name === "online" && (this.#loaded || this.#error) && this.#reconnected()),
    ];
    this.#state = undefined;
    this.#asked.clear();
    this.#reload(true);
    void this.#showCached();
  }

  /** Without a connection there are no pages, so the list has all stored rows then. */
  async #showCached(): Promise<void> {
    const rows = this.#inOrder(await this.#chat.known());
    const show = (some: Conversation[]) => {
      if (this.#chat.state.code !== "logged_out")
        some.forEach(row => this.#known.add(row));
      this.#changed();
    };
    if (!rows[0])
      return;
    show(rows.slice(0, this.#options.limit ?? listPageRows));
    if (!await this.#chat.settledSoon()) {
      this.#loaded = true;
      show(rows);
    }
  }

  #stop(): void {
    this.#stops.forEach(stop => stop());
    this.#isComplete = false;
    clearTimeout(this.#retry);
    clearTimeout(this.#recount);
    clearTimeout(this.#probe);
    this.#recount = undefined;
  }

  #forget(): void {
    this.#known.clear();
    this.#next = undefined;
    this.#setPartial(false);
    this.#changed();
  }

  #reconnected(): void {
    this.#asked.clear();
    if (!this.#isCurrent || this.#isPartial || this.#error || this.#options.with?.includes("data"))
      this.#reload();
    else
      this.#renewPeople(this.get().conversations).then(ok => ok ? this.#changed(false) : this.#reload(), ignore);
  }

  /** The list's changes omit profiles. Returns false if it takes a page to get them, as for a confined user. */
  async #renewPeople(rows: readonly Conversation[]): Promise<boolean> {
    const names = this.#lackingNames(rows);
    names.forEach(name => this.#asked.add(name));
    return !names[0] || (names.length <= maxListPageRows && (await this.#chat.people(names)).length === names.length);
  }

  #lackingNames(rows: readonly Conversation[]): string[] {
    return this.#options.with?.includes("people")
      ? namesOf(rows).filter(name => !this.#chat.renewed.has(name) && !this.#asked.has(name)) : [];
  }

  /** Rows may have left the first page, and new rows and messages may name other users. */
  async #fill(): Promise<void> {
    const missing = (this.#options.limit ?? listPageRows) - this.get().conversations.length;
    if (this.#next && missing > 0)
      await this.more(missing);
    const lacking = this.#lackingNames(this.get().conversations);
    if (!lacking[0])
      return;
    await Promise.all(lacking.flatMap(name => this.#chat.expected.get(name) ?? []));
    if (await this.#renewPeople(this.get().conversations).catch(rethrowRetryable))
      this.#changed(false);
    else
      this.#reload();
  }

  /** After a failure, the next change tries again. */
  #fillSoon(): void {
    if (this.#isFilling || !this.#isCurrent || !this.#subscribers || this.#chat.state.name !== "online")
      return;
    const before = this.#state;
    this.#isFilling = true;
    this.#fill().finally(() => this.#isFilling = false).then(() => this.#state !== before && this.#fillSoon(), ignore);
  }

  #reload(mayUseCache = false): void {
    clearTimeout(this.#retry);
    const limit = Math.max(this.#options.limit ?? listPageRows, this.#loaded ? this.get().conversations.length : 0);
    this.#inTurn(() => mayUseCache ? this.#begin(limit) : this.#load(limit)).catch((error: ParleyError) => {
      this.#error = error;
      this.#changed();
      if (error.retryable && this.#subscribers)
        this.#retry = setTimeout(() => this.#reload(), listRetryAfter);
    });
  }

  /** The node cannot continue behind a row of the cache, so its pages begin with the rows that are shown already. */
  async #begin(limit: number): Promise<void> {
    if (!await this.#takeFromCache(limit).catch(ignore))
      await this.#load(limit, undefined, this.#next ? limit : 0);
  }

  /** The device reads the changes of its stored list at each login. Returns false if that list is not enough. */
  async #takeFromCache(limit: number): Promise<boolean> {
    const { which, title, with: extras, ...filter } = this.#options;
    const chat = this.#chat;
    if (which === "hidden" || title || extras?.includes("data") || this.#isPartial
      || (chat.wasOffline && chat.state.name !== "online") || !await chat.settled() || !chat.state.compact)
      return false;
    const after = await chat.request<unknown>("listed_after");
    if (typeof after !== "number")
      return false;
    const all = await chat.known();
    const rows = all.filter(({ info }) => info && !info.hidden && passes(info, filter)
      && (!after || info.pinned || sortTimeOf(info) > after)).sort((a, b) => byPlace(a.info!, b.info!));
    const last = (after || rows.length > limit) && rows[limit - 1]?.info;
    if ((after && !last) || !await this.#renewPeople(rows.slice(0, limit)) || chat.state.name !== "online")
      return false;
    all.forEach(row => this.#known.add(row));
    this.#next = last ? { after: last } : undefined;
    this.#isComplete = !after;
    this.#isCurrent = this.#loaded = true;
    this.#error = undefined;
    this.#changed();
    return true;
  }

  #inTurn<T>(job: () => Promise<T>): Promise<T> {
    return this.#loading = this.#loading.then(job, job);
  }

  /** Reads one page, and further ones until it has `least` rows. */
  async #load(limit: number, page?: string, least = 0): Promise<void> {
    const rows: Conversation[] = [];
    let next = page;
    let isPartial = this.#isPartial && (!!page || this.#chat.state.name !== "online");
    do {
      const some =
        await this.#chat.list({ ...this.#options, limit: Math.min(limit - rows.length, maxListPageRows), page: next });
      rows.push(...some);
      next = some.next;
      isPartial ||= !!some.partial;
    } while (next && rows.length < least);
    if (this.#chat.state.code === "logged_out")
      return;
    rows.forEach(row => this.#known.add(row));
    if (this.#options.title)
      rows.forEach(row => this.#foundTitles.add(row.title));
    // A message may have moved the last row up meanwhile.
    const after = rows.flatMap(row => row.info ?? []).sort(byPlace).at(-1) ?? this.#next?.after;
    this.#next = next && after ? { page: next, after } : undefined;
    namesOf(rows).forEach(name => this.#asked.add(name));
    if (!page)
      this.#isCurrent = this.#chat.state.name === "online";
    this.#setPartial(isPartial);
    this.#loaded = true;
    this.#error = undefined;
    this.#changed();
  }

  /** The totals are the smallest answer that has `partial`. */
  #setPartial(isPartial: boolean): void {
    this.#isPartial = isPartial;
    clearTimeout(this.#probe);
    const probe = () => this.#chat.totals().then(
      ({ partial }) => partial ? this.#setPartial(this.#isPartial) : this.#subscribers && this.#reload(),
      ({ retryable }: ParleyError) => retryable && this.#setPartial(this.#isPartial));
    if (isPartial && this.#subscribers)
      this.#probe = setTimeout(() => void probe(), partialListPause);
  }

  #changed(recount = true): void {
    this.#state = undefined;
    if (recount && this.#next && !this.#isComplete && this.#subscribers && this.#options.which !== "hidden")
      this.#recount ??= setTimeout(() => void this.#count().catch(ignore), this.#nodeTotals ? totalsPause : 0);
    if (this.#notifying)
      return;
    this.#notifying = true; // A page changes many rows at once.
    queueMicrotask(() => {
      this.#notifying = false;
      this.#events.emit("change", this.get());
      this.#fillSoon();
    });
  }

  async #count(): Promise<void> {
    const { tag, tags, title, unread } = this.#options;
    this.#recount = undefined;
    this.#nodeTotals = await this.#chat.totals({ tag, tags, title, unread });
    this.#changed(false);
  }

  #passes(row: ConversationInfo): boolean {
    const { which, title, ...others } = this.#options;
    return row.hidden === (which === "hidden") && passes(row, others)
      && (this.#foundTitles.has(row.title) || passes(row, { title }));
  }

  #shows(row: ConversationInfo): boolean {
    return this.#passes(row) && (!this.#next || byPlace(row, this.#next.after) <= 0);
  }

  #inOrder(all: Iterable<Conversation>): Conversation[] {
    return [...all].map(x => [x, shownRow(x)] as const).filter(([, row]) => row && this.#shows(row))
      .sort(([, a], [, b]) => byPlace(a!, b!)).map(([x]) => x);
  }

  #render(): ListState {
    const conversations =
      this.#inOrder(this.#known).slice(0, this.#loaded ? undefined : this.#options.limit ?? listPageRows);
    const totals = this.#isComplete ? totalsOf([...this.#known].flatMap(x => x.info ?? []).filter(x => this.#passes(x)))
      : (this.#next && this.#nodeTotals) ?? totalsOf(conversations.map(x => x.info!));
    return {
      conversations, totals, loaded: this.#loaded, hasMore: !!this.#next, error: this.#error,
      ...this.#isPartial && { partial: true },
    };
  }
}
