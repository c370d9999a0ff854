// What outlives a reload, and the interface of the stores that keep it.

import type { State } from "../device/state.js";
import { randomId } from "../util/basics.js";
import type { ErrorCode, Problem } from "../wire/errors.js";
import type {
  Content, ConversationInfo, Fields, FileRef, ListPage, MembersPage, Message, Profile, Revision, SealedBody, Stored,
} from "../wire/types.js";

export interface Identity {
  /** The owner of the store. Release 0.4.0 named none. */
  user?: string;
  /** A login with the same word is the same device. */
  word: string;
  token?: string;
  /** The token came from the app's backend. It may outlive the device, which a login then makes anew. */
  lent?: boolean;
  /** The node has logged the device out, and no login has succeeded since. */
  revoked?: boolean;
  /** The tokens of logouts without a connection. They are kept only to be revoked. */
  ended?: string[];
  deployment?: string;
  /** As the last `welcome` has named it. An older node names none. */
  incarnation?: string;
  /** Whether the last node had the feature `exact_list`. */
  exact?: boolean;
  /** The same for the feature `compact`. */
  compact?: boolean;
  /** As the last login has named them. An older node names neither. */
  accountCreated?: number;
  deviceCreated?: number;
  /** How often the device has met another deployment, incarnation or account. */
  resets?: number;
  /** The ids that the device had, the current one first. */
  devices: string[];
  /** Of the last message that was sent. */
  counter: number;
  /** The key of the next row of `results`. */
  slot?: number;
  /** The time of the first login. Older messages are history, and are not handed over. */
  since?: number;
  /** The device was logged out for a time, and has yet to ask what it missed. */
  behind?: boolean;
  /** The last state of the device, for a tab that inherits the lead and has missed it. */
  state?: State;
  /** The conversations that the device has seen sealed. */
  sealed?: string[];
  /** Microseconds by which the node's clock is ahead of the device's. */
  skew?: number;
  /** By conversation: when the first of its cached messages disappears. */
  expiring?: Record<string, number>;
  /** The stored list has all changes up to this cursor. */
  listed?: string;
  /** It has all shown conversations that are pinned or were active after this time. With 0 it has all. */
  listedAfter?: number;
  /** By conversation: the seqs of the cached messages that must be read again. 0 means all, and -1 the pins. */
  outdated?: Record<string, number[]>;
  /** Some stored profiles may be of users whom the cache no longer names. */
  hasUnused?: boolean;
  /** The names of the stored profiles that the node must confirm. An empty name means all. */
  doubted?: string[];
  /** When the node has last confirmed all of them. */
  checked?: number;
  /** By conversation: the read mark that the node does not have yet. */
  marks?: Record<string, number>;
  /** The `can` of the user's profile. */
  rights?: string[];
  /** The ids of the blocked users, as the node last listed or pushed them. Names would outlast an erasure. */
  blocked?: string[];
}

export const newIdentity = (): Identity => ({ word: randomId() + randomId(), devices: [], counter: 0 });

/** A message, a revision or a vote in the outbox. It keeps its counter and its body until the node has stored it. */
export interface Entry {
  /** Sorts in the order of writing. */
  key: string;
  conversation: string;
  member: "send" | "revise";
  /** A vote is a revision that has only a `target` and `options`. */
  fields: Content & Partial<Pick<Revision, "target" | "change" | "reaction">> & { options?: number[] };
  /** The first seq that the device did not have when the entry was written. */
  unseenFrom?: number;
  /** Its author only watched the room, so the device does not receive that conversation. */
  asWatcher?: boolean;
  /** The other user of a direct chat, which may not exist yet. */
  peer?: string;
  /** When it was written, in microseconds since 1970. */
  time: number;
  /** Its client id, once it was sent. */
  device?: string;
  counter?: number;
  /** When it was sent first and last, by the node's clock. */
  since?: number;
  tried?: number;
  /** The code of the last retryable refusal. */
  delayed?: ErrorCode;
  /** Refused for good. It stays until it is dropped. */
  refused?: Problem;
  /** It may be for a sealed conversation, so it lies in `sealed_outbox`. */
  guarded?: boolean;
  /** What leaves in the place of its content. */
  sealed?: SealedBody;
  /** The mentions that leave beside `sealed`. */
  named?: string[];
  /** It came with the bytes of its files. While they are `waiting` for their upload, it lies in `uploads`. */
  files?: "waiting" | "uploaded";
}

/** The files of an entry of the outbox. Their bytes are in `parts`. */
export interface Copy {
  /** The key of the entry. */
  key: string;
  /** They have no hashes yet. */
  files: FileRef[];
  /** All parts are stored. */
  whole?: boolean;
}

/** The node's last answers about a conversation that a view has shown. */
export interface Details {
  can?: string[];
  /** The rules, and the first members with their receipts. */
  page?: MembersPage;
  announcement?: string;
  threadsApart?: boolean;
}

/** A file of the media cache. Its bytes are in `parts`. */
export interface CachedFile {
  id: number;
  /** Its link without the ticket. */
  key: string;
  size: number;
  type: string;
  /** It is higher for a file that was used later. */
  used: number;
  /** The stored row that has the link. */
  table: "messages" | "pins" | "list" | "people";
  row: string;
}

export interface Rows {
  identity: Identity;
  /** `Incoming` explains the numbers. Earlier releases stored no times. */
  cursors: [conversation: string, held: number, head: number, latest?: number, since?: number];
  outbox: Entry;
  /** A leading tab without the option `sealing` would send these entries as plain text, so it does not read them. */
  sealed_outbox: Entry;
  /** The secrets of sealed conversations. Only the leading tab reads them. */
  keys: unknown;
  /** The last entries that were stored, for a tab that missed the event. */
  results: [key: string, stored: Stored];
  list: ConversationInfo;
  messages: Message;
  /** An upper bound of the bytes in `messages`. */
  size: number;
  /** Each tab that takes the lead adds the next number. */
  terms: number;
  /** The entries whose files the node lacks. Earlier releases would send them as they are, and do not read this. */
  uploads: Entry;
  copies: Copy;
  /** The only values that are not JSON. They are read one at a time, and saved without rows of other tables. */
  parts: Uint8Array;
  pins: Message;
  details: Details;
  people: [profile: Profile, storedAt: number];
  /** Only the stores of `parley-chat/store` have it. */
  media: CachedFile;
}

export type Table = keyof Rows;

/** The tables with data of the user that every store has. */
export const userTables: Table[] = ["identity", "cursors", "outbox", "results", "list", "messages", "size"];

/** The tables that only the option `sealing` needs. */
export const sealingTables: Table[] = ["sealed_outbox", "keys"];

/** The tables that a store has only if it names them. */
export const optionalTables: Table[] = ["uploads", "copies", "parts", "pins", "details", "people"];

/** The tables beside the list whose rows the node can give again. */
export const cacheTables: Table[] = ["messages", "size", "pins", "details", "people"];

export const tableOf = (entry: Entry): "outbox" | "sealed_outbox" | "uploads" =>
  entry.files === "waiting" ? "uploads" : entry.guarded ? "sealed_outbox" : "outbox";

/** The entries of all three tables at one moment. */
export const readOutbox = async (store: Store, withSealed: boolean): Promise<Entry[]> =>
  (await Promise.all([store.read("outbox"), withSealed ? store.read("sealed_outbox") : [], store.read("uploads")]))
    .flat().filter(entry => withSealed || !entry.guarded);

/** Writes a row. Without a value it deletes the row, and without a key all rows of the table. */
export type Change = { [T in Table]: [table: T, key?: string, value?: Rows[T]] }[Table];

export const clearing = (tables: Table[]): Change[] => tables.map(table => [table]);

/** @internal The answers to its requests go into the cache. */
export interface Requester {
  request(member: string, fields: Fields): Promise<unknown>;
}

/** @internal */
export interface MediaCache {
  /** Returns the cached file. Otherwise it calls `download`, and stores the result within `limit` bytes. */
  load(link: string, download: () => Promise<Blob>, limit?: number): Promise<Blob>;
}

/**
 * Calls take effect in the order in which they are made. Values are plain JSON. An error with the code `store_failed`
 * ends the chat. After any other error it goes on in memory.
 */
export interface Store {
  /** The optional tables that it keeps: `uploads`, `copies`, `parts`, `pins`, `details` and `people`. */
  readonly optionalTables?: readonly Table[];
  /** The values whose keys begin with `prefix`, in any order. */
  read<T extends Table>(table: T, prefix?: string): Promise<Rows[T][]>;
  /** Makes all changes or none. If `terms` has the key `fence`, it makes none and returns false. */
  save(changes: Change[], fence?: string): Promise<boolean>;
  /** Removes the store itself. `logout` calls it after it has deleted the rows. */
  delete?(): Promise<void>;
  /** @internal Fills the cache of a new device. It is here so that a page does not load that code. */
  preload?(device: Requester, firstPage: ListPage): void;
  /** @internal It is here for the same reason. */
  readonly media?: MediaCache;
}

/** The store no longer exists: another tab has logged out, or the user has cleared the browser's data. */
export class StoreDeleted extends Error {}
