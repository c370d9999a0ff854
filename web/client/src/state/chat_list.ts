import type { Chat, Conversation } from "../index.js";
import { LiveList } from "../list.js";
import { Observable, type Stop } from "./observable.js";

const maxPageRows = 256;

/** The user's shown and hidden conversations. */
export class ChatList extends Observable {
  readonly #shown: LiveList;
  readonly #hidden: LiveList;

  /** With `tags` it has only the rooms that have all of them. */
  constructor(chat: Chat, tags?: string[]) {
    super();
    this.#shown = new LiveList(chat, { with: ["people"], tags });
    this.#hidden = new LiveList(chat, { with: ["people"], tags, which: "hidden" });
  }

  get loaded(): boolean {
    return this.#shown.get().loaded;
  }

  /** Pinned ones first, then the most recent. */
  rows(hidden = false): readonly Conversation[] {
    return (hidden ? this.#hidden : this.#shown).get().conversations;
  }

  get hasMore(): boolean {
    return this.#shown.get().hasMore || this.#hidden.get().hasMore;
  }

  /** Without muted and hidden chats. */
  get unread(): number {
    return this.#shown.get().totals.unread;
  }

  async loadMore(limit?: number): Promise<void> {
    await Promise.all([this.#shown.more(limit), this.#hidden.more(limit)]);
  }

  async loadAll(): Promise<void> {
    do
      await this.loadMore(maxPageRows);
    while (this.hasMore);
  }

  protected override start(): Stop[] {
    return [this.#shown, this.#hidden].map(list => list.subscribe(this.changed));
  }
}
