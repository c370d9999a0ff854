import type {
  Chat, Conversation, Happened, Member, MemberChanges, MembersPage, Message, ParleyError, Role, View,
} from "../index.js";
import { maxMembersWithReceipts } from "../limits.js";
import { isMuted } from "../list.js";
import { every, ifRetryable, inBackground, onNewHead, throttle } from "./background.js";
import { onChange } from "./changes.js";
import { hasNoLogin, isLoggedOut } from "./login.js";
import { Observable, type Stop } from "./observable.js";
import { isDirectPermission, usualRank, type Permission } from "./permissions.js";

type Rules = Required<Pick<MembersPage,
  "quiet" | "access" | "keep" | "inviters" | "slow" | "newcomers" | "history" | "members_mention_all">>;

const mutedPollMs = 15_000;
const barredPollMs = 60_000;
const ownViewMessages = 200;
const pageOfMembers = 256;
/** One more than a box suggests, because the user may be among them. */
const mentionedAtOnce = 7;
/** For more new members than this, the list loads again to get their profiles. */
const profilesOneByOne = 3;
/** During a watch, `member_changes` tells all that these events do. */
const comingAndGoing = ["joined", "added", "left", "removed", "members_changed"];
const ranks: Role[] = ["member", "admin", "owner"];

export function rankOf(member: Member | undefined): number {
  return member ? ranks.indexOf(member.role) : 0;
}

function unlessForbidden(error: ParleyError): undefined {
  if (error.code !== "forbidden")
    throw error;
}

/** The members and rules of the room that is open. Stays empty for a direct chat. */
export class Room extends Observable {
  /** A user who may not list the members has none. */
  details: MembersPage | undefined;
  announcement = "";
  me: Member | undefined;
  /** A large room has only its first ones, unless a screen shows more. */
  members: Member[] = [];
  /** The members that the last searches have found. */
  found: Member[] = [];
  asking: Member[] = [];
  banned: Member[] = [];
  invited: Member[] = [];
  /** Oldest first. */
  pins: Message[] = [];
  /** The seconds after which the user's new messages disappear, also in a direct chat; 0 if they stay. */
  disappearing = 0;
  threadsApart = false;
  /** Rises with each load, and with each change of the members. */
  version = 0;
  /** It has seen the event that ended the room. */
  isDissolved = false;
  /** The failure of the last load. */
  error: Error | undefined;
  #wantsAll = false;
  /** The number of screens that show the members. */
  #lists = 0;
  /** The size of the first page at the last load. */
  #limit = 0;
  /** The changes that the load under way may lack. */
  #overtaking: MemberChanges[] | undefined;
  /** The search that follows the one under way. */
  #nextSearch: [prefix: string, limit: number] | undefined;
  /** The seq of the last event that told only of another user's coming or going. */
  #lastPassing = 0;
  #isFollowed = false;
  /** The user was muted at the last load. */
  #wasMuted = false;
  #lastEvent = 0;
  #loads = 0;
  #pinLoads = 0;

  /** It follows the events in the screen's `view`, or else in one of its own. */
  constructor(readonly chat: Chat, readonly conversation: Conversation, private readonly view?: View) {
    super();
  }

  get isAdmin(): boolean {
    return rankOf(this.me) > 0 && !this.conversation.info?.last_seq;
  }

  get isOwner(): boolean {
    return this.me?.role === "owner";
  }

  /** Whether the user may do that here now. Until a node has reported that, and with older nodes, the role decides. */
  may(permission: Permission): boolean {
    const { details, conversation: { can, peer, info } } = this;
    if (hasNoLogin(this.chat))
      return false;
    if (peer && !can?.[0]) // The user's next message begins the chat, or opens it again.
      return isDirectPermission(permission) && (!!info || (this.chat.can?.includes("begin_chats") ?? true));
    if (permission === "recall_own" && info?.last_seq)
      return true;
    if (can)
      return can.includes(permission);
    if (permission === "invite")
      return !!details && rankOf(this.me) >= ranks.indexOf(details.inviters) && !isMuted(this.me) && !this.isQuiet;
    return (permission === "mention_all" && !!details?.members_mention_all)
      || (!info?.last_seq && rankOf(this.me) >= usualRank(permission));
  }

  get isQuiet(): boolean {
    const { details } = this;
    return !!details?.quiet && !(details.permissions?.includes("write_in_quiet") ?? this.isAdmin);
  }

  get isOffered(): boolean {
    return this.details?.offered_to === this.chat.user;
  }

  /**
   * The room has no owner, no backend manages it, and nobody outranks the user. A large room needs all its members
   * loaded for that.
   */
  get isVacant(): boolean {
    return this.members.length === this.details?.total && !this.details.managed && !this.isOwner
      && this.members.every(member => rankOf(member) <= rankOf(this.me));
  }

  /** The approximate number of connections that show a watchable room. */
  get viewers(): number | undefined {
    const { about, watching, isOnlyWatched } = this.conversation;
    const isWatchable = isOnlyWatched || (about?.watchable && this.details?.access !== "closed");
    return isWatchable ? watching && Math.max(watching.viewers, 1) : undefined;
  }

  /** Whether `members` has what a list shows first. */
  get hasFirstMembers(): boolean {
    return !!this.version && (this.#limit === pageOfMembers || !this.#lacksMembers);
  }

  async load(): Promise<void> {
    const load = ++this.#loads;
    const overtaking: MemberChanges[] = this.#overtaking = [];
    const limit = this.#lists || !this.#searchesAtNode ? pageOfMembers : maxMembersWithReceipts;
    const details = this.conversation.watchesWithoutMembers ? undefined
      : await this.#page({ limit, with: ["people"] }).catch(unlessForbidden);
    const { announcement = "", can } = details ? { ...details, can: details.permissions }
      : await this.conversation.loadAbout();
    if (details?.type && details.access === "open" && this.chat.state.channels) // It may be watchable.
      await this.conversation.loadAbout();
    const members = details?.next && this.#wantsAll ? await this.conversation.members("members", { with: ["people"] })
      : details?.members ?? [];
    const me = details && !this.conversation.isOnlyWatched
      ? members.find(member => member.name === this.chat.user) ?? await this.#loadRow() : undefined;
    const seesLog = can?.includes("see_log") ?? rankOf(me) > 0;
    if (can?.join() !== this.conversation.can?.join()) // No push tells of the end of a mute.
      await this.conversation.loadMembers();
    const asking = seesLog ? await this.conversation.members("asking") : [];
    const banned = seesLog ? await this.conversation.members("banned") : [];
    const invited = this.conversation.watchesWithoutMembers ? []
      : await this.conversation.members("invited").catch(() => []); // A dissolved room refuses this.
    if (load !== this.#loads)
      return;
    Object.assign(this, { details, announcement, members, me, asking, banned, invited, error: undefined });
    ++this.version;
    this.#limit = limit;
    this.#overtaking = undefined;
    overtaking.forEach(changes => this.#apply(changes));
    // A mute may have ended by this device's clock, and not yet by the node's.
    this.#wasMuted = isMuted(me) || (this.#wasMuted && !!me?.muted_until && !this.may("write"));
    this.disappearing = details?.disappearing ?? 0;
    this.changed();
    await this.loadPins();
  }

  async loadPins(): Promise<void> {
    const load = ++this.#pinLoads;
    const pins = this.conversation.info?.kind === "live" ? [] : await this.conversation.pins();
    if (load === this.#pinLoads)
      this.pins = pins;
    this.changed();
  }

  /** The node does not tell a member of a mute, so the composer asks when the user begins to write. */
  async checkMute(): Promise<void> {
    if (this.me && isMuted(await this.#loadRow()))
      await this.load();
  }

  async loadDisappearing(): Promise<void> {
    this.disappearing = await this.conversation.disappearing();
    this.version ||= 1;
    this.error = undefined;
    this.changed();
  }

  /** Shows the new rule at once, and the old one again if the node refuses. */
  async change(rule: { [Name in keyof Rules]: Pick<Rules, Name> }[keyof Rules]): Promise<void> {
    const before = this.details;
    this.details = before && { ...before, ...rule };
    try {
      await this.conversation.changeRoom(rule);
    } catch (error) {
      this.details = before;
      throw error;
    }
  }

  /** A large room loads its first page only, until somebody searches the members. */
  async loadAllMembers(): Promise<void> {
    if (this.#wantsAll || !this.#lacksMembers)
      return;
    this.#wantsAll = true;
    await this.load();
  }

  /** Loads the first page of the members, and keeps it current until the result is called. */
  showMembers(): Stop {
    const { conversation } = this;
    const watches = !conversation.peer;
    ++this.#lists;
    if (watches)
      void conversation.watch();
    if (!this.hasFirstMembers)
      this.#loadSoon();
    return () => {
      if (watches)
        conversation.unwatch();
      if (!--this.#lists && this.#searchesAtNode)
        this.#wantsAll = false;
    };
  }

  /** Makes sure that `members` or `found` has some of those whose names begin so. */
  async searchMembers(prefix: string, limit = mentionedAtOnce): Promise<void> {
    if (!this.#searchesAtNode)
      return this.loadAllMembers();
    if (!prefix || this.conversation.peer || (this.details ? !this.#lacksMembers : !this.may("see_members")))
      return;
    const isSearching = !!this.#nextSearch;
    this.#nextSearch = [prefix, limit];
    if (isSearching)
      return;
    try {
      for (let search; search !== this.#nextSearch;) {
        const found = await this.conversation.findMembers(...search = this.#nextSearch);
        this.found = [...found, ...this.found.filter(x => !found.some(y => y.name === x.name))].slice(0, pageOfMembers);
        this.changed();
      }
    } finally {
      this.#nextSearch = undefined;
    }
  }

  /**
   * Each event in the timeline or in the log reloads the members and rules, unless a watch reports the change. No push
   * reports the end of a mute or of the peer's block, so a user who cannot write keeps asking. A recall unpins a
   * message without an event.
   */
  protected override start(): Stop[] {
    const { chat, conversation } = this;
    const view = this.view ?? conversation.view({ last: 1, with: ["people"] });
    this.#isFollowed = true;
    void this.#showCached();
    this.#loadSoon();
    return [
      view.subscribe(() => this.#lookAt(view)),
      conversation.on("change", () => this.#lookAt(view)),
      onNewHead(conversation, () => this.#onNewRecord()),
      onChange(chat, conversation, ({ seq, apply }) => {
        if (!this.pins.some(pin => pin.seq === seq))
          return;
        this.pins = this.pins.map(pin => pin.seq === seq ? apply(pin) : pin).filter(pin => pin.type !== "tombstone");
        this.changed();
        this.#loadPinsSoon();
      }),
      conversation.on("event", event => this.#onEvent(event)), // A view that is not at the end lacks new events.
      conversation.on("members", changes => changes ? this.#onChanges(changes) : this.#loadSoon()),
      conversation.on("watch", this.changed),
      conversation.on("can", this.changed),
      chat.on("can", this.changed),
      chat.on("state", this.#loadSoon),
      chat.on("state", this.changed),
      chat.on("push", ({ member, value }) => member === "people" && value.closed && this.#loadSoon()),
      chat.on("forgot", () => this.#forget()),
      chat.on("removed", removed => removed === conversation && this.#forget()),
      chat.on("logged", entry => entry.conversation === conversation.id && !this.#isPassing(entry) && this.#loadSoon()),
      chat.on("refused", entry => entry.refused?.code === "muted" && this.#loadSoon()),
      chat.on("contact", ({ name }) => name === conversation.peer && void conversation.loadMembers()),
      every(mutedPollMs, () => this.#wasMuted && this.#loadSoon()),
      every(barredPollMs, () => !this.me && !chat.isViewer && !this.may("write") && void conversation.loadMembers()),
      () => this.#isFollowed = false,
      () => this.view ?? conversation.leave(view),
    ];
  }

  readonly #loadSoon: () => void = throttle(100, () => {
    const { peer, info } = this.conversation;
    if (this.#isFollowed && this.chat.state.name === "online" && (!peer || info))
      (peer ? this.loadDisappearing() : this.load()).catch((error: Error) => {
        this.error = error;
        ifRetryable(error, this.#loadSoon);
        if (info?.last_seq) // A former member cannot list the members, but still sees the pins.
          this.#loadPinsSoon();
        this.changed();
      });
  });

  readonly #loadPinsSoon = throttle(100, () => inBackground(this.loadPins()));

  /** It waits, because a row of the list changes before its record comes. */
  readonly #checkPinsSoon = throttle(100, () =>
    this.conversation.info?.head !== this.#lastPassing && inBackground(this.loadPins()));

  /** The letters of a mention in a sealed room are not for the node. */
  get #searchesAtNode(): boolean {
    return !!this.chat.state.channels && !this.conversation.sealed;
  }

  get #lacksMembers(): boolean {
    return this.members.length < (this.details?.total ?? 0);
  }

  #isPassing(x: Message): boolean {
    return !!this.conversation.watching && x.type === "event" && comingAndGoing.includes(x.event_kind)
      && !x.members.includes(this.chat.user);
  }

  #onChanges(changes: MemberChanges): void {
    this.#overtaking?.push(changes);
    if (this.#overtaking && !this.version)
      return;
    if (this.details?.offered_to || changes.members.some(x => x.name === this.chat.user))
      this.#loadSoon();
    this.#apply(changes);
    this.changed();
  }

  /** A change has neither cursors nor mutes. A new member is listed if the list reaches that far. */
  #apply({ members, left, total }: MemberChanges): void {
    const { details } = this;
    if (!details)
      return;
    const changed = new Map(members.map(x => [x.user_id, x]));
    const update = (all: Member[]) => all.filter(x => !left.includes(x.user_id)).map(x => {
      const now = changed.get(x.user_id);
      return now ? { ...x, role: now.role, app_role: now.app_role } : x;
    });
    const isWhole = !this.#lacksMembers && (!!this.#lists || this.#wantsAll || total <= this.#limit);
    const end = this.#lists && this.members.at(-1)?.user_id || "";
    const added = members.filter(x => (isWhole || x.user_id < end) && !this.members.some(y => y.user_id === x.user_id));
    this.members = [...update(this.members), ...added].sort((a, b) => a.user_id < b.user_id ? -1 : 1);
    this.found = update(this.found);
    this.asking = this.asking.filter(x => !changed.has(x.user_id));
    this.invited = this.invited.filter(x => !changed.has(x.user_id));
    this.details = { ...details, total };
    ++this.version;
    const strangers = added.filter(x => !this.chat.profiles.has(x.name));
    if (strangers.length > profilesOneByOne)
      this.#loadSoon();
    else
      strangers.forEach(x => inBackground(this.#loadRow(x.user_id, ["people"])));
  }

  async #showCached(): Promise<void> {
    const { chat, conversation } = this;
    const loads = this.#pinLoads;
    const [pins, [{ page, announcement = "" } = {}]] =
      await Promise.all([conversation.cachedPins(), chat.store.read("details", conversation.id), chat.cacheLoaded]);
    if (isLoggedOut(chat)) // The store is emptied a moment later.
      return;
    if (loads === this.#pinLoads)
      this.pins = pins;
    if (!this.version) {
      const members = page?.members ?? [];
      this.disappearing = page?.disappearing ?? 0;
      if (!conversation.peer)
        Object.assign(this, { details: page, announcement, members, me: members.find(x => x.name === chat.user) });
    }
    this.changed();
  }

  #forget(): void {
    this.#lastEvent = 0;
    ++this.#pinLoads;
    Object.assign(this, { pins: [], members: [], found: [], announcement: "", isDissolved: false }).changed();
  }

  #onNewRecord(): void {
    const { conversation } = this;
    if (this.#wasMuted || !this.version)
      this.#loadSoon();
    if (conversation.peer && !this.may("write"))
      void conversation.loadMembers();
    if (this.pins.length > 0 && conversation.last?.seq !== conversation.info?.head)
      this.#checkPinsSoon();
  }

  #onEvent(event: Happened): void {
    this.isDissolved ||= event.event_kind === "dissolved";
    if (event.seq <= this.#lastEvent)
      return;
    this.#lastEvent = event.seq;
    if (this.#isPassing(event))
      this.#lastPassing = event.seq;
    else
      this.#loadSoon();
  }

  #lookAt(view: View): void {
    const { info, threadsApart } = this.conversation;
    const messages = view.get();
    for (const item of messages)
      if (item.type === "event")
        this.#onEvent(item);
      else if (item.type === "tombstone" && !("revising" in item) && this.pins.some(pin => pin.seq === item.seq))
        this.#loadPinsSoon();
    if (this.pins[0] && this.pins[0].seq < (info?.kept_from ?? 0))
      this.#loadPinsSoon();
    if (threadsApart !== this.threadsApart)
      Object.assign(this, { threadsApart }).changed();
    if (!this.view && messages.length > ownViewMessages)
      view.narrow(messages[ownViewMessages / 2]!.seq);
  }

  /** Pages are ordered by user id, so the page after the preceding id begins with this user. */
  async #loadRow(user = this.chat.userId, extras?: ["people"]): Promise<Member | undefined> {
    const page = (BigInt(`0x${user}`) - 1n).toString(16).padStart(32, "0");
    return (await this.#page({ page, limit: 1, with: extras })).members.find(member => member.user_id === user);
  }

  #page(fields: { limit: number; page?: string; with?: ["people"] }): Promise<MembersPage> {
    return this.chat.request<MembersPage>("members", { room: this.conversation.id, ...fields });
  }
}
