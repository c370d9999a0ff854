// The profiles that one tab has: those of the cache, and those of the node's answers.

import type { Store } from "../store/store.js";
import { getOrAdd } from "../util/basics.js";
import type { Extras, Profile } from "../wire/types.js";

export class Profiles {
  readonly all = new Map<string, Profile>();
  /** The names of those that the node has given on this connection. */
  readonly renewed = new Set<string>();
  #onChange: () => void;

  /** `onChange` is called when a display name or an avatar has changed. */
  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  async load(store: Store): Promise<void> {
    (await store.read("people")).forEach(([profile]) => getOrAdd(this.all, profile.name, () => profile));
    this.#onChange();
  }

  take(profiles: Profile[], asked: Extras = {}): void {
    let isNews = false;
    for (const profile of profiles) {
      const known = this.all.get(profile.name);
      const data = !asked.with?.includes("data") && known?.data;
      isNews ||= known?.display_name !== profile.display_name || known.avatar !== profile.avatar;
      this.all.set(profile.name, { ...data && { data }, ...profile });
      this.renewed.add(profile.name);
    }
    if (isNews)
      this.#onChange();
  }

  /** The node calls the user unknown. It also does that to a confined user who gets the profile with pages. */
  doubt(name: string): void {
    if (!this.renewed.has(name) && this.all.delete(name))
      this.#onChange();
  }
}
