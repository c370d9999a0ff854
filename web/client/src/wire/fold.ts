// Turns the records of a conversation into the messages that people see. Views and the cache use it.

import { atTime, expiryOf, hidesMembers, revised, targetOf } from "./messages.js";
import type { Gone, Happened, Message, Revision, Said } from "./types.js";

/** By seq. Messages of history are in their state at that time, and later records may change them. */
export type Records = Map<number, Message>;

/** For a message of history: the seq up to which it includes its revisions. */
export const includesUpTo = new WeakMap<Message, number>();

/** The message with the user's own reactions after a revision that the user has made. */
export const withReacted = (target: Message, { change, reaction }: Revision): Message => !reaction ? target : {
  ...target,
  reacted: [...(target as Said).reacted?.filter(x => x !== reaction) ?? [], ...change === "react" ? [reaction] : []],
} as Said;

/** The messages, oldest first, with their revisions, votes and replies applied. Folding them again changes nothing. */
export function fold(records: Records, user: string): Message[] {
  const messages: Records = new Map();
  let ordinal = 0;
  for (const x of [...records.values()].sort((a, b) => a.seq - b.seq)) {
    const target = messages.get(targetOf(x) ?? (x as Said).thread!) as Said | undefined;
    const { tally } = x as Happened;
    // Only the node has the ordinal of an own message. A tombstone that does not raise it was an edit.
    const isMessage = x.type === "message" || x.ordinal !== ordinal;
    ordinal = x.ordinal || ordinal + +(x.type !== "revision" && x.type !== "event" && !x.apart);
    if (x.type === "revision") {
      if (target?.type === "message" && !x.message) {
        // An older revision would bring back an old count of reactions.
        const now = x.seq <= includesUpTo.get(records.get(x.target)!)! ? target : revised(target, x);
        messages.set(x.target, x.sender === user ? withReacted(now, x) : now);
      }
    } else if (x.aside) {
      if (tally && target?.type === "message" && tally.seq > (target.tally?.seq ?? 0))
        messages.set(target.seq,
          { ...target, tally: { ...tally, chosen: (x.sender === user ? tally : target.tally)?.chosen } });
    } else if (!hidesMembers(x) && (x.type !== "tombstone" || x.apart || isMessage || !x.ordinal)) {
      messages.set(x.seq, x);
    }
  }
  for (const x of messages.values()) { // A root of history has counted the replies up to its `last_reply`.
    const root = x.type === "message" && messages.get(x.thread!) as Said | Gone | undefined;
    if (root && x.seq > (root.last_reply ?? 0))
      messages.set(root.seq, { ...root, replies: (root.replies ?? 0) + 1, last_reply: x.seq });
  }
  return [...messages.values()];
}

/** Whether a view shows one of the folded messages. A thread has no tombstones of recalled or expired replies. */
export const isShown = (x: Message, inThread?: boolean): boolean =>
  inThread ? (x as Gone).why !== "recalled" : !x.apart;

export const removeBefore = (records: Records, seq: number): void =>
  records.forEach(x => x.seq < seq && records.delete(x.seq));

/**
 * Removes what a page of history replaces: the messages from `first` to `last` that it could have, and their revisions
 * up to the seq `asOf`.
 */
export function removeReplaced(records: Records, first: number, last: number, asOf: number,
  couldHave: (x: Said) => unknown): void {
  const isOnPage = (x?: Message) => x && first <= x.seq && x.seq <= last && couldHave(x as Said);
  [...records.values()].filter(x => x.seq <= asOf && isOnPage(records.get(targetOf(x) ?? x.seq)))
    .forEach(x => records.delete(x.seq));
}

/** Erases the messages and edits whose time has come. No record tells of that, so their roots are corrected here. */
export function eraseExpired(records: Records, now: number): void {
  for (const x of [...records.values()].filter(x => expiryOf(x) <= now) as (Said | Revision)[]) {
    const root = records.get(x.thread!) as Said | Gone | undefined;
    if (x.type === "revision")
      records.delete(x.seq);
    else
      records.set(x.seq, atTime(records.get(x.seq)!, now));
    if (x.type === "message" && root?.replies && x.seq <= root.last_reply!)
      records.set(root.seq, { ...root, replies: root.replies - 1 || undefined });
  }
}
