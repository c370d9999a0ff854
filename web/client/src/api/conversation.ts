// One direct chat or room: its row of the list, its views, and what a user can do in it.

import { toBase64 } from "../capnp/base64.js";
import { inSendingOrder } from "../device/outgoing.js";
import { hasContent, messageOf } from "../device/sender.js";
import type { NamedBlob } from "../files/source.js";
import type { Attachment, UploadOptions } from "../files/upload.js";
import { maxLiveMessages, maxMembersWithReceipts } from "../limits.js";
import { describe } from "../store/copies.js";
import type { Entry } from "../store/store.js";
import { throwIfAborted } from "../util/abort.js";
import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { noModule, rethrowRetryable, toProblem, type ParleyError } from "../wire/errors.js";
import { normalize, userId } from "../wire/ids.js";
import type { Answers, MemberList } from "../wire/json.js";
import {
  asStored, atTime, bodyOf, changesPast, changesPermissions, clientId, expiryOf, hidesMembers, isOnlyForThread,
  lastingOf, referencesOf,
} from "../wire/messages.js";
import { allPins } from "../wire/pins.js";
import { marked, notEncrypted, plainField } from "../wire/protection.js";
import type {
  Ban, Content, ConversationInfo, Data, Extras, FoundPage, Happened, Invitation, ListRow, Member, Message,
  MessageFilter, Notify, OneOf, Reactor, Readers, Reason, Receipt, Requests, Revision, Role, RoomLink, Said, Scheduled,
  Signal, Stored, Tally, Thread, Unknown,
} from "../wire/types.js";
import { takeOver } from "./attachments.js";
import type { ChatServices } from "./contract.js";
import type { FileHandling } from "./outbox.js";
import { Permissions } from "./permissions.js";
import { RoomData } from "./room_data.js";
import { View, type ViewOptions } from "./view.js";

interface ConversationEvents {
  /** The name of a member who is writing. */
  typing: string;
  receipt: Receipt;
  signal: Signal;
  /** A scheduled message of the user has a new state. */
  scheduled: Scheduled;
  can: Conversation["can"];
  change: Conversation;
  /** Members, roles or permissions may have changed, and perhaps no message of a view shows that. */
  members: undefined;
  /** A message was edited, recalled or reacted to, also one that is in no view. */
  revision: Revision;
}

/** The chat that owns a conversation, and reports its changes. */
interface Owner extends ChatServices {
  emit(event: "change", conversation: Conversation): void;
}

/** The options of a message with files. */
export type FilesOptions = FileHandling & Omit<Content, "file" | "attachments" | "location" | "kind" | "body">;

const toContent = (what: string | Content): Content => typeof what === "string" ? { text: what } : what;

const countsAsReading = (x: Message) => x.type !== "event" && !x.aside && !x.apart && !x.keeps_unread;

export class Conversation extends Emitter<ConversationEvents> {
  /** @internal The row that the node has given. */
  declare row: ConversationInfo | undefined;
  /** The other user of a direct chat; `(deleted)` when that account is gone. */
  declare peer: string | undefined;
  /** Whether its messages are encrypted end to end. It never becomes false again. */
  sealed = false;
  /** Whether new replies stand only in their threads. It loads with the view of a thread. */
  threadsApart = false;
  /** How far the other members are, by user id. */
  readonly receipts = new Map<string, Receipt>();
  /** @internal By user id. */
  readonly names = new Map<string, string>();
  /** @internal The last messages of a live room, by client id. */
  readonly live = new Map<string, Message>();
  /** @internal Keeps views with subscribers alive. Others last as long as the program refers to them. */
  readonly subscriptions = new Map<unknown, View>();
  declare readonly id: string;
  #chat: Owner;
  #views: WeakRef<View>[] = [];
  #data: RoomData;
  #permissions = new Permissions(() => {
    this.changed();
    this.emit("can", this.can);
  });

  /** @internal */
  constructor(chat: Owner, id: string) {
    super();
    this.#chat = chat;
    this.id = id;
    this.#data = new RoomData(chat, id, () => this.#announce());
  }

  /** Its row of the list, once that is known. A direct chat has an empty one while its first message waits. */
  get info(): ConversationInfo | undefined {
    return this.row ?? (this.peer && this.#waiting ? {
      conversation: this.id, kind: "direct", title: this.peer, head: 0, read: 0, unread: 0, first_seq: 1, last_seq: 0,
      mentions: 0, active: 0, pinned: false, muted_until: 0, hidden: false,
    } : undefined);
  }

  /** The message that a list shows: the newest one of the outbox, whose `seq` is 0, or else `last`. */
  get latest(): Message | undefined {
    const entry = this.#waiting;
    return entry ? messageOf(entry, { sender: this.#chat.user, sender_id: this.#chat.userId }) : this.last;
  }

  /** The time by which a list is ordered. It counts the messages of the outbox. */
  get active(): number {
    const entry = this.#waiting;
    return Math.max(this.row?.active ?? 0, entry ? entry.time + this.#chat.clock.skew : 0);
  }

  get title(): string {
    return this.row?.title ?? this.peer ?? "";
  }

  get unread(): number {
    return this.row?.unread ?? 0;
  }

  get last(): Message | undefined {
    const last = this.row?.last;
    return last && atTime(last, this.#chat.clock.now()); // The timers of a hidden page are late.
  }

  get tags(): string[] {
    return this.row?.tags ?? [];
  }

  /** The user's permissions here. They load with a view, and stay current while there is one. It needs `policy`. */
  get can(): readonly string[] | undefined {
    return this.#permissions.now;
  }

  /** The messages and revisions that were refused for good. They stay until the chat's `drop` or `retry`. */
  get refused(): Entry[] {
    return this.entries().filter(entry => entry.refused);
  }

  /** What backends have stored on the room. It stays current once `list` with `data`, or `loadData`, has loaded it. */
  get data(): Data | undefined {
    return this.#data.now.data;
  }

  /** The same for the user's membership. */
  get memberData(): Data | undefined {
    return this.#data.now.member_data;
  }

  loadData(): Promise<void> {
    return this.#data.load();
  }

  /** The name for a user id; empty if it is not known. */
  nameOf(user: string): string {
    return this.names.get(user) ?? [this.peer, this.#chat.user].find(name => name && userId(name) === user) ?? "";
  }

  /** The last messages or the last replies of a thread, and all that follow. It includes shared history. */
  view(options: ViewOptions = {}): View {
    const view = new View(this.#chat, this, options);
    this.#views.push(new WeakRef(view));
    return view;
  }

  /** Stops updating a view now, and not only when it is garbage. */
  leave(view: View): void {
    this.#views = this.#views.filter(x => x.deref() !== view);
  }

  // -- messages ----------------------------------------------------------------------------------

  /** The message is in the views at once, and is sent until it is stored. Rejects if it is refused for good. */
  send(what: string | Content): Promise<Stored> {
    return this.#enqueue("send", asStored(toContent(what)));
  }

  sendFile(file: NamedBlob, options: UploadOptions & FilesOptions = {}): Promise<Stored> {
    return this.sendFiles([{ ...options, file }], options);
  }

  /** Sends up to 10 files as one message, which may have a `text`. Like `send`, it takes its place at once. */
  async sendFiles(files: (NamedBlob | Attachment)[], options: FilesOptions = {}): Promise<Stored> {
    throwIfAborted(options.signal);
    const all = files.map(file => "file" in file ? file : { file });
    if (!all.every(({ file }) => Number.isSafeInteger(file?.size) && "slice" in file))
      throw new TypeError("a file must be a Blob; in React Native, make it with fileFrom");
    const { text, poll } = options;
    const content = { ...referencesOf(options), ...lastingOf(options), text, poll, attachments: all.map(describe) };
    return this.#enqueue("send", asStored(content), all, options);
  }

  /** Sends a message to another conversation, without its `data` and `poll`. `forwarded` has this user's name. */
  async forward(message: Said, to: Conversation): Promise<Stored> {
    const { file, ...body } = bodyOf(message);
    const files = file ? [file] : message.attachments;
    const attachments = files && await takeOver(this.#chat, message, files, await to.#idUnlessSealed());
    return to.send({ ...body, attachments, summary: message.summary, forwarded: this.#chat.user });
  }

  /**
   * Keeps `mentions` and `data` of a message that is in a view, unless `what` has them or `mention_spans`. Any message
   * keeps its files, its quote, `forwarded`, its thread, `mention_all`, `alert` and annotations, but not its `summary`.
   */
  edit(seq: number, what: string | Content): Promise<Stored> {
    const original = [...this.views().flatMap(view => view.get()), this.last].find(x => x?.seq === seq);
    const content = toContent(what);
    // A node takes an empty text only beside attachments.
    const attachments = content.text === "" ? (original as Said | undefined)?.attachments : undefined;
    const kept = { ...referencesOf(original ?? {}), ...content.mention_spans && { mentions: undefined } };
    return this.#enqueue("revise", {
      target: seq, change: "edit", attachments, ...kept, mention_spans: undefined, summary: undefined, push: undefined,
      ...content,
    });
  }

  /** Deletes a message for everybody, also after leaving or blocking. The `seq` of the result is 0 then. */
  recall(seq: number): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "recall" });
  }

  react(seq: number, reaction: string): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "react", reaction });
  }

  unreact(seq: number, reaction: string): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "unreact", reaction });
  }

  /** For admins: removes the latest reaction of this kind from a message. Does nothing if there is none. */
  async recallReaction(seq: number, reaction: string): Promise<void> {
    const record = (await this.load(seq) as Said | undefined)?.reaction_records?.[reaction];
    if (typeof record === "number")
      await this.recall(record);
  }

  /** Asks moderators to look at messages, or without `seqs` at the room. In a live room, `user` wrote `text`. */
  async report(reason: Reason, what: { seqs?: number[]; text?: string; user?: string } = {}): Promise<void> {
    await this.#request("report", { reason, ...what });
  }

  /** Deletes messages for this user only. */
  async hide(seqs: number[]): Promise<void> {
    await this.#request("hide", { seqs });
  }

  /** Marks everything as read, or everything up to a message. Resolves when the node has that; nobody need wait. */
  read(seq = this.info?.head): Promise<void> {
    const done = this.#read(seq);
    done.catch(ignore);
    return done;
  }

  async typing(): Promise<void> {
    if (this.#chat.state.name === "online")
      await this.#request("typing", {}).catch(ignore);
  }

  /**
   * Newest first. `next` is the `before` of the next page, and an empty page may have one. With `prefix` the last word
   * may be the beginning of one. A sealed conversation is searched on this device.
   */
  search(text: string, before = 0, options?: MessageFilter & { prefix?: boolean }): Promise<FoundPage<number>> {
    return this.#request("search", { text, before, ...options });
  }

  /** The messages with pictures or files, newest first. `next` is the `before` of the next page. */
  files(options?: MessageFilter & { before?: number }): Promise<FoundPage<number>> {
    return this.#request("files", { ...options });
  }

  /** Removes the link preview of a message of the user. */
  async removePreview(seq: number): Promise<void> {
    await this.#request("annotate", { seq, annotation: "preview" });
  }

  /** Sends a small event to the members who are online. It is never stored, and may be lost. */
  async signal(kind: string, data?: Data): Promise<void> {
    await this.#request("signal", { kind, data });
  }

  /** The message as it was sent, then its edits. */
  async versions(seq: number): Promise<Message[]> {
    return (await this.#request("versions", { seq })).messages;
  }

  async readers(seq: number): Promise<Readers> {
    const { next, ...all } = await this.#request("readers", { seq });
    if (next)
      all.readers.push(...await this.#chat.pages<string>("readers", "readers", { conversation: this.id, seq }, next));
    return all;
  }

  /** Lists the users who have reacted to a message, with their reactions. */
  reactions(seq: number): Promise<Reactor[]> {
    return this.#chat.pages("reactions", "reactions", { conversation: this.id, seq });
  }

  /**
   * Changes one of the user's settings. `unread_from` marks the conversation as unread until the next `read`, and
   * `notify` says which messages cause push notifications.
   */
  async change(what: { pinned: boolean } | { hidden: boolean } | { muted_until: number | "forever" }
    | { unread_from: number } | { notify: Notify }): Promise<void> {
    await this.#request("change_conversation", what);
  }

  /** New messages disappear after so many seconds, or with 0 stay: all in a room, the user's own in a direct chat. */
  async setDisappearing(seconds: number): Promise<void> {
    await this.#chat.request("set_disappearing", { to: this.#address, seconds });
  }

  /** The seconds after which the user's new messages disappear; 0 if they stay. */
  async disappearing(): Promise<number> {
    const page = await this.#chat.request("members", { room: this.id, limit: 1 }).catch(rethrowRetryable);
    return page?.disappearing ?? 0;
  }

  // -- polls -------------------------------------------------------------------------------------

  /** Replaces the user's vote by these positions of options. An empty list takes it back. */
  async vote(seq: number, options: number[]): Promise<Tally> {
    return this.#showTally(seq, await this.#request("vote", { seq, options }));
  }

  async endPoll(seq: number): Promise<Tally> {
    return this.#showTally(seq, await this.#request("end_poll", { seq }));
  }

  /** Lists the users who have voted, with the options that they have `chosen`. */
  votes(seq: number): Promise<Reactor[]> {
    return this.#chat.pages("reactions", "reactions", { conversation: this.id, seq, votes: true });
  }

  // -- scheduled messages ------------------------------------------------------------------------

  /** Lets the node send a message later. A number is in microseconds since 1970. It does not use the outbox. */
  schedule(what: string | Content, at: Date | number): Promise<Scheduled> {
    return this.#chat.request("schedule",
      { ...toContent(what), to: this.#address, at: typeof at === "number" ? at : at.getTime() * 1000 });
  }

  /** Cancels a scheduled message, or dismisses one that was refused. */
  unschedule(scheduled: string): Promise<Scheduled> {
    return this.#request("unschedule", { scheduled });
  }

  /** The user's scheduled messages here that wait or were refused. */
  scheduled(): Promise<Scheduled[]> {
    return this.#chat.pages("list_scheduled", "scheduled", { conversation: this.id });
  }

  // -- threads -----------------------------------------------------------------------------------

  /** Those that the user follows, newest root first. */
  threads(): Promise<Thread[]> {
    return this.#chat.pages("threads", "threads", { conversation: this.id });
  }

  /** Follows or unfollows the thread of a message, or marks its replies up to a seq as read. */
  changeThread(root: number, what: { following: boolean } | { read: number }): Promise<Thread> {
    return this.#request("change_thread", { root, ...what });
  }

  // -- rooms -------------------------------------------------------------------------------------

  /** For admins: pins a message for all members. */
  pin(seq: number): Promise<void> {
    return this.#manage("pin", undefined, { seq, pinned: true });
  }

  unpin(seq: number): Promise<void> {
    return this.#manage("pin", undefined, { seq, pinned: false });
  }

  /** The pinned messages that the user may see, oldest first. Without a connection they come from the cache. */
  async pins(): Promise<Message[]> {
    const chat = this.#chat;
    const isOnline = chat.state.name === "online"
      || await ((await chat.store.read("details", this.id))[0] ? chat.settledSoon() : chat.settled());
    return isOnline ? allPins(fields => this.#request("history", fields)) : this.cachedPins();
  }

  members(which: MemberList = "members", extras?: Extras): Promise<Member[]> {
    return this.#chat.pages("members", "members", { room: this.id, which, ...extras });
  }

  /**
   * `owner` offers the room to a member, who takes it with `claim`; a managed room refuses both. `slow` and `newcomers`
   * are seconds. With `history: "shared"`, members who join later may read what is written from now on.
   */
  changeRoom(what: OneOf<Omit<Requests["change_room"], "room">>): Promise<void> {
    return this.#manage("change_room", undefined, what);
  }

  /** Takes a PNG, JPEG, GIF or WebP of up to 40 KiB, which is never sealed. Without one it removes the picture. */
  async setPicture(picture: Blob | Uint8Array = new Uint8Array()): Promise<void> {
    const bytes = "arrayBuffer" in picture ? new Uint8Array(await picture.arrayBuffer()) : picture;
    await this.changeRoom({ picture: toBase64(bytes) });
  }

  changeMembers(members: string[], what: { role: Role } | { app_role: string } | { muted_until: number | "forever" }
    | { change: "ban" | "unban" | "approve" | "refuse" }): Promise<void> {
    return this.#manage("change_members", members, what);
  }

  invite(members: string[]): Promise<void> {
    return this.#manage("invite", members);
  }

  kick(members: string[]): Promise<void> {
    return this.#manage("kick", members);
  }

  /** Bans people, also those who are not in the room. */
  expel(members: string[], ban?: Ban): Promise<void> {
    return this.#manage("expel", members, ban);
  }

  /** For admins: what was done to people here, newest first. `next` is the `before` of the next page. */
  log(before = 0): Promise<{ messages: (Happened | Unknown)[]; next?: number }> {
    return this.#chat.request("room_log", { room: this.id, before }) as ReturnType<Conversation["log"]>;
  }

  /** Admins get all links of the room, other members their own. */
  links(): Promise<RoomLink[]> {
    return this.#links({});
  }

  /** By default it holds for 7 days and 100 people. */
  async makeLink(limits?: { seconds?: number; uses?: number }): Promise<Required<RoomLink>> {
    return (await this.#links({ change: "make", ...limits })).find(x => x.code) as Required<RoomLink>;
  }

  async revokeLink(link: string): Promise<void> {
    await this.#links({ change: "revoke", link });
  }

  /** What the code of a link leads to. It uses nothing up. */
  look(code: string): Promise<Invitation> {
    return this.#chat.request("enter", { room: this.id, code, look: true }) as Promise<Invitation>;
  }

  /** Joins by the code of a link. */
  enter(code: string): Promise<void> {
    return this.#manage("enter", undefined, { code });
  }

  /** Also accepts an invitation. */
  join(): Promise<void> {
    return this.#manage("join");
  }

  /** Also declines an invitation. */
  leaveRoom(): Promise<void> {
    return this.#manage("leave");
  }

  // -- events of the device ----------------------------------------------------------------------

  /** @internal */
  views(): View[] {
    return (this.#views = this.#views.filter(x => x.deref())).map(x => x.deref()!);
  }

  /** @internal The conversation may have been sealed since the refusal. */
  retry(key: string, member: Entry["member"], fields: Entry["fields"]): void {
    this.#chat.outbox.retry(key, this.#draftOf(member, fields));
  }

  /** @internal Its part of the outbox. */
  entries(): Entry[] {
    return inSendingOrder([...this.#chat.outbox.entries.values()].filter(entry => entry.conversation === this.id));
  }

  /** @internal */
  async cachedPins(): Promise<Message[]> {
    const pins = await this.#chat.store.read("pins", this.id);
    return pins.filter(x => expiryOf(x) > this.#chat.clock.now()).sort((a, b) => a.seq - b.seq);
  }

  /** @internal Takes names, receipts and permissions from the cache. Returns the cached records. */
  async loadCache(): Promise<Message[]> {
    const { store, cacheLoaded } = this.#chat;
    const [cached, [details]] =
      await Promise.all([store.read("messages", this.id), store.read("details", this.id), cacheLoaded]);
    if (details && !this.can)
      this.threadsApart ||= !!details.threadsApart;
    this.#permissions.assume(details?.can);
    details?.page?.members.forEach(member => this.#takeMember(member));
    for (const x of details ? cached : [])
      if (countsAsReading(x) && x.seq > (this.receipts.get(x.sender_id)?.read ?? Infinity))
        this.receipt({ user_id: x.sender_id, delivered: x.seq, read: x.seq });
    return cached[0] || !this.last || this.#chat.state.name === "online" ? cached : [this.last];
  }

  /** @internal */
  changed(): void {
    this.views().forEach(view => view.changed());
  }

  /** @internal */
  update(info: ConversationInfo): void {
    this.sealed ||= !!info.sealed;
    const { clock } = this.#chat;
    const last = info.last && marked(atTime(info.last, clock.now()), this.sealed);
    this.row = last === info.last ? info : { ...info, last };
    clock.ringAt(expiryOf(last));
    if (info.kind === "direct")
      this.peer = info.title;
    this.#announce();
  }

  /** @internal Erases the messages whose time has come. */
  expire(): void {
    const { clock } = this.#chat;
    this.views().forEach(view => view.expire());
    if (expiryOf(this.row?.last) <= clock.now())
      this.update(this.row!);
    clock.ringAt(expiryOf(this.row?.last));
  }

  /** @internal */
  markSealed(): void {
    if (this.sealed)
      return;
    this.sealed = true;
    this.changed();
    this.#announce();
  }

  /** @internal */
  takeData(row: ListRow): void {
    this.#data.take(row);
  }

  /** @internal Drops all that the node has given. It emits no `change`, whose listeners expect a row. */
  forget(): void {
    this.row = undefined;
    this.receipts.clear();
    this.live.clear();
    this.#data.forget();
    this.views().forEach(view => view.forget());
  }

  /** @internal */
  reconnected(): void {
    this.views().forEach(view => void view.load());
    this.#data.refresh();
  }

  /** @internal */
  add(message: Message): void {
    const { seq, sender_id: user_id } = message;
    this.names.set(user_id, message.sender);
    if (seq) {
      this.views().forEach(view => view.add(message));
      this.#data.add(message);
      if (changesPast(message, this.#chat.user))
        this.views().forEach(view => view.reset());
      if (hidesMembers(message))
        void this.renewMembers();
      else if (this.views()[0] && changesPermissions(message, this.#chat.user))
        void this.loadMembers();
      if (message.type === "message" && !message.unreadable && isOnlyForThread(message))
        this.threadsApart = !!message.apart;
      if (countsAsReading(message))
        this.receipt({ user_id, delivered: seq, read: seq });
    } else if (message.type === "revision") { // A recall that lies outside the user's stay.
      this.views().forEach(view => view.erase([message.target], "recalled"));
    } else {
      if (this.live.set(clientId(message.client_id), message).size > maxLiveMessages)
        this.live.delete(this.live.keys().next().value!);
      this.changed();
    }
    if (message.type === "revision")
      this.emit("revision", message);
  }

  /** @internal */
  receipt({ user_id, delivered, read }: Omit<Receipt, "conversation">): void {
    if (user_id === this.#chat.userId)
      return;
    const receipt = {
      conversation: this.id, user_id,
      delivered: Math.max(this.receipts.get(user_id)?.delivered ?? 0, delivered),
      read: Math.max(this.receipts.get(user_id)?.read ?? 0, read),
    };
    this.receipts.set(user_id, receipt);
    this.changed();
    this.emit("receipt", receipt);
  }

  /** @internal */
  async typed(user: string): Promise<void> {
    if (!this.nameOf(user))
      await this.loadMembers();
    if (this.nameOf(user))
      this.emit("typing", this.nameOf(user));
  }

  /** @internal Loads their names and receipts, and the user's permissions. */
  async loadMembers(): Promise<void> {
    const room = this.id;
    const setPermissions = this.#permissions.ask();
    try {
      const page = await this.#chat.request("members", { room, limit: maxMembersWithReceipts })
        .catch((error: ParleyError) => {
          if (error.code !== "forbidden") // The user lacks `see_members`.
            throw error;
        });
      page?.members.forEach(member => this.#takeMember(member));
      setPermissions(page ? page.permissions : (await this.#chat.request("get_room", { room })).can);
    } catch (error) {
      if (!(error as ParleyError).retryable)
        setPermissions(this.can && []);
    }
  }

  /** @internal */
  async loadThreadsApart(): Promise<void> {
    const room = !this.peer && await this.#chat.request("get_room", { room: this.id }).catch(ignore);
    if (room && !!room.threads_apart !== this.threadsApart) {
      this.threadsApart = !this.threadsApart;
      this.changed();
    }
  }

  /** @internal The user may have come or gone too, and may then read more or less of the past. */
  async renewMembers(): Promise<void> {
    this.emit("members", undefined);
    const wasOut = !this.can?.[0];
    if (this.views()[0])
      await this.loadMembers();
    if (wasOut !== !this.can?.[0])
      this.views().forEach(view => view.reset());
  }

  /** @internal One message as it is now. */
  async load(seq: number): Promise<Message | undefined> {
    return (await this.#request("history", { from: seq, to: seq, shared: true })).messages[0];
  }

  get #waiting(): Entry | undefined {
    return this.entries().filter(entry => entry.member === "send" && !entry.refused).at(-1);
  }

  /** A direct chat that does not exist yet has to be named by its user. */
  get #address(): string {
    return this.peer ? `@${this.peer}` : this.id;
  }

  #takeMember(member: Member): void {
    this.names.set(member.user_id, member.name);
    this.receipt(member);
  }

  /** A mark without a seq is not stored, because it would cover the messages that come until it leaves. */
  async #read(seq: number | undefined): Promise<void> {
    if (seq === undefined || !Number.isSafeInteger(seq))
      return void await this.#request("read", { seq: seq ?? 2 ** 50 });
    if (seq > (this.row?.read ?? 0) || (seq >= 0 && this.row?.unread_from))
      await this.#chat.outbox.markRead(this.id, seq);
  }

  #showTally(seq: number, tally: Tally): Tally {
    this.views().forEach(view => view.setTally(seq, tally));
    return tally;
  }

  #announce(): void {
    this.emit("change", this);
    this.#chat.emit("change", this);
  }

  #links(fields: object): Promise<RoomLink[]> {
    return this.#chat.pages("links", "links", { room: this.id, ...fields });
  }

  #enqueue(member: Entry["member"], fields: Entry["fields"], files?: Attachment[], handling?: FileHandling):
    Promise<Stored> {
    if (normalize(fields.forwarded ?? "") !== this.#chat.user) // The node drops it, so the views must not show it.
      fields = { ...fields, forwarded: undefined };
    if (member === "send")
      this.views().forEach(view => view.stay());
    return this.#chat.outbox.add(this.#draftOf(member, fields), files, handling);
  }

  #draftOf(member: Entry["member"], fields: Entry["fields"]): Omit<Entry, "key" | "time"> {
    const { sealing } = this.#chat;
    const plain = this.sealed && plainField(fields); // A leading tab of an earlier release would drop the field.
    return {
      conversation: this.id, peer: this.peer, member, fields,
      ...sealing && (this.sealed || !this.row) && { guarded: true },
      ...!sealing && this.sealed && hasContent({ member, fields }) && { refused: noModule },
      ...plain && { refused: toProblem(notEncrypted(plain)) },
    };
  }

  /** Without the module, the upload asks the node. It waits for a connection as long as that takes. */
  async #idUnlessSealed(): Promise<string | undefined> {
    return this.sealed || (this.#chat.sealing && await this.#chat.isSealed(this.id)) ? undefined : this.id;
  }

  #request<M extends keyof Answers>(member: M, fields: Omit<Requests[M], "conversation">): Promise<Answers[M]> {
    return this.#chat.request(member, { conversation: this.id, ...fields } as Requests[M]);
  }

  async #manage<M extends keyof Answers>(member: M, members?: string[],
    fields?: Omit<Requests[M], "room" | "members">): Promise<void> {
    await this.#chat.request(member, { room: this.id, members: members?.map(normalize), ...fields } as Requests[M]);
  }
}
