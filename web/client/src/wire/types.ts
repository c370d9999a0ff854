// The JSON of nodes (docs/web.md). Times are microseconds since 1970.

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
  reactions?: Record<string, number>;
}

export const eventKinds = [
  "created", "added", "joined", "left", "removed", "banned", "unbanned", "asked", "refused", "appointed", "muted",
  "quieted", "unquieted", "renamed", "announced", "access_changed", "dissolved", "keep_changed",
] as const;

export type EventKind = typeof eventKinds[number];

/** A change of a room. */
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
}

/** A change of the message `target`. */
export interface Revision extends Numbered, Content {
  type: "revision";
  target: number;
  change: "edit" | "recall" | "react" | "unreact";
  reaction?: string;
  /** How many react in this way now. */
  count?: number;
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
  muted_until: number | "forever";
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
}

/** A push or an answer. */
export type Frame = { [M in keyof Frames]: { member: M; value: Frames[M] } }[keyof Frames];
