// Turns the records of a conversation into the messages that people see.

import type { Entry } from "../store/store.js";
import type { ErrorCode, Problem } from "../wire/errors.js";
import { atTime, expiryOf, hidesMembers, revised } from "../wire/messages.js";
import type { Gone, Happened, Message, Revision, Said } from "../wire/types.js";

export type Shown = Exclude<Message, Revision> & {
  /** Unique in its view. An own message keeps the key that it had while it was waiting. */
  key: string;
  /** Of the user's own stored messages: how far the furthest other member is. */
  receipt?: "sent" | "delivered" | "read";
  /** The user's own reactions. */
  reacted?: string[];
  /** Not stored yet: on its way, or refused for good. `progress` goes from 0 to 1 until the node has its files. */
  waiting?: { key: string; refused?: Problem; delayed?: ErrorCode; progress?: number };
  /** It shows an edit, a recall or a reaction that is still in the outbox. */
  revising?: boolean;
  /** The user's revisions of it that were refused for good. They stay until the chat's `drop`. */
  refused?: Entry[];
};

/** The row as it will be when the node has stored a revision of the outbox. */
export function withEntry(row: Shown, entry: Entry): Shown {
  if (entry.refused)
    return { ...row, refused: [...row.refused ?? [], entry] };
  const { change, reaction = "" } = entry.fields;
  if (row.type !== "message" || (change === "react" && row.reacted?.includes(reaction)))
    return row;
  const { key, receipt, refused, edited, protection, reactions, reacted = [] } = row;
  const count = Math.max((Number(reactions?.[reaction]) || 0) + (change === "react" ? 1 : -1), 0);
  return {
    ...revised(row, { ...entry.fields, seq: Infinity, count } as Revision), key, receipt, refused, edited, protection,
    reacted: change === "react" ? [...reacted, reaction] : reacted.filter(x => x !== reaction), revising: true,
  } as Shown;
}

/**
 * The messages from seq `from` on, oldest first, with their revisions applied. `asOf` has the seq up to which a record
 * of history includes its revisions. Applying some of those again would bring back an old count of reactions.
 */
export function currentMessages(records: Map<number, Message>, from: number, user?: string,
  asOf?: WeakMap<Message, number>): Message[] {
  const messages = new Map<number, Message & Pick<Shown, "reacted">>();
  const all = [...records.values()].filter(x => x.seq >= from && !hidesMembers(x)).sort((a, b) => a.seq - b.seq);
  const recalledReactions = new Set(all.map(x => x.type === "revision" && x.message && x.target));
  for (const x of all.filter(x => !recalledReactions.has(x.seq)))
    if (x.aside) {
      const { target: seq, tally } = x as Happened;
      const target = messages.get(seq!);
      if (tally && target?.type === "message" && tally.seq > (target.tally?.seq ?? 0))
        messages.set(seq!,
          { ...target, tally: { ...tally, chosen: (x.sender === user ? tally : target.tally)?.chosen } });
    } else if (x.type === "revision" && x.message) { // The counts so far are wrong. The view loads the message again.
      const target = messages.get(x.message);
      if (target?.type === "message")
        messages.set(x.message, { ...target, reactions: (records.get(x.message) as Said).reactions });
    } else if (x.type === "revision") {
      const target = messages.get(x.target);
      const reacted = target?.reacted?.filter(y => x.sender !== user || y !== x.reaction) ?? [];
      if (x.sender === user && x.change === "react")
        reacted.push(x.reaction!);
      if (target)
        messages.set(x.target,
          { ...x.seq <= (asOf?.get(records.get(x.target)!) ?? 0) ? target : revised(target, x), reacted });
    } else if (x.type !== "tombstone" || x.apart || !x.ordinal || x.ordinal !== records.get(x.seq - 1)?.ordinal) {
      messages.set(x.seq, x); // A tombstone that does not raise the ordinal was an edit of a recalled message.
    }
  for (const x of messages.values()) { // A root of history has counted the replies up to its `last_reply`.
    const root = x.type === "message" && messages.get(x.thread!) as Said | Gone | undefined;
    if (root && x.seq > (root.last_reply ?? 0))
      messages.set(root.seq, { ...root, replies: (root.replies ?? 0) + 1, last_reply: x.seq });
  }
  return [...messages.values()];
}

/** Erases the messages and edits whose time has come. No record tells of that, so their roots are corrected here. */
export function eraseExpired(records: Map<number, Message>, now: number): void {
  const due = [...records.values()].filter(x => expiryOf(x) <= now) as (Said | Revision)[];
  for (const x of due)
    if (x.type === "revision")
      records.delete(x.seq);
    else
      records.set(x.seq, atTime(x, now));
  for (const { type, seq, thread } of due) {
    const root = records.get(thread!) as Said | Gone | undefined;
    if (type === "message" && root?.replies && seq <= root.last_reply!) {
      const others = [...records.values()]
        .flatMap(x => x.type === "message" && x.thread === thread && x.seq <= root.last_reply! ? x.seq : []);
      const replies = root.replies - 1 || undefined;
      const last_reply = replies && (seq === root.last_reply && others[0] ? Math.max(...others) : root.last_reply);
      records.set(root.seq, { ...root, replies, last_reply });
    }
  }
}
