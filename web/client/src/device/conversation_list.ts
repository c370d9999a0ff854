// Keeps the rows of the list current (docs/build/protocol.md, "Row updates"). The node states each row, and only new
// messages are added here. A row that is in doubt is read again with the changes of the list.

import { recentRecords } from "../limits.js";
import { atTime, expiryOf, revised, tombstone } from "../wire/messages.js";
import type { ReadCounts } from "../wire/json.js";
import type { ConversationInfo, Gone, ListRow, Message } from "../wire/types.js";
import type { Session } from "./session.js";

type Mentioning = Extract<Message, { type: "message" }>;

/** `row` is undefined if it was removed. */
type OnChange = (id: string, row: ConversationInfo | undefined, before: ConversationInfo | undefined) => void;

export const isInTimeline = (x?: Message) => x?.type === "message" && !x.apart;

export class ConversationList {
  /** The conversations whose rows must be read again. An empty id stands for any. */
  readonly doubtful = new Set<string>();
  /** Each change replaces a row. */
  readonly rows: Map<string, ConversationInfo>;
  #session: Session;
  #onChange: OnChange;
  /** The last records of all conversations. They may have overtaken a row or a page of history. */
  #recent: Message[] = [];

  constructor(session: Session, rows: ConversationInfo[], onChange: OnChange) {
    this.#session = session;
    this.#onChange = onChange;
    this.rows = new Map(rows.map(row => [row.conversation, row]));
  }

  /** Takes a row of a page or of a row update. Few rows come with data, so none keeps it. */
  update({ ...row }: ListRow): void {
    const id = row.conversation;
    const mark = this.#session.identity.marks?.[id];
    delete row.data;
    delete row.member_data;
    delete row.preview;
    delete row.revised;
    delete row.revised_seqs;
    this.doubtful.delete(id);
    this.recentAfter(id, row.head).forEach(x => row = this.#withRecord(row, x));
    if (row.head < (this.rows.get(id)?.head ?? 0) && !row.last_seq)
      return void this.doubtful.add(id);
    this.#set(row);
    if (mark)
      this.markRead(id, mark, []);
  }

  /** Takes an announcement, whose counts may be wrong, or the answer to a change. Neither has a preview. */
  announce(row: ListRow, isPush: boolean): void {
    const id = row.conversation;
    const known = this.rows.get(id);
    const { head, read, unread, mentions, active, sort_time, thread_mentions } =
      known && (isPush || row.head !== known.head) ? known : row;
    if (!known || !this.#session.identity.exact)
      this.doubtful.add(id);
    this.#set({
      ...row, head, read, unread, mentions, active, last: known?.last, kept_from: known?.kept_from,
      ...row.sort_time && { sort_time, thread_mentions },
    });
  }

  /** Takes the counts after the user has read. They hold only for their head. */
  count({ conversation: id, unread = 0, mentions = 0, unread_from, head, read }: ReadCounts): void {
    const row = this.rows.get(id);
    const isBehind = !row || row.head < head;
    const isDoubtful = isBehind || this.doubtful.has(id);
    if (isBehind)
      this.markRead(id, read, []);
    else
      this.update({ ...row, head, read, unread, mentions, unread_from });
    if (isDoubtful)
      this.doubtful.add(id);
  }

  /** Takes the next record of its conversation. */
  add(record: Message): void {
    const row = this.rows.get(record.conversation);
    if (this.#recent.push(record) > recentRecords)
      this.#recent.shift();
    if (row)
      this.#set(this.#withRecord(row, record));
    else
      this.doubtful.add(record.conversation);
  }

  /** The records behind a seq that have come lately, in order. */
  recentAfter(id: string, seq: number): Message[] {
    return this.#recent.filter(x => x.conversation === id && x.seq > seq);
  }

  /** The newest seq that the device knows. After a gap, the row's head lags until the node sends the row. */
  newestKnownSeq(id: string): number {
    const head = this.rows.get(id)?.head ?? 0;
    return this.recentAfter(id, head).at(-1)?.seq ?? head;
  }

  /** Shows a read mark that the node does not have yet. `cached` may lag behind the row, or be empty. */
  markRead(id: string, seq: number, cached: Message[]): void {
    const row = this.rows.get(id);
    if (!row)
      return;
    const read = Math.max(row.read, Math.min(seq, row.head));
    const unread = Math.min(row.unread, cached.some(x => x.seq <= read) && cached.some(x => x.seq === row.last?.seq)
      ? cached.filter(x => isInTimeline(x) && x.sender !== this.#session.identity.user && x.seq > read).length
      : row.head - read);
    this.#set({ ...row, unread_from: undefined, read, unread, mentions: Math.min(row.mentions, unread) });
  }

  erase(id: string, seqs: number[], why: Gone["why"]): void {
    const row = this.rows.get(id);
    if (row?.last && seqs.includes(row.last.seq))
      this.#set({ ...row, last: tombstone(row.last, why) });
  }

  /** Erases the last messages whose time has come. */
  expire(now: number): void {
    this.rows.forEach(row => expiryOf(row.last) <= now && this.#set({ ...row, last: atTime(row.last!, now) }));
  }

  remove(id: string): void {
    const before = this.rows.get(id);
    this.rows.delete(id);
    this.#onChange(id, undefined, before);
  }

  clear(): void {
    this.rows.clear();
    this.#recent = [];
  }

  #withRecord({ ...row }: ConversationInfo, x: Message): ConversationInfo {
    const { exact, user } = this.#session.identity;
    const isFromOther = isInTimeline(x) && x.sender !== user;
    if (x.type === "revision" && !x.reaction) // Erased text must not wait for the node's row.
      row.last &&= revised(row.last, x);
    if (isInTimeline(x) && x.seq > (row.last?.seq ?? 0) && (x.seq >= row.head || !exact))
      row.last = x;
    if (x.seq <= row.head)
      return row;
    const isNext = x.seq === row.head + 1;
    if (!isNext || !(exact || isFromOther))
      this.doubtful.add(x.conversation);
    row.active = Math.max(row.active, x.time);
    if (row.sort_time && isInTimeline(x))
      row.sort_time = Math.max(row.sort_time, x.time);
    row.hidden &&= !isInTimeline(x);
    if (!isNext) // The counts hold for the head, and only the node can count what lies in the gap.
      return row;
    row.head = x.seq;
    if (x.type !== "event" && !x.apart && x.sender === user && !row.unread) // Otherwise the node pushes the row.
      row.read = x.seq;
    if (isFromOther && x.seq > row.read) {
      ++row.unread;
      if ((x as Mentioning).mention_all || (x as Mentioning).mentions?.includes(user!)) {
        ++row.mentions;
        this.doubtful.add(x.conversation); // The user's privacy settings and blocks decide whether it counts.
      }
    }
    return row;
  }

  #set(row: ConversationInfo): void {
    const before = this.rows.get(row.conversation);
    if (row.last_seq) // The node would not report that it was erased.
      row.last = undefined;
    this.rows.set(row.conversation, row);
    this.#onChange(row.conversation, row, before);
  }
}
