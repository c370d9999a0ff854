// The profiles that the node has given, for a start without a connection.

import { maxCachedProfiles } from "../limits.js";
import type { Profile } from "../wire/types.js";
import type { Store } from "./store.js";
import type { Writer } from "./writer.js";

export class PeopleCache {
  /** By name: the display names and avatars that were stored on this connection. */
  readonly renewed = new Map<string, string>();
  #store: Store;
  #writer: Writer;
  #writes = 0;

  constructor(store: Store, writer: Writer) {
    this.#store = store;
    this.#writer = writer;
  }

  add(profile: Profile): void {
    const looks = `${profile.avatar} ${profile.display_name}`;
    if (this.renewed.get(profile.name) === looks)
      return;
    this.renewed.set(profile.name, looks);
    void this.#writer.write(["people", profile.name, [{ ...profile, data: undefined, can: undefined }, Date.now()]]);
    if (this.#writes++ % (maxCachedProfiles / 10) === 0)
      this.#writer.after(() => this.#prune());
  }

  #forget(name: string): void {
    this.renewed.delete(name);
    if (name) // An empty key would empty the table.
      void this.#writer.write(["people", name]);
  }

  /** Forgets a profile, unless the node has given it on this connection. */
  doubt(name: string): void {
    if (!this.renewed.has(name))
      this.#forget(name);
  }

  /** Leaves room for the writes until the next time. */
  async #prune(): Promise<void> {
    const newestFirst = (await this.#store.read("people")).sort((a, b) => b[1] - a[1]);
    newestFirst.slice(maxCachedProfiles * 0.9).forEach(([{ name }]) => this.#forget(name));
  }
}
