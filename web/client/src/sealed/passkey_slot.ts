// The vault's slot `passkeys`: the recovery key, encrypted once for each passkey. It is a JSON array of entries.
// DO NOT CHANGE: tests/schema/recorded/sealed.json has the golden bytes.
//
//   output  = the passkey's PRF of "parley passkey" + user id
//   key     = ExpandWithLabel(Extract(salt, output), "parley passkey", user id + credential id, 32)
//   wrapped = salt + AEAD(key, zero nonce, recovery key)

import { fromUtf8 } from "../util/utf8.js";
import { join, need, randomBytes, split, type Bytes } from "./mls/bytes.js";
import { decrypt, encrypt, expandWithLabel, extract } from "./mls/primitives.js";
import type { Answer } from "./webauthn.js";

/** Bytes are in base64. The node can read all but the recovery key. */
export interface Entry {
  /** The credential id. */
  id: string;
  site: string;
  label: string;
  /** Microseconds since 1970. */
  created: number;
  wrapped: string;
}

const zeroNonce = new Uint8Array(12);

export const prfInput = (user: Bytes): Bytes => join("parley passkey", user);

const keyFor = (user: Bytes, { id, output }: Answer, salt: Bytes) =>
  expandWithLabel(extract(salt, output), "parley passkey", join(user, id));

export const wrap = (user: Bytes, passkey: Answer, recoveryKey: Bytes, salt = randomBytes(32)): Bytes =>
  join(salt, encrypt(keyFor(user, passkey, salt), zeroNonce, recoveryKey));

export function unwrap(user: Bytes, passkey: Answer, wrapped: Bytes): Bytes {
  need(wrapped.length === 68, "the wrapped key has the wrong size");
  const [salt, encrypted] = split(wrapped, 32);
  return decrypt(keyFor(user, passkey, salt), zeroNonce, encrypted);
}

export const encodeEntries = (entries: Entry[]): Bytes => join(JSON.stringify(entries));

const isEntry = (x: Partial<Entry> | null): x is Entry =>
  Number.isSafeInteger(x?.created) && [x!.id, x!.site, x!.label, x!.wrapped].every(y => typeof y === "string");

/** Leaves out what is no entry. An entry keeps the fields that a later release has added. */
export function decodeEntries(content: Bytes): Entry[] {
  try {
    return (JSON.parse(fromUtf8(content)) as Partial<Entry>[]).filter(isEntry);
  } catch {
    return [];
  }
}
