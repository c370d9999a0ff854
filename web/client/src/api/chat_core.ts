// The stateful part of a chat: it opens the store, starts the device, and passes its events on to conversations.

import type { Options } from "../device/contract.js";
import { revoke } from "../device/revoke.js";
import type { SealingModule } from "../device/sealing_contract.js";
import { httpUrl } from "../device/session.js";
import type { State } from "../device/state.js";
import { download } from "../files/download.js";
import { fileOf, type MediaOptions, type MediaSource } from "../files/media.js";
import type { NamedBlob } from "../files/source.js";
import { upload, type UploadOptions } from "../files/upload.js";
import { listPatience, logoutTimeout } from "../limits.js";
import { FallbackStore } from "../store/fallback.js";
import { indexedDb } from "../store/indexed_db.js";
import { memory } from "../store/memory.js";
import { newIdentity, type Entry } from "../store/store.js";
import { tabStorage } from "../store/tab_storage.js";
import { Writer } from "../store/writer.js";
import { Feed } from "../tabs/feed.js";
import { Tabs } from "../tabs/tabs.js";
import { getOrAdd, ignore, within } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { inPage, onPage } from "../util/page.js";
import { noModule, toError, toProblem, type ParleyError, type Problem } from "../wire/errors.js";
import { directId, normalize, userId } from "../wire/ids.js";
import { signLink, type Tickets } from "../wire/links.js";
import { atTime, clientId, targetOf } from "../wire/messages.js";
import { marked, notEncrypted, plainAddressee } from "../wire/protection.js";
import type {
  Contact, ConversationInfo, Device, Fields, FileRef, Frame, Happened, Invitation, Message, Presence, Profile, Receipt,
  Revision, Said, Scheduled, Signal, Thread, Thumbnail, Unknown, Watching,
} from "../wire/types.js";
import { Clock } from "./clock.js";
import { Conversation } from "./conversation.js";
import { fileRequest } from "./file_requests.js";
import { Outbox } from "./outbox.js";
import { Permissions } from "./permissions.js";
import { Profiles } from "./profiles.js";
import { Uploads } from "./uploads.js";

/** The ticket keys whose links `download` still renews. A login by JWT may get a new one each hour. */
const keptTickets = 24;

interface Events {
  state: State;
  /** What others wrote, and this user on other devices: each once, in order. Every tab gets it. */
  message: Said;
  /** The node announced a conversation, or another device changed it. */
  conversation: ConversationInfo;
  /** A conversation's row of the list has changed, for any reason. */
  change: Conversation;
  /** A conversation has left the device's list, as after its deletion. It has no `info` then, and its views reload. */
  removed: Conversation;
  /** The user's rights have changed. */
  can: readonly string[] | undefined;
  contact: Contact;
  presence: Presence;
  receipt: Receipt;
  typing: { conversation: string; user_id: string };
  signal: Signal;
  /** A scheduled message of the user has a new state. It is not repeated after a reconnect. */
  scheduled: Scheduled;
  /** The user has read, followed or unfollowed a thread, on any device. */
  thread: Thread;
  /** The user was invited to a room, or with `until` 0 that is over. */
  invitation: Invitation;
  /** For admins: a new entry in the log of a room. It is not repeated after a reconnect. */
  logged: Happened | Unknown;
  /** Another device of the user has logged in for the first time. */
  device_added: Device;
  /** The node refused a message or a revision for good. It stays in the views until `drop`. */
  refused: Entry;
  /**
   * The node was restored from a backup, or is another deployment, or the account was created anew. Views and lists
   * load anew by themselves. Messages, seqs and links to files that the program has kept are void.
   */
  reset: undefined;
  /** @internal Rows, messages and profiles were forgotten, after a restore or because the device is logged out. */
  forgot: undefined;
  /** @internal Events about rows may have been missed. True: the rows have to be read now, not at the next login. */
  outdated: boolean;
  /** A profile is new in `profiles`. True: a display name or an avatar has changed, or an account was closed. */
  profiles: boolean;
  /** @internal The node no longer pushes changes of the profiles that it has given, as after a login. */
  unfollowed: undefined;
  /** The store is missing, full or broken, or has no room for a file. The chat goes on in memory. */
  store_failed: undefined;
  /** @internal Keys, identities or groups of sealed conversations have changed. */
  keys: undefined;
  /** Every push but messages, as it came. */
  push: Frame;
}

/** Pushes that are events of the same name. */
const pushEvents = [
  "conversation", "contact", "presence", "receipt", "typing", "thread", "invitation", "logged", "device_added",
  "signal", "scheduled",
];

const watchPushes = ["watching", "watch_ended", "watch_gap", "viewers", "member_changes"];

export const storeName = (url: string, user: string): string => `parley ${httpUrl(url)} ${normalize(user)}`;

export class ChatCore extends Emitter<Events> {
  readonly user: string;
  readonly userId: string;
  readonly url: string;
  /** Whether it is from `connectViewer`. */
  readonly isViewer: boolean;
  #profiles = new Profiles((wasKnown = false) => {
    if (wasKnown)
      this.#conversations.forEach(x => x.changed());
    this.emit("profiles", wasKnown);
  });
  /** By name: the people of the cache, and of the node's answers and pushes. */
  readonly profiles: Map<string, Profile> = this.#profiles.all;
  /** @internal The names of the profiles that the node has given on this connection. */
  readonly renewed = this.#profiles.renewed;
  /** @internal By name: resolves when the node has pushed the profile of a new sender, or should have. */
  readonly expected = this.#profiles.expected;
  /** @internal Resolves when the chat has the stored list, outbox, profiles, rights and skew of the clock. */
  readonly cacheLoaded: Promise<unknown>;
  /** @internal */
  readonly store: FallbackStore;
  /** @internal */
  readonly outbox: Outbox;
  /** @internal */
  readonly clock: Clock;
  /** @internal */
  readonly sealing: Options["sealing"];
  /** @internal */
  readonly temporary: boolean;
  /** @internal The last attempt to connect has failed. */
  wasOffline = false;
  /** @internal */
  tickets: Tickets | undefined;
  /** @internal The ids of the store's blocked users. They are loaded before its rows and messages. */
  storedBlocks: string[] | undefined;
  #options: Options;
  #tabs: Tabs;
  #feed: Feed;
  #closing = new AbortController();
  #conversations = new Map<string, Conversation>();
  #directIds = new Map<string, string>(); // By name: hashing costs more than sending.
  #watched = new Set<string>();
  #presences = new Map<string, Presence>();
  #rights = new Permissions(() => this.emit("can", this.can));
  /** `download` renews only their links. After a restore, the place in an older link may have another file. */
  #recentTickets: Tickets[] = [];
  #patience: Promise<unknown> | undefined;
  /** The `resets` of the device's identity to which this tab's conversations belong. */
  #resets: number | undefined;
  /** A page keeps no token after a logout, because other people may use the browser. */
  #revokesLater: boolean;

  constructor(url: string, options: Options) {
    super();
    const user = this.user = normalize(options.user);
    this.userId = userId(user);
    this.#options = options;
    this.isViewer = !!options.viewer;
    this.url = httpUrl(new URL(url).href);
    const name = storeName(url, user);
    const { signal } = this.#closing;
    const inBrowser = inPage() && !options.store;
    const temporary = this.temporary = options.temporary || (inBrowser && !navigator.locks);
    const shared = inBrowser && !temporary;
    this.store = new FallbackStore(() =>
      options.store ?? (shared ? indexedDb(name) : inBrowser ? tabStorage(name) : memory()), user);
    this.store.on("failed", () => this.emit("store_failed", undefined));
    this.store.on("deleted", () => signal.aborted || void this.#endAsLoggedOut());
    this.store.on("ended", error => signal.aborted || void this.end(toProblem(error)));
    this.#revokesLater = !!options.store && !options.store.delete;
    this.clock = new Clock(signal, () => this.#conversations.forEach(x => x.expire()));
    const uploads = new Uploads(this, isFull => {
      tabs.takeLead();
      if (isFull)
        this.emit("store_failed", undefined);
    });
    onPage("pagehide", () => this.#releaseWatches(), signal); // Before this tab leaves the others.
    const tabs: Tabs = this.#tabs =
      new Tabs(name, this.url, { ...options, user, temporary }, this.store, shared, signal, uploads.upload);
    this.sealing = options.sealing;
    this.outbox = new Outbox(this.store, tabs, uploads, !!options.sealing);
    this.outbox.on("change", entry => {
      const conversation = this.conversation(entry.conversation);
      conversation.peer ??= entry.peer;
      conversation.changed();
      conversation.prune(entry.fields.target); // Each login reports the entries again.
    });
    this.#feed = new Feed(shared ? name : undefined, this.store, tabs, signal,
      (message, own) => this.#onMessage(message, !own));
    tabs.on("state", state => this.#onState(state));
    tabs.on("reset", resets => this.#onReset(resets));
    tabs.on("skew", skew => this.#onSkew(skew));
    tabs.on("done", ([, message]) => // In a live room, only the push has a rewritten text.
      message && !this.conversation(message.conversation).live.has(clientId(message.client_id))
      && this.#onMessage(message, false));
    tabs.on("entry", entry => entry.refused && this.emit("refused", entry));
    tabs.on("info", info => this.conversation(info.conversation).update(info));
    tabs.on("removed", id => {
      const conversation = this.conversation(id);
      conversation.forget();
      conversation.reconnected(); // It may return, as a direct chat does with its next message.
      this.emit("removed", conversation);
    });
    tabs.on("revised", id => this.conversation(id).views().forEach(view => view.renew()));
    tabs.on("skipped", ([id]) => this.conversation(id).reset());
    tabs.on("missed", () => {
      void this.loadList();
      this.emit("outdated", false);
    });
    tabs.on("dropped", isLoggedOut => {
      if (isLoggedOut)
        return this.#forget();
      this.#reconnected();
      this.emit("outdated", true);
    });
    tabs.on("tickets", tickets => this.#onTickets(tickets));
    tabs.on("people", people => this.#profiles.take(people));
    tabs.on("missing", missing => this.#profiles.doubt(...missing));
    tabs.on("push", push => this.#onPush(push));
    tabs.on("sealed", id => this.conversation(id).markSealed());
    tabs.on("keys", reopen => this.#onKeys(reopen));
    tabs.on("logout", () => void this.#endAsLoggedOut());
    this.cacheLoaded =
      Promise.all([this.#profiles.load(this.store), this.#loadRights(), this.loadList(), this.outbox.load()]);
  }

  get state(): State {
    return this.#tabs.state;
  }

  /** The user's rights. `profile()` loads them, and they then stay current. It needs the feature `policy`. */
  get can(): readonly string[] | undefined {
    return this.#rights.now;
  }

  /** Waits for the outcome of the current attempt to connect. Returns whether the chat is online. */
  async settled(): Promise<boolean> {
    while (this.state.name === "connecting")
      await this.#nextState();
    return this.state.name === "online";
  }

  /** @internal The same for a caller that has a cache to show. On a dead network an attempt takes long to fail. */
  async settledSoon(): Promise<boolean> {
    if (this.state.name === "connecting")
      await (this.#patience ??= within(listPatience, this.settled()));
    return this.state.name === "online";
  }

  /** Microseconds since 1970 by the node's clock, to compare with `expires`. It needs no connection. */
  now(): number {
    return this.clock.now();
  }

  /** Connects now: without the pause while offline, or again after a refusal. */
  reconnect(): void {
    this.#tabs.reconnect();
  }

  /**
   * In the background the user is away, and the pauses between attempts to connect grow to minutes. A return connects
   * at once, or tests the connection. A page needs no such call.
   */
  setBackground(on: boolean): void {
    this.#tabs.setBackground(on);
  }

  // -- conversations -----------------------------------------------------------------------------

  /** @internal The conversations that this tab knows, with those of the stored list. */
  async known(): Promise<Conversation[]> {
    await this.cacheLoaded;
    return [...this.#conversations.values()];
  }

  /** The direct chat with a user. It need not exist before the first message. */
  with(name: string): Conversation {
    const found = this.conversation(getOrAdd(this.#directIds, name, () => directId(this.user, name)));
    found.peer ??= normalize(name);
    return found;
  }

  conversation(id: string): Conversation {
    return getOrAdd(this.#conversations, id, () => new Conversation(this, id));
  }

  /** Resolves when the store has all that was put into the outbox so far, with the copies of its files. */
  saved(): Promise<void> {
    return this.outbox.saved();
  }

  /** Removes an entry from the outbox, and ends its upload. False: its request has left. It needs no connection. */
  cancel(key: string): Promise<boolean> {
    return this.outbox.cancel(key);
  }

  /** Tries a refused message or revision again. */
  retry(key: string): void {
    const entry = this.outbox.entries.get(key);
    if (entry)
      this.conversation(entry.conversation).retry(key, entry.member, entry.fields);
  }

  /** Removes a refused message or revision from the outbox. */
  drop(key: string): void {
    this.outbox.drop(key);
  }

  /** Uploads a file for a message or an avatar. It resumes after a broken connection. */
  upload(file: NamedBlob, options?: UploadOptions): Promise<FileRef> {
    return upload(file, (path, init) => fileRequest(this, path, init, options?.conversation), options);
  }

  /**
   * Fetches a file or a thumbnail of a message. One of a sealed message is checked and decrypted. For that, and with
   * `bytes`, React Native gets a stand-in that has `arrayBuffer`.
   */
  async download(file: FileRef | Thumbnail, options?: { signal?: AbortSignal; bytes?: boolean }): Promise<Blob> {
    const { url = "", key } = file;
    const fetch = this.#recentTickets.some(x => signLink(url, x) === url) ? this.#fetchRenewed : this.#fetch;
    return this.#decrypted(file, await fetch.call(this, url, options?.signal, options?.bytes || !!key));
  }

  /**
   * Loads a file of a message, an avatar, or the picture of a room or of a link preview. Returns undefined if the
   * source is missing or has none. A store of `parley-chat/store` caches it, also for use without a connection. React
   * Native gets a stand-in that has `type`, `size` and `arrayBuffer`.
   */
  async media(source: MediaSource | undefined, { thumbnail, signal }: MediaOptions = {}): Promise<Blob | undefined> {
    const file = fileOf(source, thumbnail);
    if (!file)
      return;
    const { store, mediaCacheBytes } = this.#options;
    const load = async () => {
      const blob = await this.#fetchRenewed(file.url!, signal, true);
      if (store?.media) // It keeps only the files of stored rows.
        await this.request("save_cache").catch(ignore);
      return blob;
    };
    return this.#decrypted(file, await (store?.media?.load(file.url!, load, mediaCacheBytes) ?? load()));
  }

  async #fetch(url: string, signal?: AbortSignal, needsBytes?: boolean): Promise<Blob> {
    const isAtNode = this.isViewer && url.startsWith("/v1/"); // No other host may see the token.
    const token = isAtNode ? await this.request<string>("viewer_token") : undefined;
    return download(new URL(url, this.state.url ?? this.url).href, signal, needsBytes, token);
  }

  async #fetchRenewed(url: string, signal?: AbortSignal, needsBytes?: boolean): Promise<Blob> {
    await this.settled(); // The login brings the key of the tickets.
    const { tickets } = this;
    const load = () => this.#fetch(signLink(url, this.tickets), signal, needsBytes);
    return load().catch(async (error: ParleyError) => {
      if (!tickets || !url.includes("ticket=") || !["wrong_credentials", "token_expired"].includes(error.code))
        throw error;
      await this.#replaceTickets(tickets);
      return load();
    });
  }

  /** The node may end tickets while the connection stays open. Only a login brings a new key. */
  async #replaceTickets(ended: Tickets): Promise<void> {
    const [identity] = await this.store.read("identity");
    if (ended === this.tickets && this.state.name === "online")
      await Promise.all([this.#nextState(), this.request("doubt", { token: identity?.token }).catch(ignore)]);
    await this.settled();
  }

  #nextState(): Promise<void> {
    return new Promise(resolve => {
      const stop = this.#tabs.on("state", () => resolve(stop()));
    });
  }

  async #decrypted(file: FileRef | Thumbnail, blob: Blob): Promise<Blob> {
    return file.key ? (await this.sealingModule()).openFile(file, blob) : blob;
  }

  /** @internal */
  async sealingModule(): Promise<SealingModule> {
    if (!this.sealing)
      throw toError(noModule);
    return this.sealing();
  }

  /** @internal The leading tab asks the node, unless it has done so on this connection. */
  isSealed(conversation: string): Promise<boolean> {
    return this.request("is_sealed", { conversation });
  }

  /** Makes the `url` of a file or an avatar absolute, and renews its ticket. */
  link(path: string): string {
    return new URL(signLink(path, this.tickets), this.state.url ?? this.url).href;
  }

  // -- people ------------------------------------------------------------------------------------

  async profile(name = this.user): Promise<Profile> {
    const setRights = normalize(name) === this.user ? this.#rights.ask() : undefined;
    const profile = await this.request<Profile>("profile", { name }).catch((error: ParleyError) => {
      if (error.code === "unknown_user")
        this.#profiles.doubt(normalize(name));
      throw error;
    });
    this.#profiles.take([profile]);
    setRights?.(profile.can);
    return profile;
  }

  /** The presence of these users now. `presence` events follow, also after a reconnect. */
  async watch(names: string[]): Promise<Presence[]> {
    names = names.map(normalize);
    names.forEach(name => this.#watched.add(name));
    const presences = await this.pages<Presence>("ask_presence", "presences", { names, wish: "watch" });
    presences.forEach(value => this.#onPush({ member: "presence", value }));
    return presences;
  }

  async unwatch(names: string[]): Promise<void> {
    names = names.map(normalize);
    names.forEach(name => this.#watched.delete(name));
    await this.request("ask_presence", { names, wish: "unwatch" });
  }

  // -- any request -------------------------------------------------------------------------------

  /** A request of docs/build/protocol.md, with the names of JSON. It waits up to 30 s, and is not repeated. */
  async request<T = Fields>(member: string, fields: object = {}): Promise<T> {
    // The leading tab checks this again, unless it is of an earlier release.
    const plainFor = plainAddressee(this.user, member, fields);
    const isSealed =
      plainFor && (this.conversation(plainFor).sealed || (this.sealing && await this.isSealed(plainFor)));
    if (isSealed && !(member === "search" && this.sealing))
      throw notEncrypted(member);
    const answer = await this.#tabs.request<T & { people?: Profile[] }>(isSealed ? "sealing" : member,
      isSealed ? { method: member, values: [plainFor, fields] } : fields);
    this.#profiles.take(answer?.people ?? [], fields);
    return answer;
  }

  /** The rows in `field` of all pages of a list. */
  async pages<T = unknown>(member: string, field: string, fields: object, page?: string): Promise<T[]> {
    const all: T[] = [];
    do {
      const answer = await this.request(member, { ...fields, page });
      all.push(...answer[field] as T[]);
      page = answer.next as string | undefined;
    } while (page);
    return all;
  }

  // -- the end -----------------------------------------------------------------------------------

  /** Unsent messages stay in the store. Their promises reject with `closed`. */
  close(): Promise<void> {
    return this.end();
  }

  /** Ends the chat in all tabs, erases the store, and revokes the token if the node can be reached. */
  async logout(): Promise<void> {
    this.#tabs.post("logout");
    await this.#endAsLoggedOut();
    await new Writer(this.store, ignore).claim(); // A leader that is suspended now can write no more.
    const [identity] = await this.store.read("identity");
    const ended = [identity?.token || [], identity?.ended ?? []].flat();
    await this.store.clear();
    const [, left] = await Promise.all([
      within(logoutTimeout, this.store.delete()), // A suspended tab holds the deletion up until it wakes or ends.
      revoke(this.state.url ?? this.url, this.user, ended),
    ]);
    if (left[0] && this.#revokesLater)
      await this.store.save([["identity", "me", { ...newIdentity(), ended: left }]]);
  }

  /** @internal */
  async end(problem: Problem = { code: "closed", text: "the chat is closed" }): Promise<void> {
    this.#releaseWatches();
    this.#closing.abort();
    const saved = [this.outbox.close(problem), this.#tabs.close(problem)];
    this.#tabs.emit("state", this.state);
    await Promise.all(saved);
  }

  /** The connection may outlast this tab. */
  #releaseWatches(): void {
    this.#conversations.forEach(({ roomWatch }) => roomWatch.isWanted && roomWatch.release());
  }

  #endAsLoggedOut(): Promise<void> {
    this.outbox.entries.clear();
    this.outbox.queues.clear();
    this.#forget();
    const ended = this.end({ code: "logged_out", text: "this device has logged out" });
    this.#feed.clear();
    return ended;
  }

  async #loadRights(): Promise<void> {
    this.#rights.assume((await this.store.read("identity"))[0]?.rights);
    if (this.state.name === "online")
      this.#renewRights();
  }

  // -- events of the device ----------------------------------------------------------------------

  /** @internal Rows that an event brings during the read are newer than the stored ones. */
  async loadList(): Promise<ConversationInfo[]> {
    const before = new Set([...this.#conversations.values()].map(x => x.row));
    const [rows, [identity]] = await Promise.all([this.store.read("list"), this.store.read("identity")]);
    this.#resets ??= identity?.resets ?? 0;
    this.storedBlocks = identity?.blocked;
    if (identity?.skew) // A tab that was not there during the login has missed the event.
      this.clock.skew = identity.skew;
    identity?.sealed?.forEach(id => this.conversation(id).markSealed());
    for (const row of rows) {
      const conversation = this.conversation(row.conversation);
      const info = conversation.row;
      if (!info || (before.has(info) && row.head + row.read > info.head + info.read))
        conversation.update(row);
    }
    return rows;
  }

  #onState(state: State): void {
    if (state.name !== "connecting")
      this.wasOffline = state.name === "offline";
    this.#conversations.forEach(x => x.roomWatch.ask());
    if (state.name === "online") {
      if (state.resets && state.resets > (this.#resets ?? Infinity))
        this.#onReset(state.resets);
      void this.outbox.load();
      void this.#feed.load();
      this.#patience = undefined;
      this.renewed.clear();
      this.#reconnected();
    }
    if (state.code !== "closed")
      this.emit("state", state);
  }

  #reconnected(): void {
    this.#renewRights();
    this.#conversations.forEach(x => x.reconnected());
  }

  #renewProfiles(): void {
    this.renewed.clear();
    this.#reconnected();
    this.emit("unfollowed", undefined);
  }

  #renewRights(): void {
    if (this.can)
      this.profile().catch(ignore);
  }

  #onReset(resets: number): void {
    this.#resets = resets;
    this.#recentTickets = [];
    this.#feed.clear();
    this.#forget();
    this.emit("reset", undefined);
  }

  #forget(): void {
    this.profiles.clear();
    this.storedBlocks = undefined;
    this.#conversations.forEach(x => x.forget());
    this.emit("forgot", undefined);
  }

  /** Without a login, the device's clock was set. Views may have erased messages before their time then. */
  #onSkew(skew: number): void {
    this.clock.skew = skew;
    if (this.state.name === "online")
      this.#conversations.forEach(x => x.reconnected());
  }

  #onMessage(message: Message, isNews: boolean): void {
    const conversation = this.conversation(message.conversation);
    message = atTime(message, this.now());
    message = marked(message, conversation.sealed); // The leading tab may be of an earlier release.
    if (isNews && this.state.compact && this.store.keeps("people"))
      this.#profiles.expect(message.sender);
    conversation.add(message);
    conversation.prune(targetOf(message), isNews && message.sender === this.user && message as Revision);
    if (isNews && message.type === "message")
      this.emit("message", message);
  }

  #onWatched({ conversation: id, messages, people = [] }: Extract<Frame, { member: "watched" }>["value"]): void {
    const conversation = this.#conversations.get(id);
    if (!conversation?.isOnlyWatched)
      return;
    this.#profiles.take(people);
    messages.forEach(message => this.#onMessage(message, false));
    conversation.roomWatch.update({ head: Math.max(conversation.watching!.head, messages.at(-1)?.seq ?? 0) });
    conversation.emit("watched", messages);
  }

  #onTickets(tickets: Tickets): void {
    if (tickets.key === this.tickets?.key && tickets.until === this.tickets.until)
      return;
    this.tickets = tickets;
    this.#recentTickets = [tickets, ...this.#recentTickets].slice(0, keptTickets);
    this.#profiles.sign(tickets);
    this.#conversations.forEach(x => x.renewLinks());
  }

  #onKeys(reopen: boolean): void {
    for (const conversation of this.#conversations.values())
      if (reopen && conversation.sealed)
        conversation.reset();
    this.emit("keys", undefined);
  }

  #onPush(push: Frame): void {
    const { member, value } = push;
    if (member === "receipt") {
      this.conversation(value.conversation).receipt(value);
    } else if (member === "typing") {
      void this.conversation(value.conversation).typed(value.user_id, value.name);
    } else if (member === "signal" || member === "scheduled") {
      this.conversation(value.conversation).emit(member, value);
    } else if (member === "hidden") {
      this.conversation(value.conversation).views().forEach(view => view.erase(value.seqs, "hidden"));
      value.seqs.forEach(seq => this.conversation(value.conversation).prune(seq));
    } else if (member === "can" && value.conversation) { // Its list ignores the user's rights.
      void this.conversation(value.conversation).renewMembers();
    } else if (member === "can") {
      if (value.stale)
        this.#renewRights();
      else
        this.#rights.ask()(value.can);
      this.#conversations.forEach(x => void x.renewMembers()); // The right `invite` is a permission in rooms too.
    } else if (member === "people" && value.closed) { // Their names may stand in any message.
      this.#profiles.forget(value.closed);
      this.#conversations.forEach(x => x.views().forEach(view => view.renew(true)));
    } else if (member === "watched") {
      this.#onWatched(value);
    } else if (member === "live_cleared") {
      this.conversation(value.conversation).cleared(value);
    } else if (watchPushes.includes(member)) {
      this.#conversations.get((value as Watching).conversation)?.onWatchPush(push);
    } else if (member === "presence") {
      this.#presences.set(value.name, value);
    } else if (member === "presence_forgotten") {
      this.#presences.forEach(x => this.emit("presence", { ...x, state: "offline" }));
      this.#presences.clear();
      if (this.#watched.size) // The node refuses a whole request for one bad name.
        this.watch([...this.#watched]).catch(({ retryable }: ParleyError) =>
          retryable || this.#watched.forEach(name => void this.watch([name]).catch(ignore)));
      if (this.state.name === "online") // The device also makes this push at each login, before it reports the state.
        this.#renewProfiles();
    }
    if (pushEvents.includes(member))
      this.emit(member as keyof Events, value as never);
    this.emit("push", push);
  }
}
