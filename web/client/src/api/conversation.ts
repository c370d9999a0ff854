// One direct chat or room, with the requests that need a connection.

import { toBase64 } from "../capnp/base64.js";
import { ignore } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import { normalize } from "../wire/ids.js";
import type { Answers, MemberList } from "../wire/json.js";
import { tallyEvent } from "../wire/messages.js";
import { allPins } from "../wire/pins.js";
import type {
  Ban, Content, Data, Extras, FoundPage, Happened, Invitation, Member, Message, MessageFilter, Notify, OneOf, Reactor,
  Readers, Reason, Requests, Role, RoomLink, Said, Scheduled, Tally, Thread, Unknown,
} from "../wire/types.js";
import { ConversationWriter, toContent } from "./conversation_writer.js";

export class Conversation extends ConversationWriter<Conversation> {
  // -- messages ----------------------------------------------------------------------------------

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

  /** Takes a user's messages off the screens of a live room: the one with this `time`, or all. */
  clearLive(user: string, time?: number): Promise<void> {
    return this.#manage("clear_live", [user], { time });
  }

  /** Deletes messages for this user only. */
  async hide(seqs: number[]): Promise<void> {
    await this.#request("hide", { seqs });
  }

  async typing(): Promise<void> {
    if (this.chat.state.name === "online" && !this.isOnlyWatched)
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

  /** The message as it was sent, then its edits. A version that the user may not see is a `hidden` tombstone. */
  async versions(seq: number): Promise<Message[]> {
    return (await this.#request("versions", { seq })).messages;
  }

  async readers(seq: number): Promise<Readers> {
    const { next, ...all } = await this.#request("readers", { seq });
    if (next)
      all.readers.push(...await this.chat.pages<string>("readers", "readers", { conversation: this.id, seq }, next));
    return all;
  }

  /** Lists the users who have reacted to a message, with their reactions. */
  reactions(seq: number): Promise<Reactor[]> {
    return this.chat.pages("reactions", "reactions", { conversation: this.id, seq });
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
    await this.chat.request("set_disappearing", { to: this.#address, seconds });
  }

  /** The seconds after which the user's new messages disappear; 0 if they stay. */
  async disappearing(): Promise<number> {
    const page = await this.chat.request("members", { room: this.id, limit: 1 }).catch(rethrowRetryable);
    return page?.disappearing ?? 0;
  }

  // -- polls -------------------------------------------------------------------------------------

  async endPoll(seq: number): Promise<Tally> {
    const tally = await this.#request("end_poll", { seq });
    this.add(tallyEvent(this.id, this.chat.user, seq, tally));
    return tally;
  }

  /** Lists the users who have voted, with the options that they have `chosen`. */
  votes(seq: number): Promise<Reactor[]> {
    return this.chat.pages("reactions", "reactions", { conversation: this.id, seq, votes: true });
  }

  // -- scheduled messages ------------------------------------------------------------------------

  /** Lets the node send a message later. A number is in microseconds since 1970. It does not use the outbox. */
  schedule(what: string | Content, at: Date | number): Promise<Scheduled> {
    return this.chat.request("schedule",
      { ...toContent(what), to: this.#address, at: typeof at === "number" ? at : at.getTime() * 1000 });
  }

  /** Cancels a scheduled message, or dismisses one that was refused. */
  unschedule(scheduled: string): Promise<Scheduled> {
    return this.#request("unschedule", { scheduled });
  }

  /** The user's scheduled messages here that wait or were refused. */
  scheduled(): Promise<Scheduled[]> {
    return this.chat.pages("list_scheduled", "scheduled", { conversation: this.id });
  }

  // -- threads -----------------------------------------------------------------------------------

  /** Those that the user follows, newest root first. */
  threads(): Promise<Thread[]> {
    return this.chat.pages("threads", "threads", { conversation: this.id });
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
    const chat = this.chat;
    const isOnline = chat.state.name === "online"
      || await ((await chat.store.read("details", this.id))[0] ? chat.settledSoon() : chat.settled());
    return isOnline ? allPins(fields => this.#request("history", fields)) : this.cachedPins();
  }

  members(which: MemberList = "members", extras?: Extras): Promise<Member[]> {
    return this.chat.pages("members", "members", { room: this.id, which, ...extras });
  }

  /** The members in whose names each word of `prefix` begins a word. The chat's `profiles` get theirs. */
  async findMembers(prefix: string, limit = 10): Promise<Member[]> {
    return (await this.chat.request("members", { room: this.id, prefix, limit })).members;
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
    return this.chat.request("room_log", { room: this.id, before }) as ReturnType<Conversation["log"]>;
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
    return this.chat.request("enter", { room: this.id, code, look: true }) as Promise<Invitation>;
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

  /** A direct chat that does not exist yet has to be named by its user. */
  get #address(): string {
    return this.peer ? `@${this.peer}` : this.id;
  }

  #links(fields: object): Promise<RoomLink[]> {
    return this.chat.pages("links", "links", { room: this.id, ...fields });
  }

  #request<M extends keyof Answers>(member: M, fields: Omit<Requests[M], "conversation">): Promise<Answers[M]> {
    return this.chat.request(member, { conversation: this.id, ...fields } as Requests[M]);
  }

  async #manage<M extends keyof Answers>(member: M, members?: string[],
    fields?: Omit<Requests[M], "room" | "members">): Promise<void> {
    await this.chat.request(member, { room: this.id, members: members?.map(normalize), ...fields } as Requests[M]);
  }
}
