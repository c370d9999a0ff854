// Views erase the messages that disappear. These functions are for messages that are in no view.

import type { Chat } from "../index.js";
import { ignore } from "../util/basics.js";
import { every } from "./background.js";
import type { Stop } from "./observable.js";

const checkEveryMs = 250;

const expiryOf = (x: object) => (x as { expires?: number }).expires ?? Infinity;

export const unexpired = <Item extends object>(chat: Chat, items: readonly Item[]): Item[] =>
  items.filter(item => expiryOf(item) > chat.now());

export const nextExpiry = (items: readonly object[]): number => Math.min(...items.map(expiryOf));

/** Calls `action` from a time of the node's clock on. One long timer would stand still while the machine sleeps. */
export const fromTime = (chat: Chat, time: number, action: () => void): Stop =>
  time === Infinity ? ignore : every(checkEveryMs, () => chat.now() >= time && action());
