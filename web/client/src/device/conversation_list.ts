// Keeps the rows of the list current. Nodes push no row for a new message, so unread messages are counted here.
// Where the count is in doubt, the row is requested.

import { ignore } from "../util/basics.js";
import { atTime, expiryOf, hidesMembers, isSilent, revised, tombstone } from "../wire/messages.js";
import type { ConversationInfo, Gone, ListRow, Message, Said } from "../wire/types.js";
import type { Session } from "./session.js";

/** Microseconds after `expires` by which a node has erased a message: twice what it promises. */
const erasedWithin = 2_000_000;

/** How many messages wait for the first row of their conversation. If more come, a later row has their count. */
const maxEarly = 256;

/** `row` is undefined if it was removed. */
type OnChange = (id: string, row: ConversationInfo | undefined, before: ConversationInfo | undefined) => void;

const versionOf = (x: Message) => x.type === "tombstone" ? Infinity : (x as Said).edited ?? 0;

export class ConversationList {
  #session: Session;
  #user: string;
  #onChange: OnChange;
  #rows: Map<string, ConversationInfo>;
  /** The last messages of conversations that have no row yet. */
  #early = new Map<string, Message[]>();
  #stale = new Set<string>();
  /** When to ask again for the counts of conversations whose unread messages disappear, by the node's clock. */
  #recount = new Map<string, number>();

  constructor(session: Session, user: string, rows: ConversationInfo[], onChange: OnChange) {
    this.#session = session;
    this.#user = user;
    this.#onChange = onChange;
    this.#rows = new Map(rows.map(row => [row.conversation, row]));
  }

  get isEmpty(): boolean {
    return !this.#rows.size;
  }

  get(id: string): ConversationInfo | undefined {
    return this.#rows.get(id);
  }

  /** Takes a row from the node. Messages may have overtaken it. Few rows come with data, so none keeps it. */
  update({ ...row }: ListRow, isPush?: boolean): void {
    delete row.data;
    delete row.member_data;
    delete row.revised;
    const id = row.conversation;
    const known = this.#rows.get(id) ?? row;
    const early = this.#early.get(id);
    const { head, read, unread, mentions, active, last = early?.at(-1) } = known;
    this.#early.delete(id);
    this.#stale.delete(id);
    if (isPush && row.unread) // An announcement may count too few mentions.
      this.#stale.add(id);
    if (row.head < Math.max(head, last?.seq ?? 0)) {
      this.#stale.add(id);
      this.#set({ ...row, head, read, unread, mentions, active, last });
    } else {
      if (row.read < read) {
        this.#stale.add(id);
        Object.assign(row, { head, read, unread, mentions });
      }
      // An edit that has disappeared is a tombstone too. It was not the last message when it came.
      const wasEdit = (row.last as Gone | undefined)?.expired && row.last!.seq <= head && row.last!.seq !== last?.seq;
      const keepsLast = row.last?.type === "revision" || isSilent(row.last) || wasEdit;
      const kept = last && row.last?.type === "revision" ? revised(last, row.last) : last;
      this.#set({ ...row, last: keepsLast ? kept ?? row.last : row.last ?? last });
    }
    early?.forEach(x => x.seq > head && this.add(x));
  }

  /** Shows a read mark that the node does not have yet. The cache must have all records on one side of it. */
  markRead(id: string, seq: number, cached: Message[]): void {
    const row = this.#rows.get(id);
    if (!row)
      return;
    const read = Math.max(row.read, Math.min(seq, row.head));
    const count = (after: number, upTo: number) => {
      const records = cached.filter(x => after < x.seq && x.seq <= upTo);
      return records.length < upTo - after ? undefined : records.filter(x => x.type === "message" && !x.apart).length;
    };
    const unread = count(read, row.head) ?? row.unread - (count(row.read, read) ?? Infinity);
    if (unread >= 0)
      this.#set({ ...row, read, unread, mentions: Math.min(row.mentions, unread), unread_from: undefined });
  }

  /** Takes back as much of a read mark as the node has refused, unless an own message has passed it. */
  limitRead(id: string, mark: number, read: number): void {
    const row = this.#rows.get(id);
    if (row && row.read > read && row.read <= mark) {
      this.#stale.add(id);
      this.#set({ ...row, read });
    }
  }

  /** Takes a page of history. It shows if the row's last message was changed while the device was away. */
  renewLast(id: string, page: Message[]): void {
    const last = this.#rows.get(id)?.last;
    const now = page.find(x => x.seq === last?.seq);
    if (now && versionOf(now) > versionOf(last!))
      this.opened(now);
  }

  /** Takes the next message of its conversation. */
  add(message: Message): void {
    const { conversation: id, seq, apart } = message;
    if (message.aside)
      return this.#passOver(message);
    if (!this.#rows.has(id)) {
      if (!this.#stale.has(id))
        this.#request(id);
      this.#early.set(id, [...this.#early.get(id) ?? [], message].slice(-maxEarly));
      return void this.#stale.add(id);
    }
    const row = { ...this.#rows.get(id)! };
    const own = message.sender === this.#user;
    const written = (message.type === "message" || message.type === "revision") && !(own && message.keeps_unread);
    if (message.type === "revision")
      row.last &&= revised(row.last, message);
    else if (seq > (row.last?.seq ?? 0) && !(row.last && isSilent(message)))
      row.last = message;
    if (seq > row.head ? !written || seq > row.head + 1 : own && !apart && seq > row.read)
      this.#stale.add(id);
    if (row.unread && !apart && message.type === "revision" && !message.reaction && message.target > row.read)
      this.#stale.add(id); // It may change the mentions, or erase an unread message.
    if (seq > row.head) {
      row.head = seq;
      row.active = message.time;
      row.hidden &&= message.type !== "message";
      if (own && written && !apart) {
        row.read = seq;
        row.unread = row.mentions = 0;
      } else if (message.type === "message" && written && !apart && seq > row.read) {
        ++row.unread;
        if (message.mention_all || message.mentions?.includes(this.#user)) {
          ++row.mentions;
          this.#stale.add(id); // The user's privacy settings and blocks decide whether it counts.
        }
      }
    }
    this.#set(row);
  }

  /** Takes the last record of a row, which was sealed when the row came. */
  opened(message: Message): void {
    const row = this.#rows.get(message.conversation);
    const last = row?.last ?? message;
    if (message.type === "revision" && last.type !== "revision")
      this.#set({ ...row!, last: revised(last, message) });
    else if (row && (message.seq - last.seq || versionOf(message) - versionOf(last)) >= 0)
      this.#set({ ...row, last: message });
  }

  /** Whether the row has this very record already, with its content. */
  hasOpened({ conversation, seq, edited }: Said): boolean {
    const last = this.#rows.get(conversation)?.last as Said | undefined;
    return last?.protection === "sealed" && last.seq === seq && last.edited === edited;
  }

  erase(id: string, seqs: number[], why: Gone["why"]): void {
    const row = this.#rows.get(id);
    if (row?.last && seqs.includes(row.last.seq))
      this.#set({ ...row, last: tombstone(row.last, why) });
  }

  /** Erases the last messages whose time has come. */
  expire(now: number): void {
    for (const [id, time] of this.#recount)
      if (time <= now && this.#recount.delete(id))
        this.#stale.add(id);
    for (const row of this.#rows.values())
      if (expiryOf(row.last) <= now) {
        if (row.unread)
          this.#recount.set(row.conversation, now + erasedWithin);
        this.#set({ ...row, last: atTime(row.last!, now) });
      }
  }

  /** The rows as they are now. Each change replaces a row. */
  all(): ConversationInfo[] {
    return [...this.#rows.values()];
  }

  remove(id: string): void {
    const before = this.#rows.get(id);
    this.#rows.delete(id);
    this.#onChange(id, undefined, before);
  }

  reload(): void {
    if (this.#rows.size)
      this.#session.request("conversations", { limit: 256 }).catch(ignore);
  }

  tick(): void {
    this.#stale.forEach(id => this.#request(id));
  }

  clear(): void {
    this.#rows.clear();
    this.#early.clear();
    this.#stale.clear();
    this.#recount.clear();
  }

  /** A record aside moves only the head. Records that are missing before it may have changed the counts. */
  #passOver({ conversation: id, seq }: Message): void {
    const row = this.#rows.get(id);
    if (row && seq > row.head + 1)
      this.#stale.add(id);
    if (row && seq > row.head)
      this.#set({ ...row, head: seq });
  }

  /** Neither request changes anything, but any `read` would clear `unread_from`. The answer comes to `update`. */
  #request(conversation: string): void {
    const unread_from = this.#rows.get(conversation)?.unread_from;
    (unread_from ? this.#session.request("change_conversation", { conversation, unread_from })
      : this.#session.request("read", { conversation, seq: 0 }))
      .catch((error: { retryable: boolean }) => error.retryable || this.#stale.delete(conversation));
  }

  #set(row: ConversationInfo): void {
    if (hidesMembers(row.last) || row.last?.aside)
      row.last = undefined;
    const before = this.#rows.get(row.conversation);
    this.#rows.set(row.conversation, row);
    this.#onChange(row.conversation, row, before);
  }
}
