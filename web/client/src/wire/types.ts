// The JSON of nodes (docs/build/http.md). Times are microseconds since 1970.

import type { Problem } from "./errors.js";

/** Lets a page lay out a picture before it is loaded. */
export interface Picture {
  width?: number;
  height?: number;
  /** A small image of at most 1 KiB, in hexadecimal digits. */
  preview?: string;
}

export interface FileRef extends Picture {
  name: string;
  type: string;
  size: number;
  sha256: string;
  /** Where the bytes are: opens this file only, for some hours. */
  url?: string;
}

export interface Place {
  latitude: number;
  longitude: number;
  label: string;
}

/** What somebody writes: a text, a file, a place, or a kind and a body of your own. */
export interface Content {
  text?: string;
  file?: FileRef;
  location?: Place;
  kind?: string;
  /** Of your own kind, in hexadecimal digits. */
  body?: string;
  reply_to?: number;
  mentions?: string[];
  /** Marks a forwarded message, with the name of its sender. Any other name is dropped: nobody can check an author. */
  forwarded?: string;
}

export interface Retention {
  seconds: number;
  messages: number;
}

interface Numbered {
  conversation: string;
  seq: number;
  ordinal: number;
  time: number;
  sender: string;
  sender_id: string;
  client_id?: { device: string; counter: string };
}

export interface Said extends Numbered, Content {
  type: "message";
  /** The number of the last edit. */
  edited?: number;
  /** It grew, and its writer did not finish it. */
  interrupted?: boolean;
  reactions?: Record<string, number>;
  /** In history: the seq of the latest reaction of each kind. */
  reaction_records?: Record<string, number>;
}

export const eventKinds = [
  "created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused", "appointed", "muted",
  "quieted", "unquieted", "renamed", "announced", "access_changed", "dissolved", "keep_changed", "offered",
  "inviters_changed", "slow_changed", "newcomers_changed", "invited", "recalled", "link_made", "link_revoked",
] as const;

export type EventKind = typeof eventKinds[number];

/** A change of a room, in its timeline or in its log. */
export interface Happened extends Numbered {
  type: "event";
  event_kind: EventKind;
  /** Those it happened to. */
  members: string[];
  text?: string;
  until?: number | "forever";
  role?: Role;
  access_kind?: Access;
  keep?: Retention;
  /** Of slow mode and of the wait of newcomers. Of a ban: how far back messages were recalled. */
  seconds?: number;
}

/** A change of the message `target`. */
export interface Revision extends Numbered, Content {
  type: "revision";
  target: number;
  change: "edit" | "recall" | "react" | "unreact";
  reaction?: string;
  /** How many react in this way now. */
  count?: number;
  /** Of the recall of a reaction: the seq of the message that has lost it. */
  message?: number;
}

/** What is left of a message. */
export interface Gone extends Numbered {
  type: "tombstone";
  text?: undefined;
  why: "recalled" | "hidden";
}

/** Of a later release. */
export interface Unknown extends Numbered {
  type: "unknown";
  text?: undefined;
}

export type Message = Said | Happened | Revision | Gone | Unknown;

export type Role = "member" | "admin" | "owner";
export type Access = "closed" | "open" | "by_request";
export type Visibility = "contacts" | "everyone" | "nobody";
export type Audience = "everybody" | "contacts" | "nobody";
export type Reason = "spam" | "abuse" | "threat" | "sexual" | "minor" | "illegal" | "other";

export interface ConversationInfo {
  conversation: string;
  kind: "direct" | "room" | "live";
  /** Of a room, or the name of the other person. */
  title: string;
  head: number;
  read: number;
  unread: number;
  mentions: number;
  /** Where it begins for the user, and where it ended; 0: it goes on. */
  first_seq: number;
  last_seq: number;
  active: number;
  pinned: boolean;
  muted_until: number | "forever";
  hidden: boolean;
  last?: Message;
  next?: number;
  trimmed?: boolean;
}

export interface Receipt {
  conversation: string;
  user_id: string;
  delivered: number;
  read: number;
}

export interface Presence {
  user_id: string;
  name: string;
  state: "offline" | "away" | "online";
  last_seen: number;
}

export interface Contact {
  user_id: string;
  name: string;
  state: "none" | "asking" | "asked" | "contact";
  since: number;
  greeting: string;
  remark: string;
  blocked: boolean;
}

export interface Member {
  user_id: string;
  name: string;
  role: Role;
  delivered: number;
  read: number;
  /** Only admins and the member get it. */
  muted_until: number | "forever";
  /** For admins: when the user came, asked, or was banned or invited. */
  since?: number;
  /** The end of a ban or an invitation. A ban for ever has none. */
  until?: number;
  /** Of a ban. */
  reason?: string;
}

/** The answer to `members`: some members of a room, and its rules. */
export interface MembersPage {
  members: Member[];
  total: number;
  access: Access;
  quiet: boolean;
  announcement: string;
  keep: Retention;
  creator: string;
  /** The member who may claim the room; empty: there is no offer. */
  offered_to: string;
  /** The lowest role that may invite. */
  inviters: Role;
  /** Seconds between two messages of a member. */
  slow: number;
  /** Seconds after joining in which a member may not write. */
  newcomers: number;
  next?: string;
}

export interface Ban {
  /** By default for ever. */
  until?: number;
  /** For admins and the banned user. */
  reason?: string;
  /** What they wrote in the last so many seconds is recalled. */
  wipe?: number;
}

export interface Invitation {
  room: string;
  title: string;
  by: string;
  /** 0: the invitation is over. */
  until: number;
  members: number;
}

/** Lets people into a room, also into a closed one. */
export interface RoomLink {
  /** The id, for `revokeLink`. */
  link: string;
  by: string;
  created: number;
  until: number;
  /** That are left. */
  uses: number;
  /** The secret. Only `makeLink` returns it. */
  code?: string;
}

export interface Privacy {
  /** Who may begin a direct chat. */
  write: Audience;
  /** Who may add the user to rooms; others invite. */
  add: Audience;
  mention: Audience;
  /** Whether others see what the user read, and the user what they read. */
  receipts: boolean;
}

/** A report that the user made. */
export interface Report {
  time: number;
  conversation?: string;
  /** 0: not of a message. */
  seq: number;
  user: string;
  reason: Reason;
}

export interface Device {
  device: string;
  kind: string;
  label: string;
  created: number;
  last_used: number;
  expires: number;
  online: boolean;
  current: boolean;
  /** Of its last login; empty: not known. */
  address: string;
}

export interface Profile {
  user_id: string;
  name: string;
  display_name: string;
  avatar: string;
  /** Where the node serves an uploaded avatar. */
  avatar_url?: string;
  service: boolean;
}

export interface Stored {
  conversation: string;
  seq: number;
  time: number;
}

/** How many members can see a message, have it and have read it, without its sender. */
export interface Readers {
  members: number;
  delivered: number;
  read: number;
  readers: string[];
}

export interface HistoryPage {
  head: number;
  more: boolean;
  messages: Message[];
}

export interface ListPage {
  conversations: ConversationInfo[];
  next?: string;
}

/** An answer whose type the caller did not name. */
export type Fields = Record<string, unknown>;

/** A part of a message that grows. The stored message has the same sender and counter. */
export interface Piece {
  conversation: string;
  sender: string;
  sender_id: string;
  counter: string;
  /** Bytes of UTF-8 that stand before it. */
  offset: number;
  text: string;
  reply_to?: number;
  over?: boolean;
}

interface Frames {
  welcome: { nodes: string[]; deployment: string; credit_sends: number; credit_bytes: number };
  session: { device: string; token?: string; time: number };
  closing: Problem & { elsewhere: string[] };
  error: Problem;
  message: Message;
  live: Message;
  dropped: { conversation: string; count: number };
  conversation: ConversationInfo;
  conversations: ListPage;
  change: { room: string; seq: number };
  receipt: Receipt;
  typing: { conversation: string; user_id: string };
  hidden: { conversation: string; seqs: number[] };
  contact: Contact;
  presence: Presence;
  presence_forgotten: object;
  invitation: Invitation;
  logged: Happened | Unknown;
  device_added: Device;
  piece: Piece;
}

/** A push or an answer. */
export type Frame = { [M in keyof Frames]: { member: M; value: Frames[M] } }[keyof Frames];
