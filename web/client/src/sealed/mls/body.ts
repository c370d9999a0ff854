// The body of a sealed message. DO NOT CHANGE: tests/schema/recorded/sealed.json has the golden bytes.
//
//   secret    = ExpandWithLabel(epoch key, "parley message", salt, 32)
//   check     = DeriveSecret(secret, "check")
//   said      = credential + public device key + target + framed Content + zeros
//   signature = SignWithLabel(device key, "parley message", conversation id + check + said)
//   body      = salt + check + AEAD(DeriveSecret(secret, "key"), zero nonce, signature + said)
//
// The salt is random, so a state that was restored or copied cannot repeat a key. The check ties the body to one
// secret, which makes reports provable.

import { bigEndian, type Bytes, equal, join, need, randomBytes, split } from "./bytes.js";
import { credentialBytes, type DeviceKeys, type Member, memberOf } from "./identity.js";
import { decrypt, deriveSecret, encrypt, expandWithLabel, labelled, sign, verifies } from "./primitives.js";

export interface Place {
  conversation: Bytes;
  /** The seq that an edit changes, else 0. */
  target: number;
}

export interface Opened {
  /** With the padding. */
  content: Bytes;
  author: Member;
  /** Opens this body and no other. */
  secret: Bytes;
  /** The same in all duplicates of the body. */
  check: Bytes;
}

const signatureBytes = 64;
/** The plain text is a multiple of this, which hides the length of short messages. */
const blockBytes = 256;
const zeroNonce = new Uint8Array(12);

const signed = (conversation: Bytes, check: Bytes, said: Bytes) =>
  labelled("parley message", join(conversation, check, said));

export const secretOf = (epochKey: Bytes, body: Bytes): Bytes =>
  expandWithLabel(epochKey, "parley message", body.subarray(0, 32));

export function seal(epochKey: Bytes, device: DeviceKeys, { conversation, target }: Place, content: Bytes): Bytes {
  const salt = randomBytes(32);
  const secret = secretOf(epochKey, salt);
  const check = deriveSecret(secret, "check");
  const unpadded = join(device.credential, device.key, bigEndian(target, 8), content);
  const said = join(unpadded, new Uint8Array(-(signatureBytes + unpadded.length) & blockBytes - 1));
  const signature = sign(device.seed, signed(conversation, check, said));
  return join(salt, check, encrypt(deriveSecret(secret, "key"), zeroNonce, join(signature, said)));
}

/** `sender` is the user that the node's record names. */
export function open(epochKey: Bytes, body: Bytes, place: Place & { sender: Bytes }): Opened {
  const [salt, check, encrypted] = split(body, 32, 32);
  const secret = secretOf(epochKey, salt);
  need(equal(check, deriveSecret(secret, "check")), "the message has another key");
  const [signature, said] = split(decrypt(deriveSecret(secret, "key"), zeroNonce, encrypted), signatureBytes);
  const [credential, key, target, content] = split(said, credentialBytes, 32, 8);
  const author = memberOf(credential, key);
  need(verifies(key, signed(place.conversation, check, said), signature), "the message has a bad signature");
  need(equal(author.user, place.sender), "the message has another sender");
  need(equal(target, bigEndian(place.target, 8)), "the message has another target");
  return { content, author, secret, check };
}
