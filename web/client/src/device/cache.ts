// Decides which of the node's answers and pushes are kept for a start without a connection, and when they go
// (docs/build/clients.md, "The cache").

import { maxCachedMessages, maxMembersWithReceipts } from "../limits.js";
import type { FallbackStore } from "../store/fallback.js";
import { MessageCache, onlyForThread, type CachedReply } from "../store/message_cache.js";
import { PeopleCache, type OnMissing } from "../store/people_cache.js";
import type { Details } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { getOrAdd, ignore, withKey } from "../util/basics.js";
import { rethrowRetryable, type ErrorCode } from "../wire/errors.js";
import { includesUpTo, removeBefore, removeReplaced, type Records } from "../wire/fold.js";
import { conversationId, normalize } from "../wire/ids.js";
import {
  beginsStay, changesPast, hidesMembers, leaversIn, namesDeleted, namesIn, outdatedBy, targetOf,
} from "../wire/messages.js";
import { allPins } from "../wire/pins.js";
import { firstOwnSeq } from "../wire/stays.js";
import type {
  Contact, ConversationInfo, Fields, Gone, Happened, HistoryPage, ListPage, MembersPage, Message, Profile, Receipt,
  Requests, RoomInfo, Said,
} from "../wire/types.js";
import type { ConversationList } from "./conversation_list.js";
import { PeopleCheck } from "./people_check.js";
import type { Receiver } from "./receiver.js";
import type { Session } from "./session.js";

/** Its answers come back to `take`, with sealed messages opened. */
type Request = (member: string, fields: Fields) => Promise<unknown>;

/** These stand in `outdated` of the identity in the place of a seq. */
const allMessages = 0;
const thePins = -1;

export class Cache {
  readonly messages: MessageCache;
  readonly people: PeopleCache;
  #check: PeopleCheck;
  #session: Session;
  #store: FallbackStore;
  #writer: Writer;
  #list: ConversationList;
  #receiver: Receiver;
  #request: Request;
  /** The rows of `details` that were read, each in a list that is empty if the store has none. */
  #details = new Map<string, Promise<Details[]>>();
  /** The seqs before which messages were removed. A stored row cannot tell that, because it is written first. */
  #keptFrom = new Map<string, number>();
  #refreshing = false;

  constructor(session: Session, store: FallbackStore, writer: Writer, bytes: number | undefined,
    list: ConversationList, receiver: Receiver, request: Request, onMissing: OnMissing) {
    this.#session = session;
    this.#store = store;
    this.#writer = writer;
    this.#list = list;
    this.#receiver = receiver;
    this.#request = request;
    this.messages = new MessageCache(store, writer, session, bytes);
    this.people = new PeopleCache(store, writer, onMissing);
    this.#check = new PeopleCheck(session, store, this.people);
  }

  /** Takes the next record of its conversation. */
  add(message: Message): void {
    const id = message.conversation;
    const outdated = outdatedBy(message);
    const leavers = leaversIn(message);
    this.#check.see(message);
    if (this.#list.rows.get(id)?.last_seq)
      return;
    this.messages.add(message);
    if (leavers[0] || hidesMembers(message))
      this.#removeMembers(id, hidesMembers(message) || namesDeleted(message) ? undefined : leavers);
    if (outdated)
      this.#readLater(id, [outdated]);
    if (message.type === "tombstone" && !message.expired) // It may stand for a reply that counts, or for an edit.
      this.#readLater(id, [allMessages]);
    if ((message as Happened).event_kind === "pinned" || changesPast(message, this.#session.identity.user!))
      this.#readLater(id, [thePins]);
  }

  /** The records up to `seq` will not come. The cache must have no gap. */
  skip(id: string, seq: number): void {
    this.#removeMembers(id);
    this.messages.change(id, (records, pins) => {
      this.#check.doubt([...records.values()].flatMap(namesIn));
      removeBefore(records, seq + 1);
      if (pins.size)
        this.#readLater(id, [thePins]);
    });
  }

  /** Takes the profiles of an answer or a push. The node would not report the erasure of those of a left room. */
  addPeople({ people = [], conversation, conversations }: Partial<HistoryPage & ListPage>): void {
    const listed = conversations?.flatMap(({ title, last_seq, last, preview = last }) =>
      [title, ...preview && !last_seq ? namesIn(preview) : []]);
    if (!this.#list.rows.get(conversation!)?.last_seq)
      people.forEach(profile => (listed?.includes(profile.name) ?? true) && this.people.add(profile));
  }

  /** The accounts with these ids were closed. */
  forgetUsers(ids: string[]): void {
    this.messages.after(() => this.people.names(ids), names => names.forEach(name => this.people.forget(name)));
  }

  /** Takes the answer to a request. `head` is that of its conversation when the request left. */
  take(member: string, fields: Fields, answer: unknown, head = 0): void {
    if (member === "history") {
      this.#takePage(fields as Requests["history"], answer as HistoryPage, head);
    } else if (member === "profile") {
      const { name, can } = answer as Profile;
      this.people.add(answer as Profile);
      if (name === this.#session.identity.user)
        this.#session.update({ rights: can });
    } else if (member === "contacts" && fields.which === "blocked") {
      this.takeBlocks((answer as { contacts: Contact[] }).contacts, !fields.page);
    } else if (member === "get_room") {
      const { can, announcement, threads_apart: threadsApart } = answer as RoomInfo;
      this.#change(fields.room as string, details => ({ ...details, can, announcement, threadsApart }));
    } else if (member === "members" && !fields.which && !fields.page && !fields.prefix && fields.limit !== 1) {
      const { members, permissions: can, announcement } = answer as MembersPage;
      const page = { ...answer as MembersPage, people: undefined, members: members.slice(0, maxMembersWithReceipts) };
      this.#change(fields.room as string, details => ({ ...details, can, announcement, page }));
    }
  }

  /** Takes the final refusal of a request. A confined user gets some profiles only with pages. */
  refused(member: string, { name, room, which }: Fields, code: ErrorCode): void {
    if (member === "profile" && code === "unknown_user")
      this.people.doubt(normalize(name as string));
    if (member === "members" && code === "forbidden" && !which)
      this.#change(room as string, details => details && { ...details, page: undefined });
  }

  /** The first page of the blocked users replaces the stored ones. */
  takeBlocks(contacts: Contact[], replaces?: boolean): void {
    const ids = new Set(replaces ? [] : this.#session.identity.blocked);
    contacts.forEach(({ user_id, blocked }) => ids[blocked ? "add" : "delete"](user_id));
    this.#session.update({ blocked: [...ids] });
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
    void this.#writer.write(["list", id, row]);
    if (before?.kind === "direct" && before.title !== row?.title) { // The account or the chat is gone.
      this.people[row ? "erase" : "doubt"](before.title);
      this.#removeMembers(id, [before.title]);
    }
    const from = !row || row.last_seq ? Infinity : Math.max(row.first_seq, row.kept_from ?? 0);
    const hasNewStay = before && row && !row.trimmed && row.first_seq > Math.max(before.first_seq, row.kept_from ?? 0);
    const hasLostMore = (row?.kept_from ?? 0) > (before?.kept_from ?? 0); // Also of an earlier stay, below `from`.
    if (from === Infinity || hasNewStay)
      this.messages.removeBefore(id, from);
    else if (before && (hasLostMore || from > (this.#keptFrom.get(id) ?? 1)))
      this.messages.change(id, (...tables) => {
        const first = this.#firstKept(tables[0], row);
        tables.forEach(all => removeBefore(all, first));
      });
    this.#keptFrom.set(id, from);
    if (from === Infinity) {
      this.#details.set(id, Promise.resolve([]));
      void this.#writer.write(["details", id]);
      if (before && !before.last_seq && this.#store.keeps("people"))
        this.#check.markUnused();
    } else if (before?.last_seq || hasNewStay) { // The user can read the earlier stays again.
      this.#readLater(id, [allMessages]);
    }
  }

  /** Notes which cached messages `refresh` must read again. They stay until then. */
  markOutdated(id: string, seqs = [allMessages]): void {
    this.messages.change(id, (records, pins) => (records.size || pins.size) && this.#readLater(id, seqs));
  }

  /** Reads the outdated messages, one conversation at a time. */
  refresh(): void {
    if (this.#store.keeps("people"))
      this.#check.run(this.messages.settled);
    const [[id, seqs] = []] = Object.entries(this.#session.identity.outdated ?? {});
    if (!id || this.#refreshing)
      return;
    this.#refreshing = true;
    this.#readAgain(id, seqs!).catch(rethrowRetryable).finally(() => this.#refreshing = false).then(() => {
      const { outdated } = this.#session.identity;
      if (outdated?.[id] === seqs)
        this.#session.update({ outdated: withKey(outdated, id) });
      this.refresh();
    }, ignore);
  }

  clear(): void {
    this.messages.clear();
    this.people.renewed.clear();
    this.#details.clear();
    this.#session.update({ listed: undefined, listedAfter: undefined, outdated: undefined, rights: undefined });
  }

  #readLater(id: string, seqs: number[]): void {
    const { outdated } = this.#session.identity;
    this.#session.update({ outdated: withKey(outdated, id, [...new Set([...outdated?.[id] ?? [], ...seqs])]) });
    this.refresh();
  }

  async #readAgain(conversation: string, seqs: number[]): Promise<void> {
    const isAll = seqs.includes(allMessages);
    await this.#writer.write();
    const outdatedIn = async (table: "messages" | "pins") =>
      (await this.#store.read(table, conversation)).filter(x => isAll || seqs.includes(x.seq)) as Said[];
    const messages = await outdatedIn("messages");
    const pins = await outdatedIn("pins");
    const history = (fields: object) =>
      this.#request("history", { conversation, folded: true, with: ["people"], ...fields }) as Promise<HistoryPage>;
    for (let to = 0, more = isAll; more;) {
      const page = await history({ back: true, to, limit: maxCachedMessages, shared: true });
      to = (page.messages[0]?.seq ?? 0) - 1;
      more = page.more && messages.some(x => x.seq <= to);
    }
    await Promise.all(messages.filter(x => x.apart ? x.thread : !isAll)
      .map(x => history({ from: x.seq, to: x.seq, thread: x.apart && x.thread })));
    // The tombstone of a reply names no thread, so no page replaces it. Its sender may have been erased.
    this.messages.change(conversation, records => messages.forEach(({ seq }) => {
      const now = records.get(seq) as Said | undefined;
      if (now?.apart && !now.thread)
        records.delete(seq);
    }));
    if (pins[0] || (seqs.includes(thePins) && (await this.#store.read("details", conversation))[0]))
      await allPins(history);
    await this.messages.settled;
    // The pages have renewed the profiles of all whom they name. The others may have been erased.
    [...messages, ...pins].flatMap(namesIn).forEach(name => this.people.doubt(name));
  }

  /**
   * A page renews the messages that are cached, and adds others only where that leaves no gap. It adds no shared
   * history, so the cache stays right when a room stops sharing that.
   */
  #takePage({ conversation, from = 0, to, back, thread, pinned, folded }: Requests["history"],
    { messages, more, head }: HistoryPage, asOf: number): void {
    const user = this.#session.identity.user!;
    const id = conversationId(user, conversation);
    const row = this.#list.rows.get(id);
    if (row?.last_seq || !(folded || pinned))
      return;
    messages.forEach(x => this.#check.see(x));
    const first = (back && more && messages[0]?.seq) || from;
    const end = back ? Math.max(messages.at(-1)?.seq ?? 0, Math.min(asOf, head)) : messages.at(-1)?.seq;
    const last = ((pinned ? back || !more : back && to) ? to || head : end) ?? to ?? 0;
    // The page may lack these, and the cache may have folded them into the messages that the page replaces.
    const overtaking = this.#list.recentAfter(id, asOf).filter(targetOf);
    this.messages.change(id, (records, pins) => {
      const all = pinned ? pins : records;
      const before = new Map(records);
      const after = before.get(to! + 1) as Said | undefined;
      const adds = pinned || (back && (!to || (thread ? after?.thread === thread
        : after && !after.apart && !beginsStay(after, user))));
      removeReplaced(all, first, last, pinned ? last : asOf,
        x => pinned || (thread ? x.apart && x.thread === thread : !x.apart));
      for (const x of messages) {
        const known = before.get(x.seq) as (Gone & Pick<CachedReply, "edited" | "inRoom">) | undefined;
        const joinsTimeline = pinned || (!thread && adds) || (known && !known.inRoom);
        const kept = joinsTimeline ? x : onlyForThread(x);
        includesUpTo.set(kept, asOf);
        if (known && namesDeleted(x))
          namesIn(known).forEach(name => namesIn(x).includes(name) || this.people.erase(name));
        if (known && x.type !== "tombstone" && (known.why ? !known.expired : known.edited! > ((x as Said).edited ?? 0)))
          all.set(x.seq, known); // A recall or an edit has overtaken the page.
        else if (known || (adds && (pinned || !this.#receiver.isComing(x))))
          all.set(x.seq, kept);
      }
      overtaking.forEach(x => all.set(x.seq, x));
      removeBefore(records, this.#firstKept(records, row));
    });
  }

  /** An older node does not tell whether retention has deleted an earlier stay. */
  #firstKept(records: Records, row?: ConversationInfo): number {
    const { user, exact } = this.#session.identity;
    const firstSeq = row?.first_seq ?? 0;
    return Math.max(firstOwnSeq(records, user!, firstSeq), row?.kept_from ?? 0, exact ? 0 : firstSeq);
  }

  /** Without `names` it is unknown who has left, so the next view has to load all members. */
  #removeMembers(id: string, names?: string[]): void {
    this.#change(id, details => details?.page && {
      ...details,
      page: { ...details.page, members: details.page.members.filter(x => names && !names.includes(x.name)) },
    });
  }

  /** `change` returns undefined to leave the row as it is. */
  #change(id: string, change: (details?: Details) => Details | undefined): void {
    if (this.#store.keeps("details"))
      this.messages.after(
        () => getOrAdd(this.#details, id, () => this.#writer.write().then(() => this.#store.read("details", id))),
        held => {
          const details = !this.#list.rows.get(id)?.last_seq && change(held[0]);
          if (details)
            void this.#writer.write(["details", id, held[0] = details]);
        });
  }
}
