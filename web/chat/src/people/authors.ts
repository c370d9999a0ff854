// A large room loads only its first members. This looks up the roles of the other authors whom a screen shows.

import { userId, type Member, type MembersPage, type Room } from "../client.js";

/** A busy stream has new authors all the time, so each viewer pauses between two requests. */
const pauseMs = 100;
const maxChecked = 2000;

class Authors {
  /** Those who are more than plain members. */
  readonly withRole = new Map<string, Member>();
  readonly #shown = new Map<() => void, string>();
  readonly #checked = new Set<string>();
  /** The last is looked up first. */
  #queue: string[] = [];
  #isBusy = false;
  #stops: (() => void)[] = [];

  constructor(private readonly room: Room) {}

  follow(user: string, listener: () => void): () => void {
    if (!this.#shown.size)
      this.#start();
    this.#shown.set(listener, user);
    this.#want([user]);
    return () => {
      this.#shown.delete(listener);
      if (!this.#shown.size)
        this.#stops.forEach(stop => stop());
    };
  }

  #start(): void {
    const { room, room: { chat, conversation } } = this;
    this.#checked.clear();
    this.#stops = [
      room.subscribe(() => void this.#work()),
      chat.on("state", () => this.#renew([...this.#checked, ...this.#shown.values()])),
      conversation.on("event", ({ event_kind, members }) => {
        if (event_kind !== "members_changed")
          return this.#renew(members);
        this.#checked.clear(); // It names nobody. A plain member is looked up again with their next message.
        this.#want([...this.withRole.keys()]);
      }),
    ];
  }

  #renew(users: string[]): void {
    users.forEach(user => this.#checked.delete(user));
    this.#want(users);
  }

  #want(users: string[]): void {
    const shown = new Set(this.#shown.values());
    this.#queue = [...new Set([...this.#queue, ...users])].filter(user => shown.has(user) && !this.#checked.has(user));
    void this.#work();
  }

  async #work(): Promise<void> {
    const { chat, details, members, version } = this.room;
    if (this.#isBusy || !version || !details || members.length >= details.total || chat.state.name !== "online")
      return;
    this.#queue = this.#queue.filter(user => !loadedRow(this.room, user));
    const user = this.#queue.pop();
    if (!user)
      return;
    this.#isBusy = true;
    if (this.#checked.size >= maxChecked)
      this.#checked.clear();
    this.#checked.add(user);
    await this.#lookUp(user).catch(() => this.#checked.delete(user));
    setTimeout(() => {
      this.#isBusy = false;
      void this.#work();
    }, pauseMs);
  }

  /** Pages are ordered by user id, so the page after the preceding id begins with this user. */
  async #lookUp(user: string): Promise<void> {
    const { chat, conversation } = this.room;
    const page = (BigInt(`0x${userId(user)}`) - 1n).toString(16).padStart(32, "0");
    const [row] = (await chat.request<MembersPage>("members", { room: conversation.id, page, limit: 1 })).members;
    if (row?.name === user && (row.app_role ?? row.role !== "member"))
      this.withRole.set(user, row);
    else if (!this.withRole.delete(user))
      return;
    this.#shown.forEach((each, listener) => each === user && listener());
  }
}

const byRoom = new WeakMap<Room, Authors>();

const loadedRow = ({ me, members }: Room, user: string) => [me, ...members].find(each => each?.name === user);

/** Keeps an author's role current for `memberOf`, until the result is called. */
export function followAuthor(room: Room, user: string, onChange: () => void): () => void {
  const authors = byRoom.get(room) ?? new Authors(room);
  byRoom.set(room, authors);
  return authors.follow(user, onChange);
}

/** It may be undefined for a plain member of a large room. */
export function memberOf(room: Room, user: string): Member | undefined {
  return loadedRow(room, user) ?? (room.members.length < (room.details?.total ?? 0)
    ? byRoom.get(room)?.withRole.get(user) : undefined);
}
