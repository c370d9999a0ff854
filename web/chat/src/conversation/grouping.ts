// Decides which records get a row, and which rows form a group.

import { isSilent, type Shown } from "../client.js";
import { dayOf } from "../texts/format.js";

const groupGapUs = 5 * 60e6;

/** A message that has disappeared leaves no row, unless a thread hangs on it. */
export const isForPeople = (item: Shown): boolean => item.type !== "tombstone" ? !isSilent(item)
  : item.why === "recalled" && (!item.expired || Boolean(item.replies));

export function continues(before: Shown | undefined, message: Shown): boolean {
  return before?.sender === message.sender && before.type !== "event" && message.time - before.time < groupGapUs
    && dayOf(before.time) === dayOf(message.time);
}
