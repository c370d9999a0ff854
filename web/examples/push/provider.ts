// What the gateway asks of APNs and FCM.

import { sign, type KeyObject } from "node:crypto";

/** Milliseconds since 1970. */
export type Clock = () => number;

export interface Notification {
  title: string;
  body: string;
  mention: boolean;
  /** The app opens this message when the user taps. */
  conversation: string;
  seq: number;
  /** A notification replaces an earlier one with the same tag. At most 64 bytes. */
  tag: string;
  /** Seconds since 1970. The provider stops trying then. */
  expires: number;
}

export type Outcome =
  | { is: "sent" }
  /** The token will never work again. */
  | { is: "gone"; why: string }
  /** The provider refuses this notification or this device. Others are not concerned. */
  | { is: "refused"; why: string }
  /** The provider has failed, perhaps for this device only. Others must not wait for it. */
  | { is: "failed"; why: string; after?: number }
  /** The provider is down, or refuses our settings. `after` is in seconds. */
  | { is: "retry"; why: string; after?: number };

export interface Provider {
  /** A rejection counts as `retry`. */
  send(token: string, notification: Notification): Promise<Outcome>;
}

/** Milliseconds for one notification. Google asks for at least 10 s, and Parley waits 15 s for the gateway. */
export const requestTimeout = 10_000;

/** ES256 or RS256, as the key is. A JWT has the two numbers of an ECDSA signature side by side, not in DER. */
export function signJwt(header: object, claims: object, key: KeyObject): string {
  const text = [header, claims].map(part => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${text}.${sign("sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`;
}
