// Removes the stored profiles of users who were erased while the device was away, or whose erasure it would miss.

import { maxListPageRows } from "../limits.js";
import type { PeopleCache } from "../store/people_cache.js";
import type { Store } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import { namesDeleted, namesIn } from "../wire/messages.js";
import type { Message } from "../wire/types.js";
import type { Session } from "./session.js";

/** In microseconds. No conversation may tell of an erased user, so all profiles are checked at this interval. */
const checkEvery = 86_400e6;

/** It stands in `doubted` of the identity for all names. */
const everybody = "";

export class PeopleCheck {
  #session: Session;
  #store: Store;
  #people: PeopleCache;
  #isRunning = false;
  /** A run does not count if `doubt` or `markUnused` is called meanwhile. */
  #calls = 0;

  constructor(session: Session, store: Store, people: PeopleCache) {
    this.#session = session;
    this.#store = store;
    this.#people = people;
  }

  /** Notes profiles that the node must confirm. */
  doubt(names: string[]): void {
    ++this.#calls;
    if (names.length)
      this.#session.update({ doubted: [...new Set([...this.#session.identity.doubted ?? [], ...names])] });
  }

  /** Takes a record, which may show that an account was closed since the last check. */
  see(record: Message): void {
    if (record.time > this.#session.identity.checked! && namesDeleted(record))
      this.doubt([everybody]);
  }

  /** A conversation has left the cache, and the node will report nothing about the users whom only it named. */
  markUnused(): void {
    ++this.#calls;
    this.#session.update({ hasUnused: true });
  }

  /** The store has all earlier changes of messages when `settled` resolves. */
  run(settled: Promise<unknown>): void {
    const session = this.#session;
    const { hasUnused, doubted, checked = 0 } = session.identity;
    const [calls, now] = [this.#calls, session.now()];
    const isAll = now - checked > checkEvery || doubted?.includes(everybody);
    if (this.#isRunning || !session.online || !session.features.includes("apps") || !(hasUnused || isAll || doubted))
      return;
    this.#isRunning = true;
    settled.then(async () => {
      if (hasUnused)
        await this.#forgetUnused();
      await this.#confirm(isAll ? undefined : doubted ?? []);
      if (calls === this.#calls)
        session.update({ hasUnused: undefined, doubted: undefined, checked: isAll ? now : checked });
    }).catch(ignore).finally(() => this.#isRunning = false);
  }

  /** The answers renew the profiles that still exist. */
  async #confirm(only?: string[]): Promise<void> {
    const names = (await this.#people.names()).filter(x => !this.#people.renewed.has(x) && (only?.includes(x) ?? true));
    while (names[0]) {
      const some = names.splice(0, maxListPageRows);
      if (await this.#session.request("people", { names: some }).catch(rethrowRetryable))
        some.forEach(name => this.#people.doubt(name));
    }
  }

  async #forgetUnused(): Promise<void> {
    const [store, names] = [this.#store, await this.#people.names()];
    const rows = await store.read("list");
    const used = new Set([
      this.#session.identity.user, ...rows.map(x => x.title),
      ...[...await store.read("messages"), ...await store.read("pins"), ...rows.flatMap(x => x.last ?? [])]
        .flatMap(namesIn),
      ...(await store.read("details")).flatMap(x => x.page?.members.map(member => member.name) ?? []),
    ]);
    names.forEach(name => used.has(name) || this.#people.forget(name));
  }
}
