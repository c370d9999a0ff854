// The lines between the suite and an adapter. README.md explains them.

export const features = {
  store: "keeps outbox and cursors on disk",
  views: "live views and list",
  grow: "writes streamed messages",
  growing: "shows streamed messages",
  background: "follows the app into the background",
  stall: "lets a slow consumer lag",
  surrogates: "repairs lone surrogates",
  can: "keeps permissions current",
  cache: "starts offline from a cache",
  outbox: "one outbox for files, edits and read marks",
  windows: "has paginated views, with threads and receipts",
  life: "handles network changes and push tokens",
  media: "renews links, and caches media",
  filters: "filtered live lists with totals",
  presence: "keeps presence current",
  watch: "watches rooms, and searches members",
};

export type Feature = keyof typeof features;

export interface Place {
  conversation: string;
  seq: number;
}

export interface Row {
  seq: number;
  type: string;
  text?: string;
  reactions?: Record<string, number>;
}

/** A message of a view. Its `seq` is 0 while it is in the outbox. */
export interface WindowRow extends Row {
  key: string;
  sender?: string;
  /** The seq of its last edit. */
  edited?: number;
  event_kind?: string;
  /** The user's own reactions. */
  reacted?: string[];
  tally?: { counts: number[]; chosen?: number[]; ended?: boolean };
  /** The sender's display name, once the library has it. */
  name?: string;
  /** The `avatar_url` of the sender, once the library has it. */
  avatar?: string;
  /** The name of its first file. */
  file?: string;
  /** The `url` of each file, each followed by that of its thumbnail if it has one. */
  links?: string[];
  replies?: number;
  receipt?: "sent" | "delivered" | "read";
  /** The code with which the node has refused it. */
  refused?: string;
}

/** The state of a view. */
export interface Window {
  /** Oldest first, with events and tombstones. A thread has only its replies. */
  messages: WindowRow[];
  at_end: boolean;
  /** The texts of the pinned messages, oldest first. */
  pins: string[];
  /** The names of the users who are typing. */
  typing: string[];
  can?: readonly string[];
  sealed: boolean;
  /** The node's last word on the watch of this room. */
  watching?: { member: boolean };
}

export interface ListRow {
  conversation: string;
  title?: string;
  unread: number;
  mentions: number;
  read?: number;
  pinned?: boolean;
  unread_from?: number;
  last_seq?: number;
  last?: Row;
  /** The `picture_url` of a room, or the `avatar_url` of the other user. */
  picture?: string;
}

export interface ListFilter {
  which?: "shown" | "hidden";
  tag?: string;
  tags?: string[];
  title?: string;
  unread?: boolean;
}

export interface Totals {
  total: number;
  unread: number;
  muted_unread: number;
  mentions: number;
  thread_mentions?: number;
}

/** A file or the sender's avatar of the message `seq` in an open view. Without `seq`, the picture of the list's row. */
export interface MediaSource {
  to: string;
  thread?: number;
  seq?: number;
  /** The position among the message's files; by default 0. */
  index?: number;
  thumbnail?: boolean;
  avatar?: boolean;
}

export interface Opening {
  url: string;
  user: string;
  store: string;
  jwt?: string;
  /** The URL of a backend that issues short tokens. It replaces `jwt`. */
  tokens?: string;
  max_backlog?: number;
  media_cache_bytes?: number;
}

export interface Draft {
  text: string;
  thread?: number;
  reply_to?: number;
  mentions?: string[];
  poll?: { options: string[] };
}

/** The fields of each command, and those of its `ok`. */
export interface Commands {
  open: [Opening, object];
  send: [{ to: string } & Draft, Place];
  request: [{ name: string; fields: object }, object];
  logout: [object, object];
  close: [object, object];
  refused: [{ to: string }, { messages: { text?: string; code: string }[] }];
  discard: [{ to: string }, object];
  view: [{ to: string }, { messages: Row[] }];
  list: [{ all?: boolean; filter?: ListFilter }, { conversations: ListRow[]; totals?: Totals }];
  can: [{ to?: string }, { can?: readonly string[] }];
  grow: [{ to: string; reply_to?: number }, Place];
  piece: [{ text?: string }, object];
  growing: [{ to: string }, { texts: string[] }];
  background: [{ on: boolean }, object];
  stall: [{ on: boolean }, object];
  window: [{ to: string; thread?: number; at?: number; size?: number }, Window];
  close_window: [{ to: string; thread?: number }, object];
  move: [{ to: string; thread?: number; where: "older" | "newer" | "end" | number }, object];
  send_file: [{ to: string; path: string; text?: string }, Place];
  edit: [{ to: string; seq: number; text: string }, object];
  recall: [{ to: string; seq: number }, object];
  react: [{ to: string; seq: number; reaction: string; on?: boolean }, object];
  vote: [{ to: string; seq: number; options: number[] }, object];
  read: [{ to: string; seq: number }, object];
  cancel: [{ to: string; key: string }, { cancelled: boolean }];
  retry: [{ to: string }, object];
  outbox: [object, { waiting: number }];
  network: [object, object];
  push_token: [{ app: string; token: string }, object];
  notification: [{ payload: object }, Partial<Place>];
  media: [MediaSource, { base64?: string }];
  presence: [{ names: string[] }, { states: Record<string, string> }];
  watch: [{ to: string }, object];
  unwatch: [{ to: string }, object];
  find_members: [{ to: string; prefix: string }, { names: string[] }];
}

export interface Delivery extends Place {
  sender: string;
  text?: string;
}

/** A line that an adapter writes. */
export interface Line {
  adapter?: { name: string; features: Feature[] };
  id?: number;
  queued?: true;
  ok?: object;
  error?: { code: string; text: string };
  state?: { name: string; code?: string };
  message?: Delivery;
  window?: Window;
  store_failed?: { text: string };
}
