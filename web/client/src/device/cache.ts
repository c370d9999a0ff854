// Decides which of the node's answers and pushes are kept for a start without a connection, and when they go
// (docs/build/clients.md, "The cache").

import { maxCachedMessages, maxMembersWithReceipts } from "../limits.js";
import type { FallbackStore } from "../store/fallback.js";
import { MessageCache } from "../store/message_cache.js";
import { PeopleCache } from "../store/people_cache.js";
import type { Details } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { getOrAdd, ignore } from "../util/basics.js";
import { rethrowRetryable, type ErrorCode } from "../wire/errors.js";
import { conversationId, normalize } from "../wire/ids.js";
import { beginsStay, namesIn } from "../wire/messages.js";
import { allPins } from "../wire/pins.js";
import { hasContent } from "../wire/protection.js";
import type {
  ConversationInfo, Fields, HistoryPage, MembersPage, Message, Profile, Receipt, Requests, RoomInfo,
} from "../wire/types.js";
import type { ConversationList } from "./conversation_list.js";
import type { Session } from "./session.js";

/** Its answers come back to `take`, with sealed messages opened. */
type Request = (member: string, fields: Fields) => Promise<unknown>;

export class Cache {
  declare readonly messages: MessageCache;
  declare readonly people: PeopleCache;
  #user: string;
  #session: Session;
  #store: FallbackStore;
  #writer: Writer;
  #list: ConversationList;
  #request: Request;
  /** The rows of `details` that were read, each in a list that is empty if the store has none. */
  #details = new Map<string, Promise<Details[]>>();
  /** By emptied conversation: the users whose profiles were dropped with its messages. */
  #dropped = new Map<string, string[]>();
  #refilling = false;

  constructor(user: string, session: Session, store: FallbackStore, writer: Writer, bytes: number | undefined,
    list: ConversationList, request: Request) {
    this.#user = user;
    this.#session = session;
    this.#store = store;
    this.#writer = writer;
    this.#list = list;
    this.#request = request;
    this.messages = new MessageCache(store, writer, session, bytes);
    this.people = new PeopleCache(store, writer);
  }

  /** Takes the next record of its conversation. */
  add(message: Message, previous = 0): void {
    const id = message.conversation;
    if (this.#list.get(id)?.last_seq)
      return;
    this.messages.add(message, message.seq > previous + 1);
    if (message.type === "event" && message.event_kind === "pinned")
      this.#change(id, details => details && void this.#readPins(id).catch(ignore));
  }

  /** Takes the answer to a request. */
  take(member: string, fields: Fields, answer: unknown): void {
    if (member === "history") {
      this.#takePage(fields as Requests["history"], answer as HistoryPage);
    } else if (member === "profile") {
      const { name, can } = answer as Profile;
      this.people.add(answer as Profile);
      if (name === this.#user)
        this.#session.update({ rights: can });
    } else if (member === "get_room") {
      const { can, announcement, threads_apart: threadsApart } = answer as RoomInfo;
      this.#change(fields.room as string, details => ({ ...details, can, announcement, threadsApart }));
    } else if (member === "members" && !fields.which && !fields.page && fields.limit !== 1) {
      const { members, permissions: can, announcement } = answer as MembersPage;
      const page = { ...answer as MembersPage, people: undefined, members: members.slice(0, maxMembersWithReceipts) };
      this.#change(fields.room as string, details => ({ ...details, can, announcement, page }));
    }
  }

  /** Takes the final refusal of a request. A confined user gets some profiles only with pages. */
  refused(member: string, { name, room, which }: Fields, code: ErrorCode): void {
    if (member === "profile" && code === "unknown_user")
      this.people.doubtful([normalize(name as string)]).forEach(x => this.people.forget(x));
    if (member === "members" && code === "forbidden" && !which)
      this.#change(room as string, details => details && { ...details, page: undefined });
  }

  receipt({ conversation, user_id, delivered, read }: Receipt): void {
    this.#change(conversation, details => details?.page && { ...details, page: {
      ...details.page, members: details.page.members.map(x => x.user_id !== user_id ? x
        : { ...x, delivered: Math.max(x.delivered, delivered), read: Math.max(x.read, read) }),
    } });
  }

  permit(conversation: string, can: string[] = []): void {
    this.#change(conversation, details => details && { ...details, can });
  }

  /** Takes a change of a row of the list. Without `row` it was removed. */
  setRow(id: string, row: ConversationInfo | undefined, before: ConversationInfo | undefined): void {
    void this.#writer.write(["list", id, row?.last_seq ? { ...row, last: undefined } : row]);
    if (before?.kind === "direct" && before.title !== row?.title) // The account is gone.
      this.people.doubtful([before.title]).forEach(name => this.people.forget(name));
    if (!row || (row.last_seq && !before?.last_seq)) {
      this.messages.removeBefore(id, Infinity);
      this.#details.set(id, Promise.resolve([]));
      void this.#writer.write(["details", id]);
    } else if (before && row.first_seq > before.first_seq) {
      this.messages.removeBefore(id, row.first_seq);
    }
  }

  /** Drops a conversation's messages and pins until `refill`. Profiles go too: an author may have been erased. */
  empty(id: string): void {
    this.messages.inTurn(id, (messages, pins) => {
      const all = [...messages, ...pins];
      const names = this.people.doubtful(all.flatMap(namesIn));
      this.messages.remove("messages", messages);
      this.messages.remove("pins", pins);
      names.forEach(name => this.people.forget(name));
      if (all[0]) {
        this.#dropped.set(id, names);
        this.#session.update({ emptied: [...this.#session.identity.emptied ?? [], id] });
      }
    });
  }

  /** Reads the conversations that were emptied, one at a time. */
  refill(): void {
    const id = this.#session.identity.emptied?.[0];
    if (!id || this.#refilling)
      return;
    this.#refilling = true;
    this.#readAgain(id).catch(rethrowRetryable).finally(() => this.#refilling = false).then(() => {
      this.#session.update({ emptied: this.#session.identity.emptied?.filter(x => x !== id) });
      this.#dropped.delete(id);
      this.refill();
    }, ignore);
  }

  clear(): void {
    this.messages.clear();
    this.people.renewed.clear();
    this.#details.clear();
    this.#dropped.clear();
    this.#session.update({ listed: undefined, emptied: undefined, rights: undefined });
  }

  async #readAgain(conversation: string): Promise<void> {
    const row = this.#list.get(conversation);
    if (row && !row.last_seq)
      await Promise.all([
        this.#request("history", { conversation, back: true, limit: maxCachedMessages, with: ["people"] }),
        row.kind !== "direct" && this.#store.keeps("pins") && this.#readPins(conversation),
      ]);
    const names = this.people.doubtful(this.#dropped.get(conversation) ?? []).slice(0, maxCachedMessages);
    if (names[0] && this.#store.keeps("people"))
      await this.#request("people", { names });
  }

  #readPins(conversation: string): Promise<unknown> {
    return allPins(fields => this.#request("history", { conversation, ...fields }) as Promise<HistoryPage>);
  }

  /** Leaves out what precedes the user's stay, so the cache stays right when a room stops sharing that. */
  #takePage({ conversation, from = 0, to, back, since, until, thread, pinned }: Requests["history"],
    { messages, more, head }: HistoryPage): void {
    const id = conversationId(this.#user, conversation);
    const row = this.#list.get(id);
    if (row?.last_seq || since || until || thread || !(back || pinned))
      return;
    const table = pinned ? "pins" : "messages";
    const least = Math.max(row?.first_seq ?? 0, pinned ? 0 : head - maxCachedMessages + 1,
      messages.filter(x => beginsStay(x, this.#user)).at(-1)?.seq ?? 0);
    const first = (back && more && messages[0]?.seq) || from;
    const last = pinned && (back || !more) ? to || head : messages.at(-1)?.seq ?? 0; // `head` may be ahead of the page.
    const kept = messages.filter(x => x.seq >= least && !(pinned && x.type === "tombstone"));
    this.#list.renewLast(id, messages);
    this.messages.inTurn(id, (cached, pins) => {
      if (to && !pinned && !cached.some(x => x.seq === to + 1 && !beginsStay(x, this.#user))) // It would leave a gap.
        return;
      const gone = cached.flatMap(x => x.type === "tombstone" ? x.seq : []); // A recall may have overtaken the page.
      const isErased = (x: Message) => hasContent(x) && gone.includes(x.type === "revision" ? x.target : x.seq);
      this.messages.remove(table, (pinned ? pins : cached)
        .filter(x => x.seq < least || (x.seq >= first && x.seq <= last && x.type !== "tombstone")));
      kept.forEach(x => isErased(x) || this.messages.put(table, x));
    });
  }

  /** `change` returns undefined to leave the row as it is. */
  #change(id: string, change: (details?: Details) => Details | undefined): void {
    if (this.#store.keeps("details"))
      this.messages.after(
        () => getOrAdd(this.#details, id, () => this.#writer.write().then(() => this.#store.read("details", id))),
        held => {
          const details = !this.#list.get(id)?.last_seq && change(held[0]);
          if (details)
            void this.#writer.write(["details", id, held[0] = details]);
        });
  }
}
