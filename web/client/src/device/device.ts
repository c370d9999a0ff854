// One device of a user, put together from its parts. It runs in the leading tab only.
//
//   outbox -> Sender -> Session <-> node
//               |          |
//               +----> Receiver -> ConversationList, Cache, events
//
// SealedConversations seals for the Sender, and opens for the Receiver and for the answers to requests.

import { maxListPageRows, ticksPerOutboxScan, ticksPerUpkeep } from "../limits.js";
import type { FallbackStore } from "../store/fallback.js";
import { newIdentity, type Rows } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { ignore } from "../util/basics.js";
import type { ParleyError } from "../wire/errors.js";
import { conversationId } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { forNode } from "../wire/older_nodes.js";
import { isSealed, notEncrypted, plainAddressee } from "../wire/protection.js";
import type { Fields, Frame, Gone, HistoryPage, ListRow, Message, Profile, Said } from "../wire/types.js";
import { Cache } from "./cache.js";
import type { Emit, Options, Upload } from "./contract.js";
import { ConversationList } from "./conversation_list.js";
import { ReadMarks } from "./read_marks.js";
import { Receiver } from "./receiver.js";
import { revoke } from "./revoke.js";
import { SealedConversations } from "./sealed_conversations.js";
import { Sender } from "./sender.js";
import { Session } from "./session.js";
import type { State } from "./state.js";

/** What a device starts from. */
type Saved = [Rows["identity"][], Rows["cursors"][], Rows["list"][], Rows["size"][]];

/** The device answers these requests without a connection. */
export const localRequests = ["cancel_entry", "mark_read"];

export class Device {
  declare readonly session: Session;
  declare readonly sender: Sender;
  #user: string;
  #sealed: SealedConversations;
  /** Resolves when the rows that have come have their last messages. */
  #rowsOpened: Promise<unknown> = Promise.resolve();
  #receiver: Receiver;
  #list: ConversationList;
  #cache: Cache;
  #marks: ReadMarks;
  /** The changes of the list are still to be asked for on this connection. */
  #mustCatchUp = false;
  #store: FallbackStore;
  #writer: Writer;
  #emit: Emit;
  #ticker: ReturnType<typeof setInterval>;
  #ticks = 0;

  constructor(url: string, options: Options, store: FallbackStore, writer: Writer,
    [[identity], cursors, rows, [size]]: Saved, emit: Emit, upload: Upload) {
    this.#store = store;
    const user = this.#user = options.user;
    this.#writer = writer;
    this.#emit = emit;
    identity ??= newIdentity();
    const session = this.session = new Session(url, options, identity, writer, {
      state: state => this.#onState(state, options),
      frame: (frame, isPush) => this.#onFrame(frame, isPush),
      resume: () => this.#receiver.resume(),
      reset: () => this.#reset(),
      loggedOut: () => {
        this.#forget();
        emit("dropped", true);
      },
      skew: skew => {
        emit("skew", skew);
        this.#list.reload(); // A clock that was set may have erased last messages before their time.
      },
    });
    const sealed = this.#sealed = new SealedConversations(session, store, writer, options, {
      sealed: conversation => emit("sealed", conversation),
      changed: reopen => {
        if (reopen)
          this.#list.reload();
        emit("keys", reopen);
      },
    });
    this.sender = new Sender(session, store, writer, sealed, options, emit, upload, message => this.#onStored(message));
    this.#receiver =
      new Receiver(session, writer, sealed, cursors, (message, previous) => this.#deliver(message, previous));
    const list = this.#list = new ConversationList(session, user, rows, (id, row, before) => {
      this.#cache.setRow(id, row, before);
      if (row ?? before) // A row that was removed comes once more, as a hidden one, so that open lists drop it.
        emit("info", row ?? { ...before!, hidden: true, last: undefined });
    });
    this.#cache = new Cache(user, session, store, writer, size, list, (member, fields) => this.request(member, fields));
    this.#marks = new ReadMarks(session, list);
    this.#ticker = setInterval(() => this.#tick(), 1000);
    this.#tick();
    session.connect();
  }

  async request(member: string, fields: Fields): Promise<unknown> {
    if (member === "replay") { // From a tab that missed messages.
      const [messages, end] = await this.#receiver.read(...fields as unknown as Parameters<Receiver["read"]>);
      return [messages.map(message => [message, this.#isOwn(message)]), end];
    }
    const { conversation, seq } = fields as { conversation: string; seq: number };
    if (member === "cancel_entry")
      return this.sender.cancel(fields);
    if (member === "mark_read")
      return this.#marks.add(conversation, seq, () => this.#store.read("messages", conversation))
        .then(() => this.#writer.write());
    if (member === "await_mark")
      return this.#marks.send(conversation);
    const marking = member === "read" && this.#marks.send(conversation, seq);
    if (marking)
      return marking;
    if (member === "doubt") // From a tab whose upload was refused.
      return this.session.doubt(fields.token);
    if (member === "sealing")
      return this.#sealed.call(fields.method as string, fields.values as unknown[]);
    if (member === "is_sealed")
      return this.#sealed.check(conversation);
    if (member === "report")
      fields = { ...fields, ...await this.#sealed.evidence(fields) };
    if (member === "set_presence" && fields.state)
      this.session.away = fields.state === "away";
    const plainFor = plainAddressee(this.#user, member, fields);
    if (plainFor && !this.#sealed.isPlain(plainFor) && await this.#sealed.check(plainFor))
      throw notEncrypted(member);
    const { online } = this.session;
    const answer = await this.session.request(member as keyof Answers, forNode(this.session.features, member, fields))
      .catch((error: ParleyError) => {
        if (plainFor && error.code === "sealed_only")
          this.#sealed.add(plainFor);
        this.#cache.refused(member, fields, error.code);
        throw error;
      });
    if (member === "create_room" && fields.sealed)
      this.#sealed.add((answer as Answers["create_room"]).room);
    if ((member === "get_room" || (member === "profile" && (answer as Profile).name === this.#user))
      && this.session.features.includes("policy"))
      (answer as Profile).can ??= []; // The node leaves an empty list out.
    const page = answer as Partial<HistoryPage>;
    if (page.messages && conversation)
      page.messages = await this.#sealed.openAll(page.messages, conversationId(this.#user, conversation));
    if (member === "search_all") // A search for files also finds sealed messages.
      page.messages = await this.#sealed.openAll(page.messages!);
    if (member === "conversations")
      await this.#rowsOpened;
    if (online === this.session.online) // The cache may have been dropped while the messages were opened.
      this.#cache.take(member, fields, answer);
    if (member === "hide")
      this.#onFrame({ member: "hidden", value: fields } as Frame, true);
    return answer;
  }

  setAway(away: boolean): void {
    this.request("set_presence", { state: away ? "away" : "active" }).catch(ignore);
  }

  /** Resolves when the writer has the last changes of the cache. */
  close(): Promise<unknown> {
    clearInterval(this.#ticker);
    this.sender.close();
    this.#receiver.close();
    this.session.close();
    this.#expire();
    return this.#cache.messages.settled;
  }

  /** Other devices may have read, pinned, muted or hidden while this one was away, and messages may have gone. */
  async #catchUp(): Promise<void> {
    const [session, list, cache] = [this.session, this.#list, this.#cache];
    const keepsPeople = this.#store.keeps("people");
    if (!session.features.includes("changes") || (list.isEmpty && !keepsPeople))
      return this.#reloadList();
    const before = list.all();
    let listed = before[0] && session.identity.listed;
    for (let more = true; more;) {
      const { conversations, people, removed, cursor, too_old, more_changes } = await session.request("conversations",
        { limit: maxListPageRows, with_cursor: true, changed_since: listed, ...keepsPeople && { with: ["people"] } });
      if (too_old || !listed || !cursor)
        this.#missChanges();
      else if (session.identity.lent)
        this.#receiver.reachAll(conversations);
      if (too_old) {
        before.forEach(row => row === list.get(row.conversation) && list.remove(row.conversation));
        cache.clear();
        people?.forEach(profile => cache.people.add(profile));
        this.#emit("dropped", false);
      }
      removed?.forEach(id => list.remove(id));
      // A page marks rows as revised only if the device had a valid cursor before.
      for (const { conversation } of too_old || (cursor && !listed) ? before : conversations.filter(x => x.revised)) {
        cache.empty(conversation);
        this.#emit("revised", conversation);
      }
      cache.messages.after(ignore, () => {
        session.update({ listed: cursor });
        cache.refill();
      });
      listed = cursor;
      more = !!more_changes;
    }
  }

  /** The node has not named the changes on which the login of a short token has counted. */
  #missChanges(): void {
    const { lent, listed } = this.session.identity;
    if (lent && listed)
      this.session.update({ behind: true });
  }

  #reloadList(): void {
    this.#missChanges();
    this.#list.reload();
  }

  #expire(): void {
    const now = this.session.expiryTime();
    this.#cache.messages.expire(now);
    this.#list.expire(now);
  }

  #tick(): void {
    this.session.tick();
    this.#expire();
    if (this.#ticks++ % ticksPerOutboxScan === 0)
      void this.sender.load();
    if (this.session.online) {
      this.sender.pump();
      this.#receiver.tick();
      this.#marks.tick();
      this.#list.tick();
      this.#cache.refill();
      if (this.#mustCatchUp)
        this.#catchUp().catch(({ retryable, code }: ParleyError) =>
          (this.#mustCatchUp = retryable && code !== "storage_full") || this.#reloadList());
      this.#mustCatchUp = false;
      if (this.#ticks % ticksPerUpkeep === 0)
        this.#sealed.upkeep();
    }
  }

  #onState(state: State, options: Options): void {
    this.session.update(options.anew ? {} : { state }); // A wrong password in a sign-in form is not the device's.
    this.#writer.after(() => this.#emit("state", state));
    if (state.name !== "online")
      return this.#receiver.disconnected();
    this.#onFrame({ member: "presence_forgotten", value: {} }, true);
    const { ended } = this.session.identity;
    if (ended?.[0])
      void revoke(state.url!, this.#user, ended).then(left => this.session.update({ ended: left }));
    void this.#sealed.connected();
    this.#cache.people.renewed.clear();
    this.#mustCatchUp = true;
    this.#tick();
  }

  #onFrame(frame: Frame, isPush: boolean): void {
    const { member, value } = frame;
    if (member === "message")
      return this.#receiver.add(value, true);
    if (member === "live")
      return this.#deliver(value);
    if (member === "piece" && this.#sealed.has(value.conversation)) // No message grows there.
      return;
    if (this.#store.keeps("people"))
      (value as Partial<HistoryPage>).people?.forEach(profile => this.#cache.people.add(profile));
    if (member === "conversations") {
      value.conversations.forEach(row => this.#onRow(row));
    } else if (member === "receipt") {
      this.#cache.receipt(value);
    } else if (member === "can" && !value.stale) {
      if (value.conversation)
        this.#cache.permit(value.conversation, value.can);
      else
        this.session.update({ rights: value.can });
    } else if (member === "conversation") {
      this.#onRow(value, isPush);
      if (value.next)
        this.#receiver.reach(value.conversation, value.next - 1);
    } else if (member === "change" && value.seq) {
      this.#receiver.reach(value.room, value.seq);
    } else if (member === "hidden") {
      this.#erase(value.conversation, value.seqs, "hidden");
    } else if (member === "presence_forgotten" && this.session.away) {
      this.setAway(true);
    }
    if (isPush)
      this.#emit("push", frame);
  }

  /** A sealed last message follows its row. If its key cannot be fetched now, it comes with the next row. */
  #onRow(row: ListRow, isPush?: boolean): void {
    const { conversation, last } = row;
    if (row.sealed)
      this.#sealed.add(conversation);
    if (!isSealed(last))
      return this.#list.update({ ...row, last: last && this.#sealed.mark(last, conversation) }, isPush);
    this.#list.update({ ...row, last: undefined }, isPush);
    if (!this.#list.hasOpened(last as Said))
      this.#rowsOpened = this.#rowsOpened.then(() => this.#sealed.open(last, conversation))
        .then(message => this.#list.opened(message)).catch(ignore);
  }

  /** Messages of live rooms have no seq. Nor has a recall that lies outside the user's stay. */
  #onStored(message: Message): void {
    if (message.seq)
      this.#receiver.add(message);
    else if (message.type === "revision")
      this.#erase(message.conversation, [message.target], "recalled");
  }

  #erase(conversation: string, seqs: number[], why: Gone["why"]): void {
    this.#cache.messages.erase(conversation, seqs, why);
    this.#list.erase(conversation, seqs, why);
  }

  #deliver(message: Message, previous?: number): void {
    message = this.#sealed.mark(message);
    if (message.seq) { // Messages of live rooms have none.
      this.#cache.add(message, previous);
      this.#list.add(message);
    }
    this.#emit("message", [message, this.#isOwn(message), previous]);
  }

  #isOwn(message: Message): boolean {
    return this.session.identity.devices.includes(message.client_id?.device ?? "");
  }

  #forget(): void {
    this.#list.clear();
    this.#cache.clear();
    void this.#writer.write(["list"]);
  }

  #reset(): void {
    this.#receiver.reset();
    this.#forget();
    this.sender.restored();
    this.session.update({ marks: undefined }); // Their seqs may be those of unread messages now.
    this.#emit("reset", this.session.identity.resets!);
  }
}
