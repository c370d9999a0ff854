// Applies the filters of the list to rows that the node has not filtered: stored ones, and those that have changed.

import type { ConversationInfo } from "./types.js";

export interface ListFilter {
  /** Only rooms with this tag. */
  tag?: string;
  /** Only rooms with all of these tags. */
  tags?: string[];
  /** Only conversations whose title contains each of these words, whatever their case and accents. */
  title?: string;
  /** Only conversations that have unread messages, or are marked as unread. */
  unread?: boolean;
}

/** An older node states no `sort_time`. */
export const sortTimeOf = (row: ConversationInfo): number => row.sort_time ?? row.active;

/** The node folds more letters than this, such as ß. */
const fold = (text: string) => text.normalize("NFKD").replace(/[\u0300-\u036f]/g, "").toLowerCase();

export const passes = (row: ConversationInfo, { tag, tags = [], title, unread }: ListFilter): boolean =>
  [tag, ...tags].every(x => !x || row.tags?.includes(x)) && (!unread || !!(row.unread || row.unread_from))
  && (!title || fold(title).split(/\s+/).every(word => fold(row.title).includes(word)));
