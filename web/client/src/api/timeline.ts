// Shows the entries of the outbox in the messages that they change.

import type { Entry } from "../store/store.js";
import type { ErrorCode, Problem } from "../wire/errors.js";
import { withReacted } from "../wire/fold.js";
import { revised } from "../wire/messages.js";
import type { Message, Revision } from "../wire/types.js";

export type Shown = Exclude<Message, Revision> & {
  /** Unique in its view. An own message keeps the key that it had while it was waiting. */
  key: string;
  /** Of the user's own stored messages: how far the furthest other member is. */
  receipt?: "sent" | "delivered" | "read";
  /** The user's own reactions. */
  reacted?: string[];
  /** Not stored yet: on its way, or refused for good. `progress` goes from 0 to 1 until the node has its files. */
  waiting?: { key: string; refused?: Problem; delayed?: ErrorCode; progress?: number };
  /** It shows an edit, a recall, a reaction or a vote that is still in the outbox. */
  revising?: boolean;
  /** The user's revisions of it that were refused for good. They stay until the chat's `drop`. */
  refused?: Entry[];
};

/** The row as it will be when the node has stored a revision of the outbox. */
export function withEntry(row: Shown, entry: Entry): Shown {
  if (row.type !== "message")
    return row;
  if (entry.refused)
    return { ...row, refused: [...row.refused ?? [], entry] };
  const { change, reaction = "", options } = entry.fields;
  if (change === "react" && row.reacted?.includes(reaction))
    return row;
  const { key, receipt, refused, edited, protection, reactions, poll, tally } = row;
  if (options) {
    const { counts = [], voters = 0, chosen = [], seq = 0 } = tally ?? {};
    return { ...row, revising: true, tally: {
      ...tally, seq, chosen: options, voters: voters + +!!options.length - +!!chosen.length,
      counts: poll?.options.map((_, at) => (counts[at] ?? 0) + +options.includes(at) - +chosen.includes(at)) ?? [],
    } };
  }
  const count = Math.max((Number(reactions?.[reaction]) || 0) + (change === "react" ? 1 : -1), 0);
  const revision = { ...entry.fields, seq: Infinity, count } as Revision;
  return {
    ...withReacted(revised(row, revision), revision), key, receipt, refused, edited, protection, revising: true,
  } as Shown;
}
