// Signs the links to files, avatars and pictures (docs/build/clients.md, "Media").

import { Sha256 } from "../files/sha256.js";
import { userId } from "./ids.js";

/** What a device signs its links with. */
export interface Tickets {
  user: string;
  device: string;
  /** The session's `ticket_key`, in hexadecimal digits. */
  key: string;
  /** Seconds since 1970. */
  until: number;
}

const halfDay = 43_200;

/** The fields that are a link, or that may contain one. */
const linkFields = ["url", "avatar_url", "picture_url", "file", "attachments", "thumbnail", "annotations", "last"];

/** Returns the end of the next half day. `now` is in microseconds. */
export const ticketEnd = (now: number): number => (Math.floor(now / 1e6 / halfDay) + 2) * halfDay;

const bytesOf = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], byte => parseInt(byte, 16));

/** HMAC-SHA-256 (RFC 2104), in hexadecimal digits. */
function hmac(key: string, text: string): string {
  const pass = (pad: number, bytes: Uint8Array) => {
    const hash = new Sha256();
    hash.add(bytesOf(key.padEnd(128, "0")).map(byte => byte ^ pad).buffer);
    return hash.end(bytes);
  };
  return pass(0x5c, bytesOf(pass(0x36, new TextEncoder().encode(text))));
}

/** `place` is the id of a conversation or of a user, a slash and a seq. */
export const ticketFor = (place: string, { user, device, key, until }: Tickets): string =>
  `${user}~${device}~${until}~${hmac(key, `${place}/${until}`).slice(0, 32)}`;

/** Replaces the ticket of a link to the node. `owner`, the id of an avatar's user, saves hashing the name. */
export function signLink(link: string, tickets: Tickets | undefined, owner?: string): string {
  const [isLink, id, seq, name] = /^\/v1\/(?:conversations\/(\w+)\/messages\/(\d+)|users\/(@[^/]+))\//.exec(link) ?? [];
  return !isLink || !tickets ? link : link.replace(/([?&]ticket=)[^&]*/,
    (_, field: string) => field + ticketFor(name ? `${owner ?? userId(name)}/1` : `${id}/${seq}`, tickets));
}

/** Changes each link of a message, a row or a profile. What does not change stays the same object. */
export function mapLinks<T extends object>(value: T, change: (link: string) => string): T {
  let result = value;
  for (const key of (Array.isArray(value) ? Object.keys(value) : linkFields) as (keyof T)[]) {
    const before = value[key];
    const after = typeof before === "string" ? change(before) : before && mapLinks(before, change);
    if (after !== before)
      result = Object.assign(Array.isArray(value) ? [] : {}, result, { [key]: after });
  }
  return result;
}

export const withLinks = <T extends object>(value: T, tickets: Tickets | undefined): T =>
  mapLinks(value, link => signLink(link, tickets, (value as { user_id?: string }).user_id));
