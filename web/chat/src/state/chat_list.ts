import type { Chat, Conversation } from "../client.js";
import { inBackground, throttle } from "./background.js";
import { redraw } from "./redraw.js";

const pageRows = 40;
const maxPageRows = 256;

export function isMuted(subject: { muted_until: number | "forever" } | undefined): boolean {
  const until = subject?.muted_until ?? 0;
  return until === "forever" || until > Date.now() * 1000;
}

/** The user's conversations, loaded a page at a time. */
export class ChatList {
  loaded = false;
  readonly #known = new Set<Conversation>();
  /** The next page of each list, if there is one. */
  readonly #next: { shown?: string; hidden?: string } = {};
  #totalUnread = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(private readonly chat: Chat) {
    const reloadSoon = throttle(300, () => this.#reload());
    const countSoon = throttle(500, () => inBackground(this.#countUnread()));
    chat.on("change", conversation => {
      if (conversation.info)
        this.#known.add(conversation);
      else // It was on a later page, and a message has moved it to the first.
        reloadSoon();
      countSoon();
      redraw();
    });
    chat.on("state", ({ name }) => name === "online" && this.loaded && this.#reload());
    this.#reload();
  }

  /** Pinned ones first, then the most recent. */
  rows(hidden = false): Conversation[] {
    return [...this.#known].filter(row => row.info!.hidden === hidden)
      .sort(({ info: a }, { info: b }) => Number(b!.pinned) - Number(a!.pinned) || b!.active - a!.active);
  }

  get hasMore(): boolean {
    return Boolean(this.#next.shown ?? this.#next.hidden);
  }

  /** Without muted and hidden chats. The node counts while some pages are not loaded. */
  get unread(): number {
    return this.#next.shown ? this.#totalUnread
      : this.rows().reduce((sum, row) => sum + (isMuted(row.info) ? 0 : row.unread), 0);
  }

  loadMore(limit = pageRows): Promise<void> {
    return this.#enqueue(async () => {
      for (const which of ["shown", "hidden"] as const)
        if (this.#next[which])
          await this.#loadPage(which, limit, this.#next[which]);
    });
  }

  async loadAll(): Promise<void> {
    do
      await this.loadMore(maxPageRows);
    while (this.hasMore);
  }

  #reload(): void {
    this.#enqueue(async () => {
      await this.#loadPage("shown", Math.min(Math.max(pageRows, this.#known.size), maxPageRows));
      await this.#loadPage("hidden", pageRows);
    }).catch(({ retryable }: { retryable?: boolean }) => retryable && setTimeout(() => this.#reload(), 1000));
  }

  #enqueue(job: () => Promise<void>): Promise<void> {
    return this.#queue = this.#queue.then(job, job);
  }

  async #loadPage(which: "shown" | "hidden", limit: number, page?: string): Promise<void> {
    const rows = await this.chat.list({ which, limit, page });
    rows.forEach(row => this.#known.add(row));
    this.#next[which] = rows.next;
    this.loaded = true;
    redraw();
  }

  async #countUnread(): Promise<void> {
    if (!this.#next.shown)
      return;
    this.#totalUnread = (await this.chat.request("conversations", { limit: 1 })).unread as number;
    redraw();
  }
}
