// Tells the list of a draft's changes, and keeps the drafts in the app's storage.

import { useSyncExternalStore } from "react";

import { inBackground, isLoggedOut, throttle, type ChatState } from "../../../client/src/internal.js";
import type { DraftStorage } from "../adapters.js";
import { useLook } from "../look/look.js";
import { useChatState } from "../state.js";

class Drafts {
  revision = 0;
  readonly #texts = new Map<string, string>();
  readonly #listeners = new Set<() => void>();
  readonly #key: string;
  readonly #loaded: Promise<unknown>;

  constructor(private readonly state: ChatState, private readonly storage: DraftStorage | undefined) {
    const { chat } = state;
    this.#key = `parley-drafts ${chat.url} ${chat.user}`;
    this.#loaded = this.#load().catch(() => undefined);
    chat.on("state", () => isLoggedOut(chat) && inBackground(this.#save()));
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

  async #load(): Promise<void> {
    const stored = JSON.parse(await this.storage?.getItem(this.#key) ?? "[]") as [key: string, text: string][];
    for (const [key, text] of stored)
      if (!this.textOf(key) && !isLoggedOut(this.state.chat)) {
        this.state.drafts.set(key, text);
        this.changed(key);
      }
  }

  async #save(): Promise<void> {
    await this.#loaded;
    const texts = isLoggedOut(this.state.chat) ? [] : [...this.#texts].filter(([, text]) => text);
    await (texts.length > 0 ? this.storage?.setItem(this.#key, JSON.stringify(texts))
      : this.storage?.removeItem(this.#key));
  }
}

const byState = new WeakMap<ChatState, Drafts>();

export function useDrafts(): Drafts {
  const [state, { adapters }] = [useChatState(), useLook()];
  const drafts = byState.get(state) ?? new Drafts(state, adapters.drafts);
  byState.set(state, drafts);
  useSyncExternalStore(drafts.subscribe, () => drafts.revision);
  return drafts;
}
