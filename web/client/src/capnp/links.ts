// The addresses of files and avatars, with their tickets (docs/build/files.md). Frames do not have them.

import { concat } from "../codec/framing.js";
import { blake2b, toHex } from "../wire/ids.js";
import { ticketEnd, ticketFor, type Tickets } from "../wire/links.js";
import { hex64, idToHex } from "./hex.js";
import type { Id, Message, ServerFrame_Session, ServerFrame_UserProfile } from "./schema.js";

const utf8 = (text: string) => new TextEncoder().encode(text);

const keyBlock = (key: Uint8Array, length: number) => concat([key, new Uint8Array(length - key.length)]);

export class Links {
  #tickets: Tickets;

  constructor(user: string, token: Uint8Array, { device, time, ticket_key }: ServerFrame_Session) {
    // An older node may send no key. It then expects the one of `ticket_key_of` in schema/identity.cpp.
    const key = ticket_key.length ? ticket_key
      : blake2b([...keyBlock(blake2b([...token], 32), 128), ...utf8("tickets")], 32, 32);
    this.#tickets = { user, device: hex64(device), key: toHex(key, 2), until: ticketEnd(Number(time)) };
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
    return ticketFor(`${idToHex(id)}/${seq}`, this.#tickets);
  }
}
