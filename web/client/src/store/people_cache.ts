// The profiles that the node has given, for a start without a connection.

import { maxCachedProfiles } from "../limits.js";
import type { Profile } from "../wire/types.js";
import type { Store } from "./store.js";
import type { Writer } from "./writer.js";

/** Returns a text that changes with what a screen shows of a user. */
export const looksOf = (x?: Profile): string => JSON.stringify([x?.display_name, x?.avatar, x?.avatar_trusted]);

/** Without `isErased` the node has only omitted the profile, which it also does for a confined user. */
export type OnMissing = (name: string, isErased: boolean) => void;

export class PeopleCache {
  /** By name: the display names and avatars that were stored on this connection. */
  readonly renewed = new Map<string, string>();
  #store: Store;
  #writer: Writer;
  #onMissing: OnMissing;
  #writes = 0;

  constructor(store: Store, writer: Writer, onMissing: OnMissing) {
    this.#onMissing = onMissing;
    this.#store = store;
    this.#writer = writer;
  }

  add(profile: Profile): void {
    const looks = looksOf(profile);
    if (this.renewed.get(profile.name) === looks)
      return;
    this.renewed.set(profile.name, looks);
    void this.#writer.write(["people", profile.name, [{ ...profile, data: undefined, can: undefined }, Date.now()]]);
    if (this.#writes++ % (maxCachedProfiles / 10) === 0)
      this.#writer.after(() => this.#prune());
  }

  /** Returns the names of the stored profiles, the oldest first. With `ids`, only those of these users. */
  async names(ids?: string[]): Promise<string[]> {
    await this.#writer.write();
    return (await this.#store.read("people")).sort((a, b) => a[1] - b[1])
      .filter(([x]) => ids?.includes(x.user_id) ?? true).map(([x]) => x.name);
  }

  forget(name: string): void {
    this.renewed.delete(name);
    if (name) // An empty key would empty the table.
      void this.#writer.write(["people", name]);
  }

  /** Forgets a profile, unless the node has given it on this connection. */
  doubt(name: string): void {
    if (this.renewed.has(name))
      return;
    this.forget(name);
    this.#onMissing(name, false);
  }

  /** Forgets the profile of a closed account. */
  erase(name: string): void {
    this.forget(name);
    this.#onMissing(name, true);
  }

  /** Leaves room for the writes until the next time. */
  async #prune(): Promise<void> {
    (await this.names()).slice(0, -maxCachedProfiles * 0.9).forEach(name => this.forget(name));
  }
}
