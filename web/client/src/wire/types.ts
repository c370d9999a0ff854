// The library's names for the JSON of nodes, which json.ts describes. Times are microseconds since 1970.

import type { Problem } from "./errors.js";
import type * as json from "./json.js";

export type {
  Access, Audience, Contact, EventKind, File as FileRef, HistoryAccess, Invitation,
  Link as RoomLink, Location as Place, Member, MembersPage, Piece, Presence, Privacy, Profile, Reason, Receipt, Report,
  Reactor, Retention, Role, Room as RoomInfo, Sealed as SealedBody, Thread, Thumbnail, Visibility,
  Alert, Notify, PushApp, PushState, QuietHours, Annotation, FileFilter, Poll, PushText, Signal, Tally,
  LiveCleared, MemberChanges, WatchGap, Watching,
} from "./json.js";

/** Only the fields `K` are required, so that a program that builds such an object need not give the others. */
type Requiring<T, K extends keyof T> = Pick<T, K> & Partial<T>;

/** An object with one of the fields of `T`. */
export type OneOf<T> = { [K in keyof T]-?: Required<Pick<T, K>> }[keyof T];

/** The app's own JSON object on a message, a user, a room or a membership. */
export type Data = Record<string, unknown>;

/** What a page may have besides its rows. `people` are the profiles of the users whom it names. */
export interface Extras {
  with?: ("people" | "data")[];
}

/** Lets a page lay out a picture before it is loaded. */
export type Picture = Pick<json.File, "width" | "height" | "preview">;

/** Lets a page draw a voice note or a film before it is loaded. */
export type Recording = Pick<json.File, "duration_ms" | "waveform">;

export type MentionSpan = json.MentionSpan;

/** A message's content: a text with its attachments, a file, a place, or a kind and a body of your own. */
export type Content = Pick<json.ContentMessage,
  Exclude<keyof json.ContentMessage & keyof json.SendRequest, "interrupted" | "sealed" | "expires" | "fallback">>;

/** Why a sealed message has no content here. */
export interface Unreadable {
  why: "no_module" | "not_set_up" | "no_key" | "outside" | "invalid" | "duplicate" | "store_failed";
  /** A line for the user, in English. */
  text: string;
}

/** What the library adds to the messages and edits of a sealed conversation. */
export interface Protected {
  /** `untrusted`: signed under an identity that this device has not accepted. `plain`: not encrypted. */
  protection?: "sealed" | "untrusted" | "plain" | "unreadable";
  unreadable?: Unreadable;
}

export type Said = json.ContentMessage & Protected & {
  /** In views: the user's own reactions. */
  reacted?: string[];
};

export type Revision = json.RevisionMessage & Protected;

/** A change of a room, in its timeline or in its log. Only JSON has the English phrases `event` and `access`. */
export interface Happened extends Omit<json.EventMessage, "event" | "access" | "until"> {
  /** The end of a mute, a ban, an offer or a link. */
  until?: json.TimeOrForever;
}

/** What is left of a message. */
export interface Gone extends json.TombstoneMessage {
  text?: undefined;
}

/** A message of a later release. */
export interface Unknown extends json.UnknownMessage {
  text?: undefined;
}

export type Message = Said | Happened | Revision | Gone | Unknown;

/** A message that the node sends later. */
export interface Scheduled extends Omit<json.Scheduled, "message"> {
  /** The message as it will look, while it waits or after it was refused. */
  message?: Message;
}

/** Narrows a search or a list of files. */
export interface MessageFilter extends Extras {
  sender?: string;
  files?: json.FileFilter;
  limit?: number;
}

/** Messages that were found. A page that has `next` may be short or empty. */
export interface FoundPage<Next> {
  messages: Message[];
  next?: Next;
  people?: json.Profile[];
  /** In a search of all conversations: a part of the cluster is unavailable, and is left for the last pages. */
  partial?: boolean;
}

/** A conversation in the user's list. */
export interface ConversationInfo extends Omit<json.Conversation, "last" | "preview" | "data" | "member_data"> {
  /** The last message that the user can see, without its reactions. It is no event. */
  last?: Message;
}

export interface Ban extends Omit<json.ExpelRequest, "room" | "members"> {
  /** By default for ever. */
  until?: number;
}

export interface Device extends Omit<json.Device, "kind"> {
  /** Later nodes may add kinds. */
  kind: string;
}

/** Where a device is reached: by one of `token`, `fid` and `subscription`, which may be a browser's own object. */
export interface PushTarget extends Omit<Requests["set_push"], "subscription"> {
  app: string;
  subscription?: { toJSON(): object } | { endpoint?: string; keys?: object; expirationTime?: number | null };
}

export type Stored = Omit<json.Sent, "repeated" | "rewritten">;

/** How many members can see a message, have it and have read it, without its sender. */
export type Readers = Requiring<Omit<json.ReadersPage, "next">, "members" | "delivered" | "read" | "readers">;

export interface HistoryPage extends Requiring<Omit<json.HistoryPage, "messages">, "head" | "more"> {
  messages: Message[];
}

/** Only a page that was asked for data has it. */
export type ListRow = ConversationInfo & Pick<json.Conversation, "data" | "member_data"> & { preview?: Message };

export interface ListPage extends Partial<Omit<json.ConversationsPage, "conversations">> {
  conversations: ListRow[];
}

/** An answer whose type the caller did not name. */
export type Fields = Record<string, unknown>;

/** The fields of each request. */
export type Requests = Required<Omit<json.ClientFrame, "id">>;

/** The members of a ServerFrame for which the library has a type of its own. */
interface OwnFrames {
  welcome: Requiring<json.Welcome, "nodes" | "deployment" | "credit_sends" | "credit_bytes">;
  session: Requiring<json.Session, "device" | "time">;
  change: Requiring<json.Change, "room" | "seq">;
  closing: Problem & Omit<json.Closing, keyof Problem>;
  error: Problem;
  message: Message;
  live: Message;
  logged: Happened | Unknown;
  conversation: ConversationInfo;
  conversations: ListPage;
  device_added: Device;
  watched: Omit<json.Watched, "messages"> & { messages: Message[] };
  /** It has no `error` if a tab has ended the watch. */
  watch_ended: { conversation: string; error?: Problem };
}

type Frames = OwnFrames & Required<Omit<json.ServerFrame, "id" | keyof OwnFrames>>;

/** A push or an answer. */
export type Frame = { [M in keyof Frames]: { member: M; value: Frames[M] } }[keyof Frames];
