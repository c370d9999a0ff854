// What a tab has of one conversation: its row of the list, its views, receipts and permissions.

import { compareSendingOrder, inSendingOrder } from "../device/outgoing.js";
import { emptyChat, messageOf } from "../device/sender.js";
import { maxLiveMessages, maxMembersWithReceipts } from "../limits.js";
import { bySeq, lastMessages } from "../store/message_cache.js";
import type { Entry } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import { rethrowRetryable, toError, type ParleyError } from "../wire/errors.js";
import { userId } from "../wire/ids.js";
import {
  atTime, changesPast, changesPermissions, clientId, expiryOf, hidesMembers, isOnlyForThread, leaversIn,
} from "../wire/messages.js";
import { withLinks } from "../wire/links.js";
import { sortTimeOf } from "../wire/list_filter.js";
import { marked } from "../wire/protection.js";
import type {
  ConversationInfo, Data, Frame, Happened, ListRow, LiveCleared, Member, MemberChanges, Message, Receipt, Revision,
  RoomInfo, Scheduled, Signal, WatchGap, Watching,
} from "../wire/types.js";
import type { ChatServices } from "./contract.js";
import { Permissions } from "./permissions.js";
import { RoomData } from "./room_data.js";
import { RoomWatch } from "./room_watch.js";
import { withEntry, type Shown } from "./timeline.js";
import { View, type ViewOptions } from "./view.js";

interface ConversationEvents<Self> {
  /** The name of a member who is writing. */
  typing: string;
  receipt: Receipt;
  signal: Signal;
  /** A scheduled message of the user has a new state. */
  scheduled: Scheduled;
  can: readonly string[] | undefined;
  change: Self;
  /**
   * Members, roles or permissions may have changed, and perhaps no message of a view shows that. During a watch it may
   * name the changes.
   */
  members: MemberChanges | undefined;
  /** `watchError`, a watcher's `title`, or more than the `head` of `watching` has changed. */
  watch: Watching | undefined;
  /** New records of a room that the user only watches. They are in the views, too. */
  watched: Message[];
  /** A watcher has missed these records. The views load again by themselves. */
  gap: WatchGap;
  /** A message was edited, recalled or reacted to, also one that is in no view. */
  revision: Revision;
  /** @internal An event of the timeline, also one that is in no view. */
  event: Happened;
}

/** The chat that owns a conversation, and reports its changes. */
interface Owner<Self> extends ChatServices {
  emit(event: "change", conversation: Self): void;
}

const countsAsReading = (x: Message) => x.type !== "event" && !x.aside && !x.apart && !x.keeps_unread;

/** `Self` is the class that programs get, `Conversation`. */
export class ConversationState<Self> extends Emitter<ConversationEvents<Self>> {
  /** @internal The row that the node has given. */
  row: ConversationInfo | undefined;
  /** The other user of a direct chat; `(deleted)` when that account is gone. */
  peer: string | undefined;
  /** Whether its messages are encrypted end to end. It never becomes false again. */
  sealed = false;
  /** Whether new replies stand only in their threads. It loads with the view of a thread. */
  threadsApart = false;
  /** How far the other members are, by user id. */
  readonly receipts = new Map<string, Receipt>();
  /** @internal The node's last answer to `get_room`. */
  about: RoomInfo | undefined;
  /** @internal By user id. */
  readonly names = new Map<string, string>();
  /** @internal The last messages of a live room, by client id. */
  readonly live = new Map<string, Message>();
  /** @internal Keeps views with subscribers alive. Others last as long as the program refers to them. */
  readonly subscriptions = new Map<unknown, View>();
  readonly id: string;
  /** @internal */
  readonly chat: Owner<Self>;
  /** @internal */
  readonly roomWatch: RoomWatch;
  #views: WeakRef<View>[] = [];
  #data: RoomData;
  #permissions = new Permissions(() => {
    this.changed();
    this.emit("can", this.can);
  });

  /** @internal */
  constructor(chat: Owner<Self>, id: string) {
    super();
    this.chat = chat;
    this.id = id;
    this.#data = new RoomData(chat, id, () => this.#announce());
    this.roomWatch = new RoomWatch(chat, id, before => this.#onWatch(before));
  }

  /** Its row of the list, once that is known. A direct chat has an empty one while its first message waits. */
  get info(): ConversationInfo | undefined {
    return this.row ?? (this.peer && this.#waiting ? emptyChat(this.id, this.peer) : undefined);
  }

  /** The message that a list shows: the newest one of the outbox, whose `seq` is 0, or `last` with waiting edits. */
  get latest(): Message | undefined {
    const entry = this.#waiting;
    return entry ? messageOf(entry, { sender: this.chat.user, sender_id: this.chat.userId })
      : this.entries().reduce((last, x) =>
        last && x.fields.target === last.seq && !x.refused ? withEntry(last as Shown, x) : last, this.last);
  }

  /** The time of the last record. It counts the messages of the outbox. */
  get active(): number {
    return Math.max(this.row?.active ?? 0, this.#waitingSince);
  }

  /** The time by which a list is ordered: that of the last message, also of the outbox, or of the user's joining. */
  get sortTime(): number {
    return Math.max(this.row ? sortTimeOf(this.row) : 0, this.#waitingSince);
  }

  /** The state of the watch, once the node has accepted it. It stays while there is no connection. */
  get watching(): Watching | undefined {
    return this.roomWatch.now;
  }

  /** The reason why the node has refused or ended the watch. */
  get watchError(): ParleyError | undefined {
    return this.roomWatch.error;
  }

  /** Whether the user watches the room, and is no member. */
  get isOnlyWatched(): boolean {
    return !!this.watching && !this.watching.member;
  }

  /** @internal The node would refuse to list the members. */
  get watchesWithoutMembers(): boolean {
    return this.isOnlyWatched && !this.watching!.can.includes("see_members");
  }

  get title(): string {
    return this.row?.title ?? this.peer ?? this.about?.title ?? "";
  }

  get unread(): number {
    return this.row?.unread ?? 0;
  }

  get last(): Message | undefined {
    const last = this.row?.last;
    return last && atTime(last, this.chat.clock.now()); // The timers of a hidden page are late.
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
    return this.names.get(user) ?? [this.peer, this.chat.user].find(name => name && userId(name) === user) ?? "";
  }

  /** The last messages or the last replies of a thread, and all that follow. It includes shared history. */
  view(options: ViewOptions = {}): View {
    const view = new View(this.chat, this, options);
    this.#views.push(new WeakRef(view));
    return view;
  }

  /** Stops updating a view now, and not only when it is garbage. */
  leave(view: View): void {
    this.#views = this.#views.filter(x => x.deref() !== view);
  }

  /**
   * Shows a room live, also after a reconnect, until each call has had its `unwatch`. The views of a non-member then
   * stay current. Rejects if the node refuses; nobody need wait.
   */
  watch(): Promise<Watching> {
    return this.roomWatch.begin();
  }

  unwatch(): void {
    this.roomWatch.end();
  }

  // -- events of the device ----------------------------------------------------------------------

  /** @internal */
  views(): View[] {
    return (this.#views = this.#views.filter(x => x.deref())).map(x => x.deref()!);
  }

  /** @internal Its part of the outbox. */
  entries(): Entry[] {
    return inSendingOrder([...this.#queue]);
  }

  /** @internal */
  async cachedPins(): Promise<Message[]> {
    const pins = await this.chat.store.read("pins", this.id);
    return pins.filter(x => expiryOf(x) > this.chat.clock.now()).sort((a, b) => a.seq - b.seq)
      .map(x => withLinks(x, this.chat.tickets));
  }

  /** @internal Takes names, receipts and permissions from the cache. Returns the cached records. */
  async loadCache(): Promise<Message[]> {
    const { store, cacheLoaded } = this.chat;
    const [cached, [details]] =
      await Promise.all([store.read("messages", this.id), store.read("details", this.id), cacheLoaded]);
    if (details && !this.can)
      this.threadsApart ||= !!details.threadsApart;
    this.#permissions.assume(details?.can);
    details?.page?.members.forEach(member => this.#takeMember(member));
    for (const x of details ? cached : [])
      if (countsAsReading(x) && x.seq > (this.receipts.get(x.sender_id)?.read ?? Infinity))
        this.receipt({ user_id: x.sender_id, delivered: x.seq, read: x.seq });
    return cached[0] || !this.last || this.chat.state.name === "online"
      ? lastMessages(bySeq(cached), this.chat.user) : [this.last];
  }

  /** @internal */
  changed(): void {
    this.views().forEach(view => view.changed());
  }

  /** @internal */
  update(info: ConversationInfo): void {
    this.sealed ||= !!info.sealed;
    const { clock } = this.chat;
    const last = info.last && marked(atTime(info.last, clock.now()), this.sealed);
    if (info.kept_from !== this.row?.kept_from)
      this.changed();
    const hasJoined = !info.last_seq && this.row?.last_seq !== 0;
    this.row = withLinks(last === info.last ? info : { ...info, last }, this.chat.tickets);
    if (hasJoined && this.watchError)
      this.roomWatch.ask();
    clock.ringAt(expiryOf(last));
    if (info.kind === "direct")
      this.peer = info.title;
    this.#announce();
  }

  /** @internal The chat has new tickets. */
  renewLinks(): void {
    this.views().forEach(view => view.renewLinks());
    if (this.row && withLinks(this.row, this.chat.tickets) !== this.row)
      this.update(this.row);
  }

  /** @internal Erases the messages whose time has come. */
  expire(): void {
    const { clock } = this.chat;
    this.views().forEach(view => view.expire());
    this.refused.forEach(x => this.prune(x.fields.target));
    if (expiryOf(this.row?.last) <= clock.now())
      this.update(this.row!);
    clock.ringAt(expiryOf(this.row?.last));
  }

  /** @internal One message as it is now. */
  async load(seq: number): Promise<Message | undefined> {
    return (await this.chat.request("history", { conversation: this.id, from: seq, to: seq, shared: true }))
      .messages[0];
  }

  /**
   * @internal Drops the refused revisions of a message that a newer one replaces, or all if the message is gone.
   * `elsewhere` is from another device of the user. After a restore another message may have the seq.
   */
  prune(seq?: number, elsewhere?: Revision | false): void {
    const { outbox } = this.chat;
    const entries = seq && outbox.hasRefused ? this.entries().filter(x => x.fields.target === seq) : [];
    for (const { key, fields, refused } of entries) {
      const replaces = (x: Entry["fields"]) => (x.reaction ?? x.change) === (fields.reaction ?? fields.change);
      if (!refused || refused.code === "restored")
        continue;
      if ((elsewhere && replaces(elsewhere)) || entries.some(x => x.key > key && replaces(x.fields)))
        outbox.drop(key);
      else
        this.load(seq!).catch(rethrowRetryable).then(target => this.#dropIfGone(key, target), ignore);
    }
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
    this.row = this.about = undefined;
    this.receipts.clear();
    this.live.clear();
    this.#data.forget();
    this.views().forEach(view => view.forget());
  }

  /** @internal Its views read their windows again. */
  reset(): void {
    this.views().forEach(view => view.reset());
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
      if (leaversIn(message)[0])
        this.#keepReceipts(id => !leaversIn(message).includes(this.names.get(id)!));
      if (changesPast(message, this.chat.user))
        this.reset();
      if (hidesMembers(message) && !this.watching)
        void this.renewMembers();
      else if (this.views()[0] && changesPermissions(message, this.chat.user))
        void this.loadMembers();
      if (message.type === "message" && !message.unreadable && isOnlyForThread(message))
        this.threadsApart = !!message.apart;
      if (countsAsReading(message) && !this.isOnlyWatched)
        this.receipt({ user_id, delivered: seq, read: seq });
    } else if (message.type === "revision") { // A recall that lies outside the user's stay.
      this.views().forEach(view => view.erase([message.target], "recalled"));
    } else if (!message.aside) {
      if (this.live.set(clientId(message.client_id), message).size > maxLiveMessages)
        this.live.delete(this.live.keys().next().value!);
      this.changed();
    }
    if (message.type === "revision" && !message.aside)
      this.emit("revision", message);
    else if (message.type === "event" && !message.aside)
      this.emit("event", message);
  }

  /** @internal */
  cleared({ user_id, since, until }: LiveCleared): void {
    this.live.forEach((x, key) => x.sender_id === user_id && since <= x.time && x.time <= until
      && this.live.delete(key));
    this.changed();
  }

  /** @internal */
  onWatchPush({ member, value }: Frame): void {
    const watch = this.roomWatch;
    if (!watch.isWanted)
      return;
    if (member === "watching") {
      watch.take(value);
    } else if (member === "watch_ended") {
      if (value.error)
        watch.fail(toError(value.error));
      else
        watch.ask();
    } else if (member === "watch_gap") {
      watch.update({ head: Math.max(value.to, watch.now?.head ?? 0) });
      this.reset();
      this.emit("gap", value);
    } else if (member === "viewers") {
      watch.update({ viewers: value.count });
      this.emit("watch", watch.now);
    } else if (member === "member_changes") {
      value.members.forEach(x => this.names.set(x.user_id, x.name));
      watch.update({ members: value.total });
      this.emit("members", value);
      this.emit("watch", watch.now);
    }
  }

  /** @internal */
  receipt({ user_id, delivered, read }: Omit<Receipt, "conversation">): void {
    if (user_id === this.chat.userId)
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
  async typed(user: string, name = this.nameOf(user)): Promise<void> {
    if (!name)
      await this.loadMembers();
    name ||= this.nameOf(user);
    if (name)
      this.emit("typing", name);
  }

  /** @internal Loads their names and receipts, and the user's permissions. */
  async loadMembers(): Promise<void> {
    const room = this.id;
    const setPermissions = this.#permissions.ask();
    try {
      const page = this.watchesWithoutMembers ? undefined
        : await this.chat.request("members", { room, limit: maxMembersWithReceipts }).catch((error: ParleyError) => {
          if (error.code !== "forbidden") // The user lacks `see_members`.
            throw error;
        });
      page?.members.forEach(member => this.#takeMember(member));
      if (page && !page.next)
        this.#keepReceipts(id => page.members.some(x => x.user_id === id));
      setPermissions(page ? page.permissions : (await this.loadAbout()).can);
    } catch (error) {
      if (!(error as ParleyError).retryable)
        setPermissions(this.can && []);
    }
  }

  /** @internal */
  async loadAbout(): Promise<RoomInfo> {
    const before = this.title;
    const about = this.about = await this.chat.request("get_room", { room: this.id });
    if (this.title !== before)
      this.emit("watch", this.watching);
    return about;
  }

  /** @internal */
  async loadThreadsApart(): Promise<void> {
    const room = !this.peer && await this.chat.request("get_room", { room: this.id }).catch(ignore);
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
      this.reset();
  }

  /** The last message of the outbox. Lists ask for it at each change, so it sorts nothing. */
  get #waiting(): Entry | undefined {
    let last: Entry | undefined;
    for (const entry of this.#queue) {
      const isListed = entry.member === "send" && !(this.threadsApart && isOnlyForThread(entry.fields));
      if (isListed && !entry.refused && (!last || compareSendingOrder(entry, last) > 0))
        last = entry;
    }
    return last;
  }

  get #waitingSince(): number {
    const entry = this.#waiting;
    return entry ? entry.time + this.chat.clock.skew : 0;
  }

  get #queue(): Iterable<Entry> {
    return this.chat.outbox.queues.get(this.id)?.values() ?? [];
  }

  /** Drops a refused revision whose target is gone. If the target expires later, `expire` checks again. */
  #dropIfGone(key: string, target: Message | undefined): void {
    const { clock, outbox, state } = this.chat;
    if (target?.type === "message" && expiryOf(target) > clock.now())
      clock.ringAt(expiryOf(target));
    else if (state.name === "online")
      outbox.drop(key);
  }

  /** The watch of a non-member goes on behind its `head`, so the views read what lies before that. */
  #onWatch(before: Watching | undefined): void {
    const now = this.watching;
    if (now) {
      this.#permissions.ask()(now.can);
      this.emit("members", undefined);
    } else if (before) {
      void this.renewMembers();
    }
    const streams = (x?: Watching) => !!x && !x.member;
    if (!now && streams(before)) // Nothing would tell of a recall any more.
      this.views().forEach(view => view.forget());
    if (streams(now) !== streams(before) || (streams(now) && now!.head !== before!.head))
      this.reset();
    if (streams(now) && !this.about)
      this.loadAbout().catch(ignore);
    this.emit("watch", now);
  }

  /** Only current members count, as on a new device. */
  #keepReceipts(isMember: (id: string) => boolean): void {
    this.receipts.forEach((_, id) => isMember(id) || (this.receipts.delete(id) && this.changed()));
  }

  #takeMember(member: Member): void {
    this.names.set(member.user_id, member.name);
    this.receipt(member);
  }

  #announce(): void {
    const self = this as unknown as Self;
    this.emit("change", self);
    this.chat.emit("change", self);
  }
}
