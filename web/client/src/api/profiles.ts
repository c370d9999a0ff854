// The profiles that one tab has: those of the cache, and those of the node's answers.

import { profilePatience } from "../limits.js";
import { looksOf } from "../store/people_cache.js";
import type { Store } from "../store/store.js";
import { getOrAdd, within } from "../util/basics.js";
import { withLinks, type Tickets } from "../wire/links.js";
import type { Extras, Profile } from "../wire/types.js";

export class Profiles {
  readonly all = new Map<string, Profile>();
  /** The names of those that the node has given on this connection. */
  readonly renewed = new Set<string>();
  /** By name: resolves when the node has pushed the profile, or should have. */
  readonly expected = new Map<string, Promise<unknown>>();
  #arrivals = new Map<string, (profile: Profile) => void>();
  #tickets: Tickets | undefined;
  #onChange: (wasKnown?: boolean) => void;

  /** `onChange` is called when a display name or an avatar is new, or with `wasKnown` has changed. */
  constructor(onChange: (wasKnown?: boolean) => void) {
    this.#onChange = onChange;
  }

  async load(store: Store): Promise<void> {
    (await store.read("people")).forEach(([profile]) =>
      getOrAdd(this.all, profile.name, () => withLinks(profile, this.#tickets)));
    this.#onChange();
  }

  take(profiles: Profile[], asked: Extras = {}): void {
    let isNews = false;
    let wasKnown = false;
    for (const profile of profiles) {
      const known = this.all.get(profile.name);
      const data = !asked.with?.includes("data") && known?.data;
      if (looksOf(known) !== looksOf(profile)) {
        isNews = true;
        wasKnown ||= !!known;
      }
      const can = known?.can;
      this.all.set(profile.name, { ...data && { data }, ...can && { can }, ...withLinks(profile, this.#tickets) });
      this.renewed.add(profile.name);
      this.#arrivals.get(profile.name)?.(profile);
    }
    if (isNews)
      this.#onChange(wasKnown);
  }

  sign(tickets: Tickets): void {
    const linked = [...this.all.values()].filter(x => x.avatar_url);
    this.#tickets = tickets;
    linked.forEach(x => this.all.set(x.name, withLinks(x, tickets)));
    if (linked[0])
      this.#onChange(true);
  }

  /** The accounts with these ids were closed. */
  forget(ids: string[]): void {
    this.all.forEach(({ name, user_id }) => ids.includes(user_id) && this.all.delete(name));
    this.#onChange(true);
  }

  /** A message of this user has come, so the profile follows if it is new. */
  expect(name: string): void {
    if (!this.renewed.has(name) && !this.expected.has(name))
      this.expected.set(name, within(profilePatience, new Promise(take => this.#arrivals.set(name, take)))
        .then(() => this.expected.delete(name) && this.#arrivals.delete(name)));
  }

  /** The node calls the user unknown. It also does that to a confined user who gets the profile with pages. */
  doubt(name: string, isErased?: boolean): void {
    if ((isErased || !this.renewed.has(name)) && this.all.delete(name))
      this.#onChange(true);
  }
}
