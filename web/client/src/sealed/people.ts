// The identity keys that this device has seen. It trusts the first one of a user, and accepts a change by itself
// unless the fingerprint was verified.

import type { Port } from "../device/sealing_contract.js";
import { clockSkew, namesPerKeys, namesPerPackages } from "../limits.js";
import { getOrAdd } from "../util/basics.js";
import { ParleyError, rethrowRetryable } from "../wire/errors.js";
import { userId } from "../wire/ids.js";
import type { UserKeys } from "../wire/json.js";
import type { Message } from "../wire/types.js";
import { bytesOf } from "./bad_input.js";
import { unhex } from "./mls/bytes.js";
import { fingerprint } from "./mls/identity.js";
import { Turns } from "./turns.js";

/** DO NOT CHANGE: the rows "person USER-ID" of the store. Keys are in base64. */
export interface Person {
  id: string;
  name: string;
  /** The node's latest answer. */
  identity: string;
  /** By identity: the time up to which it vouches for messages, in microseconds. */
  accepted: Record<string, number>;
  /** The identity whose fingerprint the user has compared. */
  verified?: string;
  /** When the identity changed, in microseconds. */
  changes: number[];
}

export const fingerprintOf = ({ id, identity }: Pick<Person, "id" | "identity">): string =>
  fingerprint(unhex(id), bytesOf(identity));

export const isVerified = (x?: Person): boolean => !!x && x.verified === x.identity;

/** A verified identity has changed, and the user has yet to accept that. */
export const isUnaccepted = (x?: Person): boolean => !!x?.verified && x.verified !== x.identity;

export class People {
  #user: string;
  #port: Port;
  #all: Map<string, Person>;
  /** Identities that have signed messages, and were not the node's when it was asked. */
  #doubted = new Set<string>();
  #ids = new Map<string, string>(); // By name: hashing fifty names costs more than sealing a message.
  #turns = new Turns();

  private constructor(user: string, port: Port, all: Person[]) {
    this.#user = user;
    this.#port = port;
    this.#all = new Map(all.map(x => [x.id, x]));
  }

  static async load(user: string, port: Port): Promise<People> {
    return new People(user, port, await port.read("person ") as Person[]);
  }

  get(id: string): Person | undefined {
    return this.#all.get(id);
  }

  idOf(name: string): string {
    return getOrAdd(this.#ids, name, () => userId(name));
  }

  named(name: string): Person | undefined {
    return this.#all.get(this.idOf(name));
  }

  /** The node's keys of those among these users who have an identity. It notes the identities of the other users. */
  async ask(names: string[], about: { conversation?: string; packages?: boolean } = {}): Promise<UserKeys[]> {
    const size = about.packages ? namesPerPackages : namesPerKeys;
    const found = [];
    for (let at = 0; at < names.length; at += size) {
      const asked = names.slice(at, at + size);
      const { users } = await this.#port.request("keys", { names: asked, ...about });
      found.push(...asked.flatMap(name => users.find(x => x.name === name && x.identity) ?? [])
        .map(x => ({ ...x, user_id: this.idOf(x.name) })));
    }
    for (const { name, identity } of found)
      if (name !== this.#user)
        await this.note(name, identity);
    return found;
  }

  /** Takes this as the current identity of a user. */
  note(name: string, identity: string): Promise<void> {
    return this.#turns.take(async () => {
      const id = this.idOf(name);
      const known = this.#all.get(id);
      if (!known)
        await this.#save({ id, name, identity, accepted: this.#accepting(identity), changes: [] });
      else if (known.identity !== identity)
        await this.#save({
          ...known, identity, changes: [...known.changes.slice(-9), this.#port.now() * 1000],
          accepted: known.verified ? known.accepted : this.#accepting(identity, known),
        });
    });
  }

  /** Whether a message that is signed under this identity counts as its sender's. */
  async accepts({ sender, sender_id, time, conversation }: Message, identity: string): Promise<boolean> {
    const isAccepted = () => time <= (this.#all.get(sender_id)?.accepted[identity] ?? -Infinity);
    if (!isAccepted() && !this.#doubted.has(identity)) {
      await this.ask([sender], { conversation }).catch(rethrowRetryable);
      this.#doubted.add(identity);
    }
    return isAccepted();
  }

  /** Accepts the identity whose fingerprint the user has seen. */
  accept(name: string, shown: string, verified: boolean): Promise<void> {
    return this.#turns.take(async () => {
      const known = this.named(name);
      if (!known || name === this.#user || fingerprintOf(known) !== shown)
        throw new ParleyError("conflict", `this is not the current fingerprint of ${name}`);
      const { identity } = known;
      const accepted = this.#accepting(identity, known);
      await this.#save({ ...known, accepted, verified: verified ? identity : undefined });
    });
  }

  /** An earlier identity may have been the node's own, so it vouches for no message with a later date. */
  #accepting(identity: string, known?: Person): Person["accepted"] {
    const now = this.#port.now() * 1000 + clockSkew;
    const earlier = Object.entries(known?.accepted ?? {}).map(([key, until]) => [key, Math.min(until, now)] as const);
    return { ...Object.fromEntries(earlier), [identity]: Number.MAX_SAFE_INTEGER };
  }

  async #save(person: Person): Promise<void> {
    const { identity, accepted } = person;
    const isNewlyAccepted = accepted[identity] !== this.#all.get(person.id)?.accepted[identity];
    await this.#port.save({ [`person ${person.id}`]: person });
    this.#all.set(person.id, person);
    this.#port.changed(isNewlyAccepted && this.#doubted.has(identity));
  }
}
