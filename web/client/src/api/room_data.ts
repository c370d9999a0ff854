// The data of a room and of the user's membership. The event `data_changed` has no contents, so it causes a read.

import { ignore } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import { changesPast, hidesMembers } from "../wire/messages.js";
import type { ListRow, Message } from "../wire/types.js";
import type { ChatServices } from "./contract.js";

type Both = Pick<ListRow, "data" | "member_data">;

export class RoomData {
  now: Both = {};
  #chat: ChatServices;
  #room: string;
  #onChange: () => void;
  /** The seq of the last event that may have changed it. */
  #changedAt = 0;
  /** `now` includes the events up to this seq. Undefined until the program asks for data. */
  #asOf: number | undefined;
  #refreshing = false;

  constructor(chat: ChatServices, room: string, onChange: () => void) {
    this.#chat = chat;
    this.#room = room;
    this.#onChange = onChange;
  }

  /** Takes a row of the list. An event may have overtaken it. */
  take({ data, member_data, head }: ListRow): void {
    this.#set({ data, member_data }, head);
  }

  /** A user who is no member has no data. */
  async load(): Promise<void> {
    const { userId } = this.#chat;
    const room = this.#room;
    const asOf = Math.max(this.#changedAt, this.#asOf ?? 0);
    // Members are ordered by id, so the user is the first behind this one.
    const page = (BigInt(`0x${userId}`) - 1n).toString(16).padStart(userId.length, "0");
    const [shown, members] = await Promise.all([
      this.#chat.request("get_room", { room }).catch(rethrowRetryable),
      this.#chat.request("members", { room, page, limit: 1, with: ["data"] }).catch(rethrowRetryable),
    ]);
    this.#set({ data: shown?.data, member_data: members?.members.find(x => x.user_id === userId)?.data }, asOf);
  }

  add(x: Message): void {
    const { user } = this.#chat;
    if (changesPast(x, user) || hidesMembers(x)
      || (x.type === "event" && x.event_kind === "data_changed" && !x.aside
        && (!x.members[0] || x.members.includes(user)))) {
      this.#changedAt = x.seq;
      this.refresh();
    }
  }

  /** The next `refresh` loads the data anew, if the program has asked for it. */
  forget(): void {
    this.now = {};
    this.#changedAt = 0;
    if (this.#asOf !== undefined)
      this.#asOf = -1;
  }

  /** Runs again at each login, so a failure needs no other remedy. */
  refresh(): void {
    if (this.#refreshing || this.#changedAt <= (this.#asOf ?? Infinity))
      return;
    this.#refreshing = true;
    this.load().finally(() => this.#refreshing = false).then(() => this.refresh(), ignore);
  }

  #set(both: Both, asOf: number): void {
    if (asOf < (this.#asOf ?? 0))
      return;
    this.now = both;
    this.#asOf = asOf;
    this.#onChange();
    this.refresh();
  }
}
