// The order in which the entries of one conversation leave (docs/build/clients.md, "Sending").

import type { Entry } from "../store/store.js";

export class Outgoing {
  /** In the order of writing. */
  readonly entries = new Set<Entry>();
  /** Nothing leaves before this time. */
  notBefore = 0;

  /** The next entry to send, and the counter of the unanswered one before it. `alone`: it waits for that answer. */
  next(inFlight: Set<Entry>, device: string, now: number, alone = false): [entry: Entry, previous: number] | undefined {
    let previous = 0;
    for (const entry of now < this.notBefore ? [] : this.entries) {
      if (!inFlight.has(entry))
        return [entry, previous];
      // One whose files the node has lost, or that is being looked for in history, may have to go out again.
      if (alone || entry.files || entry.device !== device)
        return;
      previous = entry.counter!;
    }
  }
}

/** Entries that have left keep the order of their counters. They stand before all others. */
export const compareSendingOrder = (a: Entry, b: Entry): number =>
  (a.since ?? Infinity) - (b.since ?? Infinity) || (a.key < b.key ? -1 : 1);

export const inSendingOrder = (entries: Entry[]): Entry[] => entries.sort(compareSendingOrder);
