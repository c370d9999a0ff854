// Makes the commit that turns a group into the one that the members' devices call for.

import { toBase64 } from "../capnp/base64.js";
import { maxCommitBytes } from "../limits.js";
import type { HistoryCopyInput } from "../wire/json.js";
import { unlessRefused } from "./bad_input.js";
import { hex, none, type Bytes } from "./mls/bytes.js";
import { commit, epochKey, found, members, type Changes, type Committed, type Group } from "./mls/group.js";
import { makeCopy, type DeviceKeys } from "./mls/identity.js";
import { pause } from "./mls/pace.js";

/** Undefined if the commit is too large, or MLS refuses it. */
export async function changeGroup(group: Group, changes: Changes): Promise<Committed | undefined> {
  const made = await unlessRefused(() => commit(group, changes));
  return made && made.commit.length + made.welcome.length <= maxCommitBytes ? made : undefined;
}

/** The Welcome of a new group tells everything, so its commit stays behind. */
export async function beginGroup(device: DeviceKeys, conversation: Bytes, add: Bytes[]):
  Promise<Committed | undefined> {
  const made = await unlessRefused(async () => commit(await found(device, conversation), { remove: [], add }));
  return made?.welcome.length ? { ...made, commit: none } : made;
}

/** The packages that are valid alone and not with the others, such as one that repeats another's key. */
export async function clashing(device: DeviceKeys, conversation: Bytes, packages: Bytes[]): Promise<Bytes[]> {
  let group = await found(device, conversation);
  const refused = [];
  for (const one of packages) {
    const next = await unlessRefused(() => commit(group, { remove: [], add: [one] }));
    if (next)
      group = next.group;
    else
      refused.push(one);
  }
  return refused;
}

/** One for each user in the group. */
export async function historyCopies(group: Group, conversation: Bytes): Promise<HistoryCopyInput[]> {
  const key = epochKey(group);
  const copies = [];
  for (const [user_id, history] of new Map(members(group).map(x => [hex(x.user), x.history]))) {
    await pause();
    const copy = await unlessRefused(() => makeCopy(history, conversation, key));
    if (copy)
      copies.push({ user_id, copy: toBase64(copy) });
  }
  return copies;
}
