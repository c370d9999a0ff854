// What a device is given, and what it reports.

import type { Progress } from "../files/upload.js";
import type { Entry, Store } from "../store/store.js";
import type { OpenSocket } from "../wire/connection.js";
import type { Tickets } from "../wire/links.js";
import type { ConversationInfo, FileRef, Frame, Message, Profile } from "../wire/types.js";
import type { SealingModule } from "./sealing_contract.js";
import type { State } from "./state.js";

/** A `token` is one that the app's backend has fetched, such as the answer to `POST /v1/users/{name}/tokens`. */
export type Credentials = { password: string } | { jwt: string } | { name: string; token: string };

/** A backend passes `device` on when it fetches a short token. Then each new token is for the same device. */
export type Login = (about: { device?: string }) => Credentials | Promise<Credentials>;

export interface Options {
  /** The user's name. An app's id has a derived name, which `signIn` finds out. */
  user: string;
  /** Called when no token is stored, or the node refused it, as when the login has ended. */
  login?: Login;
  /** Keeps the token, the outbox and the last messages. By default IndexedDB in a page, else memory. */
  store?: Store;
  /** The name of this device in the user's list of devices. */
  label?: string;
  kind?: "web" | "mobile" | "desktop" | "bot" | "other";
  /** For a shared computer: the tab is a device of its own, and nothing outlives it. */
  temporary?: boolean;
  /** For a sign-in form: calls `login` even if a token is stored. */
  anew?: boolean;
  /**
   * Skips the missed messages of a conversation in which more than this many records wait. They cause no `message`
   * events, and views read them from history. By default every message is delivered.
   */
  maxBacklog?: number;
  /** The limit of the cache of `media`, in a store of `parley-chat/store`; by default 100,000,000. */
  mediaCacheBytes?: number;
  socket?: OpenSocket;
  /** For sealed conversations: `() => import("parley-chat/sealed")`. It is called when the module is first needed. */
  sealing?: () => SealingModule | Promise<SealingModule>;
  /** @internal `login` gives a viewer token. */
  viewer?: boolean;
}

export type SignInOptions = Omit<Options, "user"> & { login: Login };

/** `login` returns a backend's answer to `POST /v1/viewer-tokens`. It is called again when that token has ended. */
export type ViewerOptions = Pick<SignInOptions, "login" | "socket">;

/** Uploads the files of an entry. `plainFor` is the id of its conversation, unless that is sealed. */
export type Upload = (key: string, plainFor: string | undefined, options: Progress) => Promise<FileRef[]>;

/** Files are hashed before their bytes leave. */
export type Phase = "preparing" | "uploading";

/** Plain data, because other tabs get it too. */
export interface DeviceEvents {
  state: State;
  /** In order. A new leader may repeat the last ones. `own`: this device wrote it. `previous`: the seq before it. */
  message: [message: Message, own: boolean, previous?: number];
  /** Another deployment, incarnation or account answers, so seqs are reused. The value is the identity's `resets`. */
  reset: number;
  /** The device has measured by how many microseconds the node's clock is ahead of its own. */
  skew: number;
  /** The links are to be signed with these from now on. */
  tickets: Tickets;
  /** Profiles that the node has given, also for requests that no tab has made. */
  people: Profile[];
  /** The node no longer gives this profile. True: the account was closed. */
  missing: [name: string, isErased: boolean];
  /** A row of the list has changed. */
  info: ConversationInfo;
  /** The row of this conversation has left the list. */
  removed: string;
  /** Messages of this conversation may have changed while the device was away. */
  revised: string;
  /** The records up to this seq will not come, because of the option `maxBacklog`. */
  skipped: [conversation: string, seq: number];
  /** The cache was dropped. True: the device is logged out. */
  dropped: boolean;
  push: Frame;
  /** The device has learned that this conversation is sealed. */
  sealed: string;
  /** Keys, identities or groups have changed. True: messages that were read may now read differently. */
  keys: boolean;
  /** An entry of the outbox is new or has changed. */
  entry: Entry;
  /** The files of an entry have come so far, from 0 to 1. */
  progress: [key: string, phase: Phase, fraction: number];
  /** An entry has left the outbox: it was stored as this message, dropped, or cancelled. */
  done: [key: string, message?: Message, cancelled?: boolean];
}

export type Emit = <E extends keyof DeviceEvents>(event: E, value: DeviceEvents[E]) => void;
