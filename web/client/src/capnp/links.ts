// The addresses of files and avatars, with their tickets (docs/build/files.md). Frames do not have them.

import { concat } from "../codec/framing.js";
import { Sha256 } from "../files/sha256.js";
import { blake2b } from "../wire/ids.js";
import { fromHex, hex64, idToHex } from "./hex.js";
import type { Id, Message, ServerFrame_Session, ServerFrame_UserProfile } from "./schema.js";

const halfDay = 12n * 60n * 60n;

const utf8 = (text: string) => new TextEncoder().encode(text);

const keyBlock = (key: Uint8Array, length: number) => concat([key, new Uint8Array(length - key.length)]);

/** HMAC-SHA-256 (RFC 2104), in hexadecimal digits. */
function hmac(key: Uint8Array, text: string): string {
  const pass = (pad: number, bytes: Uint8Array) => {
    const hash = new Sha256();
    hash.add(keyBlock(key, 64).map(byte => byte ^ pad).buffer);
    return hash.end(bytes);
  };
  return pass(0x5c, fromHex(pass(0x36, utf8(text))));
}

export class Links {
  /** An older node may send none. It then expects the one of `ticket_key_of` in schema/identity.cpp. */
  #key: Uint8Array;
  #holder: string;
  #until: bigint;

  constructor(user: string, token: Uint8Array, { device, time, ticket_key }: ServerFrame_Session) {
    this.#key = ticket_key.length ? ticket_key
      : blake2b([...keyBlock(blake2b([...token], 32), 128), ...utf8("tickets")], 32, 32);
    this.#holder = `${user}~${hex64(device)}`;
    this.#until = (time / 1_000_000n / halfDay + 2n) * halfDay; // The end of the next half day.
  }

  /** The file of an edited message stands in the record of its last edit, but attachments do not. */
  file({ conversation, seq, revised }: Message, index = 0): string {
    if (revised?.edited && !revised.content.composed?.attachments.length)
      seq = revised.edited;
    return this.#ofRecord(conversation, seq) + (index ? `&index=${index}` : "");
  }

  /** The picture of a message's link preview, or with a room's `picture` as the seq that of the room. */
  picture(conversation: Id, seq: bigint): string {
    return `${this.#ofRecord(conversation, seq)}&picture=true`;
  }

  /** Undefined unless the avatar is an uploaded file. */
  avatar({ user, name, profile }: ServerFrame_UserProfile): string | undefined {
    const version = /^file:([\da-fA-F]{64})$/.exec(profile.avatar)?.[1]!.slice(0, 16);
    return version && `/v1/users/@${name}/avatar?v=${version}&ticket=${this.#ticket(user, 1n)}`;
  }

  #ofRecord(conversation: Id, seq: bigint): string {
    return `/v1/conversations/${idToHex(conversation)}/messages/${seq}/file?ticket=${this.#ticket(conversation, seq)}`;
  }

  #ticket(id: Id, seq: bigint): string {
    return `${this.#holder}~${this.#until}~${hmac(this.#key, `${idToHex(id)}/${seq}/${this.#until}`).slice(0, 32)}`;
  }
}
