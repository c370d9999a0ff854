// Tells the list of a draft's changes, and keeps the drafts in the chat's store, which a logout empties.

import { useSyncExternalStore } from "react";

import { hasNoLogin, inBackground, throttle, type ChatState } from "../../../client/src/internal.js";
import type { Details } from "../../../client/src/store/store.js";
import { useChatState } from "../state.js";

/** DO NOT CHANGE: the drafts are one row of the table `details`, whose other keys are ids of conversations. */
const rowKey = "ui-drafts";
type Row = Details & { drafts?: [key: string, text: string, wasListed?: boolean][] };

class Drafts {
  revision = 0;
  readonly #texts = new Map<string, string>();
  readonly #listeners = new Set<() => void>();
  readonly #loaded: Promise<unknown>;

  constructor(private readonly state: ChatState) {
    this.#loaded = this.#load().catch(() => undefined);
    state.drafts.subscribe(() => this.#texts.forEach((_, key) => this.changed(key)));
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  textOf(key: string): string {
    return this.state.drafts.get(key);
  }

  /** A composer calls it when its text may have changed. */
  changed(key: string): void {
    if (this.textOf(key) === (this.#texts.get(key) ?? ""))
      return;
    this.#texts.set(key, this.textOf(key));
    this.#reportSoon();
  }

  readonly #reportSoon = throttle(300, () => {
    ++this.revision;
    this.#listeners.forEach(listener => listener());
    inBackground(this.#save());
  });

  #isListed(key: string): boolean {
    return !!this.state.chat.conversation(key.split("/")[0]!).info;
  }

  /** A conversation may have been deleted while no screen was mounted. */
  async #load(): Promise<void> {
    const { chat, drafts } = this.state;
    const [row]: Row[] = await chat.store.read("details", rowKey);
    await chat.cacheLoaded;
    for (const [key, text, wasListed] of hasNoLogin(chat) ? [] : row?.drafts ?? [])
      if (wasListed && !this.#isListed(key)) {
        this.#reportSoon();
      } else if (!this.textOf(key)) {
        drafts.set(key, text);
        this.changed(key);
      }
  }

  /** The store of a chat that has ended may be empty already, and must stay so. */
  async #save(): Promise<void> {
    await this.#loaded;
    const { chat } = this.state;
    const row: Row = {
      drafts: [...this.#texts].filter(([, text]) => text).map(([key, text]) => [key, text, this.#isListed(key)]),
    };
    if (chat.state.name !== "refused")
      await chat.store.save([["details", rowKey, row.drafts![0] && row]]);
  }
}

const byState = new WeakMap<ChatState, Drafts>();

export function useDrafts(): Drafts {
  const state = useChatState();
  const drafts = byState.get(state) ?? new Drafts(state);
  byState.set(state, drafts);
  useSyncExternalStore(drafts.subscribe, () => drafts.revision);
  return drafts;
}
