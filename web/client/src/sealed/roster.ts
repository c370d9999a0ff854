// The users who can read an epoch, as its MLS group has them. The node's list of members has no part in this.

import { toBase64 } from "../capnp/base64.js";
import { hex } from "./mls/bytes.js";
import type { Member } from "./mls/identity.js";

/** By user id: the public keys of the user's devices in the group, and of the identities that signed them. */
export type Roster = Record<string, { key: string; identity: string }[]>;

export interface GroupChange {
  /** Microseconds since 1970. */
  time: number;
  user_id: string;
  what: "added" | "removed" | "device_added" | "device_removed" | "identity_changed";
}

export function rosterOf(members: Member[]): Roster {
  const roster: Roster = {};
  for (const { user, key, identity } of members)
    (roster[hex(user)] ??= []).push({ key: toBase64(key), identity: toBase64(identity) });
  return roster;
}

export function changesBetween(before: Roster, after: Roster, time: number): GroupChange[] {
  const gains = (from: Roster, to: Roster, ofUser: GroupChange["what"], ofDevice: GroupChange["what"]) =>
    Object.entries(to).filter(([user, devices]) => devices.some(x => !from[user]?.some(y => x.key === y.key)))
      .map(([user_id]) => ({ time, user_id, what: from[user_id] ? ofDevice : ofUser }));
  return [...gains(after, before, "removed", "device_removed"), ...gains(before, after, "added", "device_added")];
}
