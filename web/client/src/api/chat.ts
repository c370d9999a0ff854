// The object that programs use, with the requests about one user's list, contacts and account.

import { listPatience } from "../limits.js";
import { within } from "../util/basics.js";
import type { ParleyError } from "../wire/errors.js";
import { normalize } from "../wire/ids.js";
import type { ContactChange, ContactList } from "../wire/json.js";
import { passes, sortTimeOf, type ListFilter } from "../wire/list_filter.js";
import type {
  Access, Contact, Device, Extras, FoundPage, HistoryAccess, Invitation, ListPage, MessageFilter, OneOf, Privacy,
  Profile, PushState, PushTarget, QuietHours, Reason, Report, Requests, RoomInfo, Scheduled, Thread,
} from "../wire/types.js";
import { ChatCore } from "./chat_core.js";
import type { Conversation } from "./conversation.js";

export type ListTotals = Required<Pick<ListPage, "total" | "unread" | "muted_unread" | "mentions">>
  & Pick<ListPage, "thread_mentions" | "partial">;

/** A page that has `next` may be short. */
export interface OpenRooms {
  rooms: RoomInfo[];
  next?: string;
}

export interface ListOptions extends ListFilter, Extras {
  limit?: number;
  which?: "shown" | "hidden" | "all";
  /** The `next` of the page before. */
  page?: string;
}

export class Chat extends ChatCore {
  // -- conversations -----------------------------------------------------------------------------

  /**
   * A page of the user's conversations. Without a connection, the first page comes from the store. With `partial`, a
   * part of the cluster is unavailable, and its rows may be out of date.
   */
  async list(options: ListOptions = {}): Promise<Conversation[] & Pick<ListPage, "next" | "partial">> {
    const { which = "shown" } = options;
    const online = await (this.wasOffline ? within(listPatience, this.settled()) : this.settled());
    const answer = (online || options.page || this.state.name === "refused")
      && await this.request<ListPage>("conversations",
        { ...options, by_sort_time: true, ...this.state.compact && { compact: true } })
        .catch((error: ParleyError) => {
          if (options.page || !error.retryable)
            throw error;
        });
    const { conversations, next, partial }: ListPage = answer || {
      conversations: (await this.loadList())
        .filter(x => which !== (x.hidden ? "shown" : "hidden") && passes(x, options))
        .sort((a, b) => +b.pinned - +a.pinned || sortTimeOf(b) - sortTimeOf(a)).slice(0, options.limit),
    };
    if (answer && options.with?.includes("data"))
      conversations.forEach(row => this.conversation(row.conversation).takeData(row));
    return Object.assign(conversations.map(x => this.conversation(x.conversation)), next && { next },
      partial && { partial });
  }

  /** For a badge: the number of shown conversations that pass a filter, and of their unread messages. */
  async totals(filter?: ListFilter): Promise<ListTotals> {
    const { total, unread, muted_unread, mentions, thread_mentions, partial } =
      await this.request<ListTotals>("conversations", { ...filter, limit: 1 });
    return {
      total, unread, muted_unread, mentions, ...thread_mentions && { thread_mentions }, ...partial && { partial },
    };
  }

  /** The number that notifications put on the app's icon. It is 0 while the user has no push token. */
  async badge(): Promise<number> {
    return (await this.request<ListPage>("conversations", { limit: 1 })).badge ?? 0;
  }

  /** Marks all conversations and threads as read. */
  async readAll(): Promise<void> {
    await this.request("read_all");
  }

  /**
   * Searches all conversations, the most recently active first. `next` is the `page` of the next call. The node sees
   * `text`, and finds no words in sealed conversations. With `files`, `text` may be empty.
   */
  search(text: string, options?: MessageFilter & { prefix?: boolean; page?: string }): Promise<FoundPage<string>> {
    return this.request("search_all", { text, ...options });
  }

  /** The threads with unread replies that the user follows, in all conversations. */
  unreadThreads(): Promise<Thread[]> {
    return this.pages("unread_threads", "threads", {});
  }

  /** The user's scheduled messages that wait or were refused, in all conversations. */
  scheduled(): Promise<Scheduled[]> {
    return this.pages("list_scheduled", "scheduled", {});
  }

  /** The rooms in the user's directory in whose titles each word of `prefix` begins a word. */
  async findRooms(prefix: string): Promise<RoomInfo[]> {
    return (await this.request<{ rooms: RoomInfo[] }>("find_rooms", { prefix })).rooms;
  }

  /**
   * The room with the app's key, such as `general`. It rejects with `unknown_conversation` unless the user is a member,
   * or the user's directory lists the room.
   */
  async roomByKey(key: string): Promise<Conversation> {
    return this.conversation((await this.request<{ room: string }>("resolve", { text: `key:${key}` })).room);
  }

  /** The open rooms of the user's directory, with `members` and `watchable`. */
  browseRooms(options: { page?: string; limit?: number } = {}): Promise<OpenRooms> {
    return this.request("browse_rooms", options);
  }

  /**
   * With `history: "shared"`, members who join later may read all that was written before. With `sealed`, the room is
   * encrypted end to end from its first message.
   */
  async createRoom(title: string, members: string[] = [],
    options?: { access?: Access; live?: boolean; history?: HistoryAccess; sealed?: boolean }): Promise<Conversation> {
    const fields = { title, members: members.map(normalize), ...options };
    return this.conversation((await this.request<{ room: string }>("create_room", fields)).room);
  }

  /** To rooms. `join` of the conversation accepts one, and `leaveRoom` declines it. */
  invitations(): Promise<Invitation[]> {
    return this.pages("invitations", "invitations", {});
  }

  // -- people ------------------------------------------------------------------------------------

  contacts(which: ContactList = "contacts"): Promise<Contact[]> {
    return this.pages("contacts", "contacts", { which });
  }

  /** `text` is the greeting of a request, or the remark. */
  async changeContact(name: string, change: ContactChange, text?: string): Promise<void> {
    await this.request("change_contact", { name, change, text });
  }

  /** Up to 256 profiles. Unknown names are left out. */
  async people(names: string[], extras?: Extras): Promise<Profile[]> {
    return (await this.request<{ people: Profile[] }>("people", { names: names.map(normalize), ...extras })).people;
  }

  /** The users in the user's directory in whose display names each word of `prefix` begins a word. */
  async findPeople(prefix: string): Promise<Profile[]> {
    return (await this.request<{ people: Profile[] }>("find_people", { prefix })).people;
  }

  /** What is left out stays as it is, and an empty text clears a field. */
  async setProfile(changes: { display_name?: string; avatar?: string }): Promise<void> {
    await this.request("set_profile", changes);
  }

  privacy(): Promise<Privacy> {
    return this.request("privacy");
  }

  /** Changes one setting, and returns all. */
  setPrivacy(what: OneOf<Requests["set_privacy"]>): Promise<Privacy> {
    return this.request("set_privacy", what);
  }

  /** Asks moderators to look at a user. Conversations report messages and rooms. */
  async report(user: string, reason: Reason, text?: string): Promise<void> {
    await this.request("report", { user, reason, text });
  }

  /** Those that the user made, oldest first. */
  reports(): Promise<Report[]> {
    return this.pages("reports", "reports", {});
  }

  devices(): Promise<Device[]> {
    return this.pages("devices", "devices", {});
  }

  // -- push notifications ------------------------------------------------------------------------

  /** The node's push apps, whether this device has a token for each, and the user's quiet hours. */
  pushState(): Promise<PushState> {
    return this.request("push");
  }

  /**
   * Gives the node this device's token or subscription: call it at each start. An omitted option stays as it is.
   * Without `target` it removes them.
   */
  setPush(target?: PushTarget): Promise<PushState> {
    // A browser's subscription cannot be posted to the leading tab.
    return this.request("set_push", JSON.parse(JSON.stringify(target ?? {})) as object);
  }

  /** In these hours the user's notifications make no sound. Without `hours` there are none. */
  setQuietHours(hours?: Required<QuietHours>): Promise<PushState> {
    return this.request("set_quiet_hours", hours);
  }
}
