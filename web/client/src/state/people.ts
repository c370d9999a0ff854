import type { Chat, Contact, Conversation, ParleyError, Presence, Profile } from "../index.js";
import { delay, ignore } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import { userId } from "../wire/ids.js";
import { deletedName } from "../wire/messages.js";
import { ifRetryable, inBackground } from "./background.js";
import { Loaded } from "./loaded.js";
import { handleOf, inPlainOrder } from "./names.js";
import { Observable, type Stop } from "./observable.js";

/** A node pushes changes of profiles as best it can, and an older one not at all. */
const profileLifeMs = 10 * 60_000;
const profilesAtOnce = 20;
const namesPerRequest = 256;

/** Returns a name without case, accents, spaces and invisible characters. */
const looks = (name: string) => name.normalize("NFKD").toLowerCase().replace(/[\p{M}\p{Cf}\s]/gu, "");

/** Profiles, contacts and presence, by user name. */
export class People extends Observable {
  contacts = new Map<string, Contact>();
  readonly presence = new Map<string, Presence>();
  /** Rises when a name or a picture may have changed. */
  version = 0;
  /** Returns the name of an account or a room that was deleted. */
  deletedLabel: (which: "deletedAccount" | "deletedRoom") => string = () => deletedName;
  readonly #watchers = new Map<string, number>();
  #hasStarted = false;
  /** The names whose profiles were loaded on this connection. */
  readonly #loaded = new Set<string>();
  readonly #requestedAt = new Map<string, number>();
  readonly #wanted: string[] = [];
  #wantedLoaded: Promise<void> | undefined;
  /** The next `people` request, which takes names until the next microtask. */
  #batch: { names: string[]; done: Promise<unknown> } | undefined;
  #hasContacts = false;
  /** The ids of the blocked users, which load before the contacts. */
  #blocks: string[] | undefined;
  /** The names under which the user and the contacts appear, as `looks` gives them. */
  #friendNames: Set<string> | undefined;

  constructor(private readonly chat: Chat) {
    super();
    chat.on("contact", contact => {
      this.contacts.set(contact.name, contact);
      this.#namesChanged();
    });
    chat.on("presence", presence => this.#setPresence(presence));
    chat.on("state", ({ name }) => {
      if (name !== "online")
        this.presence.clear();
      else if (this.#loaded.size > 0)
        this.#renew();
      this.changed();
    });
    chat.on("forgot", () => this.#renew());
    chat.on("unfollowed", () => this.#renew());
    chat.on("profiles", () => this.#namesChanged());
  }

  /** The user's remark, else the display name, else the name. */
  readonly nameOf = (name: string): string => {
    this.profile(name);
    return this.cachedName(name);
  };

  /** The same without loading the profile, to filter long lists. */
  cachedName(name: string): string {
    if (name === deletedName)
      return this.deletedLabel("deletedAccount");
    const shown = this.contacts.get(name)?.remark || inPlainOrder(this.#cached(name)?.display_name ?? "") || name;
    return this.#posesAsFriend(name, shown) ? `${shown} (${handleOf(name)})` : shown;
  }

  /** Returns the name by which others know the user, if it is loaded. A remark is private. */
  publicName(name: string): string {
    return inPlainOrder(this.#cached(name)?.display_name ?? "") || name;
  }

  titleOf({ peer, title }: Conversation): string {
    return peer ? this.nameOf(peer) : title === deletedName ? this.deletedLabel("deletedRoom") : inPlainOrder(title);
  }

  /** Names a user in a sentence: by the user name, which is unique, unless that is derived. */
  labelOf(name: string): string {
    return handleOf(name) ? name : this.nameOf(name);
  }

  /** Whether the user is neither this one nor a contact. False until the contacts are loaded. */
  isStranger(name: string): boolean {
    return this.#hasContacts && name !== this.chat.user && this.contacts.get(name)?.state !== "contact";
  }

  /** Returns what is cached, and loads what is missing or old. */
  profile(name: string): Profile | undefined {
    if (name && name !== deletedName && Date.now() - (this.#requestedAt.get(name) ?? 0) > profileLifeMs) {
      this.#requestedAt.set(name, Date.now());
      if (this.#wanted.push(name) === 1)
        this.#wantedLoaded = delay(0).then(() => this.#loadWanted());
    }
    return this.#cached(name);
  }

  /** Resolves when the profile is there, or could not be loaded. */
  async awaitProfile(name: string): Promise<void> {
    if (!this.profile(name))
      await this.#wantedLoaded;
  }

  async reloadProfile(name: string): Promise<void> {
    await this.#loadProfile(name);
    this.#namesChanged();
  }

  /** Follows a user's presence until the result is called. */
  watch(name: string): () => void {
    const count = (change: number) => this.#watchers.set(name, (this.#watchers.get(name) ?? 0) + change).get(name);
    if (count(1) === 1) {
      inBackground(this.reloadProfile(name));
      inBackground(this.chat.watch([name]));
    }
    return () => {
      if (count(-1))
        return;
      inBackground(this.chat.unwatch([name]));
      if (this.contacts.get(name)?.state !== "contact")
        this.presence.delete(name);
    };
  }

  /** Until the blocks are loaded, the stored ones apply. */
  isBlocked(name: string): boolean {
    const blocks = this.#blocks ?? this.chat.storedBlocks;
    return this.contacts.get(name)?.blocked ?? (!this.#hasContacts && !!blocks?.includes(userId(name)));
  }

  /** The store has no blocks, as at a device's first login, and they are on their way. Rooms' messages must wait. */
  get awaitsBlocks(): boolean {
    const { storedBlocks, isViewer, wasOffline, state } = this.chat;
    return !this.#blocks && !storedBlocks && !isViewer && !wasOffline && state.name !== "refused";
  }

  /** Resolves when `awaitsBlocks` is false. */
  async awaitBlocks(): Promise<void> {
    let stop: Stop | undefined;
    if (this.awaitsBlocks)
      await new Promise<void>(resolve => stop = this.subscribe(() => this.awaitsBlocks || resolve()));
    stop?.();
  }

  /** Blocked users are in their own group only. */
  group(which: Contact["state"] | "blocked"): Contact[] {
    return [...this.contacts.values()].filter(({ blocked, state }) => (blocked ? "blocked" : state) === which)
      .sort((a, b) => a.name.localeCompare(b.name));
  }

  /** Names are needed on every screen, so the contacts stay current for as long as the chat lasts. */
  protected override start(): Stop[] {
    if (!this.#hasStarted)
      new Loaded(this.chat, () => this.#refresh()).subscribe(ignore);
    this.#hasStarted = true;
    return [];
  }

  /** Each profile is asked for again when it is next shown. Until then the chat's own serves. */
  #renew(): void {
    this.#loaded.clear();
    this.#requestedAt.clear();
    this.#namesChanged();
  }

  #cached(name: string): Profile | undefined {
    return this.chat.profiles.get(name);
  }

  /** Anybody can choose the display name of somebody else. */
  #posesAsFriend(name: string, shown: string): boolean {
    if (shown === name || !handleOf(name) || !this.isStranger(name))
      return false;
    this.#friendNames ??= new Set([this.chat.user, ...this.group("contact").map(contact => contact.name)]
      .flatMap(friend => [friend, this.contacts.get(friend)?.remark, this.#cached(friend)?.display_name])
      .map(text => looks(text ?? "")));
    return this.#friendNames.has(looks(shown));
  }

  async #refresh(): Promise<void> {
    this.#requestedAt.forEach((_, name) => this.#loaded.has(name) || this.#requestedAt.delete(name));
    const before = new Map(this.contacts);
    const blocked = await this.chat.contacts("blocked").catch(rethrowRetryable);
    this.#blocks = blocked?.map(contact => contact.user_id) ?? this.#blocks ?? this.chat.storedBlocks ?? [];
    this.#namesChanged();
    if (!blocked)
      return;
    const loaded = new Map(blocked.map(contact => [contact.name, contact]));
    for (const which of ["contacts", "asked", "asking"] as const)
      for (const contact of await this.chat.contacts(which))
        loaded.set(contact.name, contact);
    const pushedMeanwhile = [...this.contacts].filter(([name, contact]) => before.get(name) !== contact);
    this.contacts = new Map([...loaded, ...pushedMeanwhile]);
    this.#hasContacts = true;
    this.#namesChanged();
    for (const names = this.group("contact").map(contact => contact.name); names.length > 0;)
      await this.chat.people(names.splice(0, namesPerRequest)).then(() => this.#namesChanged(), rethrowRetryable);
    // The node pushes presence once after the login, which may have been in another tab.
    for (const names = this.group("contact").map(contact => contact.name); names.length > 0;)
      (await this.chat.pages<Presence>("ask_presence", "presences", { names: names.splice(0, namesPerRequest) }))
        .forEach(presence => this.#setPresence(presence));
  }

  async #loadWanted(): Promise<void> {
    while (this.#wanted.length > 0) {
      const names = this.#wanted.slice(0, profilesAtOnce);
      await Promise.all(names.map(name => this.#obtain(name).catch((error: unknown) => ifRetryable(error, () => {
        this.#requestedAt.delete(name); // The next view that shows the name asks again.
        this.#namesChanged();
      }))));
      this.#wanted.splice(0, names.length);
      this.#namesChanged();
    }
  }

  /** The first time that a name is shown on a connection, a page or a push may have brought its profile. */
  async #obtain(name: string): Promise<void> {
    await this.chat.expected.get(name);
    if (!this.#loaded.has(name) && this.#isGiven(name))
      this.#loaded.add(name);
    else
      await this.#loadProfile(name);
  }

  /** The user's own profile has the rights only in the answer to `profile`. */
  #isGiven(name: string): boolean {
    return name !== this.chat.user && this.chat.renewed.has(name) && !!this.#cached(name);
  }

  /** Only `people` makes the node push later changes, and only `profile` tells why a user is missing. */
  async #loadProfile(name: string): Promise<void> {
    const { chat } = this;
    if (chat.state.compact)
      await this.#askInBatch(name);
    if (!chat.state.compact || !this.#isGiven(name))
      await chat.profile(name);
    this.#loaded.add(name);
  }

  /** The node refuses a whole request for one bad name, so each name is then asked for alone. */
  async #askInBatch(name: string): Promise<void> {
    if (!this.#batch || this.#batch.names.length === namesPerRequest) {
      const names: string[] = [];
      const done = Promise.resolve().then(() => {
        this.#batch = undefined;
        return this.chat.people(names);
      });
      this.#batch = { names, done };
    }
    const { names, done } = this.#batch;
    names.push(name);
    await done.catch((error: ParleyError) => {
      if (error.retryable || names.length === 1)
        throw error;
      return this.chat.people([name]);
    });
  }

  #setPresence(presence: Presence): void {
    this.presence.set(presence.name, presence);
    this.changed();
  }

  #namesChanged(): void {
    ++this.version;
    this.#friendNames = undefined;
    this.changed();
  }
}
