// The periods in which a user was a member of a room.

import type { Records } from "./fold.js";
import { beginsStay, endsStay } from "./messages.js";

/**
 * Returns the seq from which the records are those of the user's own stays, and not shared history. `firstSeq` is that
 * of the last stay. An earlier one counts if no record lies between the two.
 */
export function firstOwnSeq(records: Records, user: string, firstSeq: number): number {
  const timeline = [...records.values()].filter(x => !x.apart).sort((a, b) => b.seq - a.seq);
  for (const [at, x] of timeline.entries()) {
    if (x.seq < firstSeq || !beginsStay(x, user))
      continue;
    if (!endsStay(timeline[at + 1], user))
      return x.seq;
    firstSeq = timeline.at(-1)!.seq;
  }
  return firstSeq;
}
