import {
  isDirectPermission, isMuted, usualRank, type Chat, type Conversation, type Member, type MembersPage, type Message,
  type ParleyError, type Permission, type Role, type RoomInfo,
} from "../client.js";
import { redraw } from "./redraw.js";

type Rules = Required<Pick<MembersPage,
  "quiet" | "access" | "keep" | "inviters" | "slow" | "newcomers" | "history" | "members_mention_all">>;

const ranks: Role[] = ["member", "admin", "owner"];

export function rankOf(member: Member | undefined): number {
  return member ? ranks.indexOf(member.role) : 0;
}

function unlessForbidden(error: ParleyError): undefined {
  if (error.code !== "forbidden")
    throw error;
}

/** The members and rules of the room that is open. Stays empty for a direct chat. */
export class Room {
  /** A user who may not list the members has none. */
  details: MembersPage | undefined;
  announcement = "";
  me: Member | undefined;
  members: Member[] = [];
  asking: Member[] = [];
  banned: Member[] = [];
  invited: Member[] = [];
  /** Oldest first. */
  pins: Message[] = [];
  /** The seconds after which the user's new messages disappear, also in a direct chat; 0 if they stay. */
  disappearing = 0;
  /** Rises with each load. */
  version = 0;
  #wantsAll = false;
  #loads = 0;
  #pinLoads = 0;

  constructor(readonly chat: Chat, readonly conversation: Conversation) {}

  get isAdmin(): boolean {
    return rankOf(this.me) > 0 && !this.conversation.info?.last_seq;
  }

  get isOwner(): boolean {
    return this.me?.role === "owner";
  }

  /** Whether the user may do that here now. Until a node has said so, and with older nodes, the role decides. */
  may(permission: Permission): boolean {
    const { details, conversation: { can, peer, info } } = this;
    if (peer && !can?.[0]) // The user's next message begins the chat, or opens it again.
      return isDirectPermission(permission) && (!!info || (this.chat.can?.includes("begin_chats") ?? true));
    if (can)
      return can.includes(permission);
    if (permission === "invite")
      return !!details && rankOf(this.me) >= ranks.indexOf(details.inviters) && !isMuted(this.me) && !this.isQuiet;
    return (permission === "mention_all" && !!details?.members_mention_all)
      || (info?.last_seq ? permission === "recall_own" : rankOf(this.me) >= usualRank(permission));
  }

  get mayInvite(): boolean {
    return this.may("invite");
  }

  get mayMentionAll(): boolean {
    return this.may("mention_all");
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

  async load(): Promise<void> {
    const load = ++this.#loads;
    const details = await this.#page({ limit: 256, with: ["people"] }).catch(unlessForbidden);
    const { announcement = "" } =
      details ?? await this.chat.request<RoomInfo>("get_room", { room: this.conversation.id });
    const members = details?.next && this.#wantsAll ? await this.conversation.members() : details?.members ?? [];
    const me = details && (members.find(member => member.name === this.chat.user) ?? await this.#loadOwnRow());
    const seesLog = details?.permissions?.includes("see_log") ?? rankOf(me) > 0;
    if (details?.permissions?.join() !== this.conversation.can?.join()) // No push tells of the end of a mute.
      await this.conversation.loadMembers();
    const asking = seesLog ? await this.conversation.members("asking") : [];
    const banned = seesLog ? await this.conversation.members("banned") : [];
    const invited = await this.conversation.members("invited").catch(() => []); // A dissolved room refuses this.
    if (load !== this.#loads)
      return;
    Object.assign(this, { details, announcement, members, me, asking, banned, invited, version: load });
    this.disappearing = details?.disappearing ?? 0;
    redraw();
    await this.loadPins();
  }

  async loadPins(): Promise<void> {
    const load = ++this.#pinLoads;
    const pins = this.conversation.info?.kind === "live" ? [] : await this.conversation.pins();
    if (load === this.#pinLoads)
      this.pins = pins;
    redraw();
  }

  /** The node does not tell a member of a mute, so the composer asks when the user begins to write. */
  async checkMute(): Promise<void> {
    if (this.me && isMuted(await this.#loadOwnRow()))
      await this.load();
  }

  async loadDisappearing(): Promise<void> {
    this.disappearing = await this.conversation.disappearing();
    redraw();
  }

  /** Shows the new rule at once, and the old one again if the node refuses. */
  async change(rule: { [Name in keyof Rules]: Pick<Rules, Name> }[keyof Rules]): Promise<void> {
    const before = this.details!;
    this.details = { ...before, ...rule };
    try {
      await this.conversation.changeRoom(rule);
    } catch (error) {
      this.details = before;
      throw error;
    }
  }

  /** A large room loads its first page only, until somebody searches the members. */
  async loadAllMembers(): Promise<void> {
    if (this.#wantsAll || !this.details?.next)
      return;
    this.#wantsAll = true;
    await this.load();
  }

  /** Pages are ordered by user id, so the page after the preceding id begins with this user. */
  async #loadOwnRow(): Promise<Member | undefined> {
    const page = (BigInt(`0x${this.chat.userId}`) - 1n).toString(16).padStart(32, "0");
    return (await this.#page({ page, limit: 1 })).members.find(member => member.name === this.chat.user);
  }

  #page(fields: { limit: number; page?: string; with?: ["people"] }): Promise<MembersPage> {
    return this.chat.request<MembersPage>("members", { room: this.conversation.id, ...fields });
  }
}
