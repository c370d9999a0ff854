// One device of a user, put together from its parts. It runs in the leading tab only.
//
//   outbox -> Sender -> Session <-> node
//               |          |
//               +----> Receiver -> ConversationList, Cache, events
//
// SealedConversations seals for the Sender, and opens for the Receiver and for the answers to requests.

import { maxListPageRows, ticksPerOutboxScan, ticksPerUpkeep } from "../limits.js";
import type { FallbackStore } from "../store/fallback.js";
import { newIdentity, type Entry, type Rows } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { ignore } from "../util/basics.js";
import { interrupted, type ParleyError } from "../wire/errors.js";
import { conversationId } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { ticketEnd, type Tickets } from "../wire/links.js";
import { isSealed, notEncrypted, plainAddressee } from "../wire/protection.js";
import type { Fields, Frame, Gone, HistoryPage, ListPage, ListRow, Message, Profile } from "../wire/types.js";
import { Cache } from "./cache.js";
import type { Emit, Options, Upload } from "./contract.js";
import { ConversationList, isInTimeline } from "./conversation_list.js";
import { readChanges } from "./list_changes.js";
import { ReadMarks } from "./read_marks.js";
import { Receiver } from "./receiver.js";
import { revoke } from "./revoke.js";
import { SealedConversations } from "./sealed_conversations.js";
import { emptyChat, Sender } from "./sender.js";
import { Session } from "./session.js";
import type { State } from "./state.js";

/** What a device starts from. */
type Saved = [Rows["identity"][], Rows["cursors"][], Rows["list"][], Rows["size"][]];

/** The device answers these requests without a connection. */
export const localRequests = ["cancel_entry", "mark_read", "save_cache"];

export class Device {
  readonly session: Session;
  readonly sender: Sender;
  /** What the tabs sign their links with. Without it, the next tick tells them. */
  tickets: Tickets | undefined;
  #user: string;
  #sealed: SealedConversations;
  /** Resolves when the rows that have come have their last messages. */
  #rowsOpened: Promise<unknown> = Promise.resolve();
  #receiver: Receiver;
  #list: ConversationList;
  #cache: Cache;
  #marks: ReadMarks;
  /** The rooms that the user has watched without being a member. Nothing of them is cached or acknowledged. */
  #watched = new Set<string>();
  #isReadingChanges = false;
  /** Resolves with true when the last read of the changes on this connection has succeeded. */
  #changesRead: Promise<boolean> | undefined;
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
    const session = this.session = new Session(url, options, { ...identity ?? newIdentity(), user }, writer, {
      state: state => this.#onState(state, options),
      frame: (frame, isPush) => this.#onFrame(frame, isPush),
      resume: () => this.#receiver.resume(),
      showsPeople: () => store.keeps("people"),
      reset: isNewAccount => this.#reset(isNewAccount),
      loggedOut: () => {
        this.#forget();
        emit("dropped", true);
      },
      skew: skew => {
        emit("skew", skew);
        this.#reloadList(); // A clock that was set may have erased last messages before their time.
      },
    });
    const sealed = this.#sealed = new SealedConversations(session, store, writer, {
      sealed: conversation => emit("sealed", conversation),
      changed: reopen => {
        if (reopen)
          this.#reloadList();
        emit("keys", reopen);
      },
    });
    this.sender = new Sender(session, store, writer, sealed, options, emit, upload,
      (message, entry) => this.#onStored(message, entry));
    this.#receiver = new Receiver(session, writer, sealed, cursors, {
      deliver: (message, previous) => this.#deliver(message, previous),
      skipped: (id, seq) => {
        this.#cache.skip(id, seq);
        emit("skipped", [id, seq]);
      },
    });
    const list = this.#list = new ConversationList(session, rows, (id, row, before) => {
      this.#cache.setRow(id, row, before);
      if (row)
        emit("info", row);
      else
        emit("removed", id);
    });
    this.#cache = new Cache(session, store, writer, size, list, this.#receiver,
      (member, fields) => this.request(member, fields), (...missing) => emit("missing", missing));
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
    if (member === "save_cache")
      return this.#cache.messages.settled.then(() => this.#writer.write());
    if (member === "await_mark")
      return this.#marks.send(conversation);
    if (member === "read") // The message's acknowledgement waits for this write, and then leaves with the mark.
      await this.#writer.write();
    const marking = member === "read" && this.#marks.send(conversation, seq);
    if (marking)
      return marking;
    if (member === "listed_after") // From a live list that begins.
      return await this.#changesRead && this.session.identity.listedAfter;
    if (member === "doubt") // From a tab whose upload was refused.
      return this.session.doubt(fields.token);
    if (member === "viewer_token" && this.session.options.viewer) // Such a chat has no other tabs.
      return `${this.session.issuer}~${this.session.identity.token}`;
    if (member === "sealing")
      return this.#sealed.call(fields.method as string, fields.values as unknown[]);
    if (member === "is_sealed")
      return this.#sealed.check(conversation);
    if (member === "report")
      fields = { ...fields, ...await this.#sealed.evidence(fields) };
    if (member === "set_profile" && !this.session.features.includes("safe_defaults")) { // It clears omitted fields.
      const { display_name, avatar } = await this.session.request("profile", { name: this.#user });
      fields = { display_name: fields.display_name ?? display_name, avatar: fields.avatar ?? avatar };
    }
    if (member === "set_presence" && fields.state)
      this.session.away = fields.state === "away";
    const plainFor = plainAddressee(this.#user, member, fields);
    if (plainFor && !this.#sealed.isPlain(plainFor) && await this.#sealed.check(plainFor))
      throw notEncrypted(member);
    const { online } = this.session;
    const id = conversation && conversationId(this.#user, conversation);
    const head = member === "history" ? this.#list.newestKnownSeq(id) : 0;
    const answer = await this.session.request(member as keyof Answers, fields)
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
    if (page.messages && (id || member === "search_all")) // A search for files also finds sealed messages.
      page.messages = await this.#sealed.openAll(page.messages, id);
    if (member === "conversations")
      await this.#rowsOpened;
    // The cache may have been dropped while the messages were opened.
    if (online === this.session.online && !this.#isOnlyWatched(id ?? fields.room))
      this.#cache.take(member, fields, answer, head);
    if (member === "unwatch")
      this.#emit("push", { member: "watch_ended", value: { conversation } });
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

  #readChanges(): void {
    const { session } = this;
    const { online } = session;
    if (this.#isReadingChanges || !this.#list.doubtful.size)
      return;
    this.#isReadingChanges = true;
    let isWhole = true; // Otherwise a live list reads its own page, and so sees `partial`.
    this.#changesRead = readChanges(session, this.#list, this.#cache, this.#receiver, this.#emit, async fields => {
      const page = await this.request("conversations",
        { ...fields, limit: maxListPageRows, compact: true, ...this.#store.keeps("people") && { with: ["people"] } });
      if (online !== session.online) // Its sealed previews may not have been opened.
        throw interrupted();
      isWhole &&= !(page as ListPage).partial;
      return page as ListPage;
    }).then(first => {
      if (first)
        session.options.store?.preload?.(this, first);
      return isWhole;
    }, ({ retryable, code }: ParleyError) => {
      if (retryable && code !== "storage_full")
        this.#list.doubtful.add("");
      else
        this.#reloadList();
      return false;
    }).finally(() => this.#isReadingChanges = false);
  }

  #reloadList(): void {
    if (this.#list.rows.size)
      this.session.request("conversations", { limit: maxListPageRows, compact: true }).catch(ignore);
  }

  #expire(): void {
    const now = this.session.expiryTime();
    this.#cache.messages.expire(now);
    this.#list.expire(now);
  }

  #renewTickets(): void {
    const { ticketKey: key, identity } = this.session;
    const until = ticketEnd(this.session.expiryTime());
    if (key && until !== this.tickets?.until)
      this.#emit("tickets", this.tickets = { user: this.#user, device: identity.devices[0]!, key, until });
  }

  #tick(): void {
    this.session.tick();
    this.#expire();
    if (this.#ticks++ % ticksPerOutboxScan === 0)
      void this.sender.load();
    if (this.session.online) {
      this.#renewTickets();
      this.sender.pump();
      this.#receiver.tick();
      this.#marks.tick();
      this.#cache.refresh();
      this.#readChanges();
      if (this.#ticks % ticksPerUpkeep === 0)
        this.#sealed.upkeep();
    }
  }

  #onState(state: State, options: Options): void {
    this.session.update(options.anew ? {} : { state }); // A wrong password in a sign-in form is not the device's.
    this.#writer.after(() => this.#emit("state", state));
    this.#changesRead = this.tickets = undefined;
    if (state.name !== "online")
      return this.#receiver.disconnected();
    this.#onFrame({ member: "presence_forgotten", value: {} }, true);
    const { ended, behind } = this.session.identity;
    if (ended?.[0])
      void revoke(state.url!, this.#user, ended).then(left => this.session.update({ ended: left }));
    void this.#sealed.connected();
    if (this.#store.keeps("people") || this.#list.rows.size || behind) // A new bot has nothing to bring up to date.
      this.#list.doubtful.add("");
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
    const { people, conversation } = value as Partial<HistoryPage>;
    if (people && this.#store.keeps("people") && member !== "watched" && !this.#isOnlyWatched(conversation)) {
      this.#cache.addPeople(value as HistoryPage);
      this.#emit("people", people);
    }
    if (member === "conversations") {
      value.conversations.forEach(row => this.#onRow(row));
      // A room that the user only watches has no row to lose, and its views go on.
      for (const id of value.removed?.filter(id => this.#list.rows.has(id) || !this.#watched.has(id)) ?? []) {
        this.#list.remove(id);
        this.#receiver.remove(id);
      }
    } else if (member === "people" && value.closed) {
      this.#cache.forgetUsers(value.closed);
      this.#list.doubtful.add("");
      this.#readChanges();
    } else if (member === "counts") {
      this.#list.count(value);
    } else if (member === "contact") {
      this.#cache.takeBlocks([value]);
    } else if (member === "receipt") {
      this.#cache.receipt(value);
    } else if (member === "can" && !value.stale) {
      if (value.conversation)
        this.#cache.permit(value.conversation, value.can);
      else
        this.session.update({ rights: value.can });
    } else if (member === "conversation") {
      if (value.sealed)
        this.#sealed.add(value.conversation);
      this.#list.announce(value, isPush);
      if (value.next)
        this.#receiver.reach(value.conversation, value.next - 1, value.skipped);
    } else if (member === "change" && value.seq && !this.#isOnlyWatched(value.room)) {
      this.#receiver.reach(value.room, value.seq);
    } else if (member === "watching") {
      this.#watched[value.member ? "delete" : "add"](value.conversation);
      if (!value.member)
        this.#sealed.markWatched(value.conversation);
    } else if (member === "hidden") {
      this.#erase(value.conversation, value.seqs, "hidden");
    } else if (member === "presence_forgotten") {
      this.#cache.people.renewed.clear();
      if (this.session.away)
        this.setAway(true);
    }
    if (isPush || member === "watching")
      this.#emit("push", frame);
  }

  #isOnlyWatched(id: unknown, wasWatched = this.#watched.has(id as string)): boolean {
    return wasWatched && this.#list.rows.get(id as string)?.last_seq !== 0;
  }

  /** A sealed conversation's row waits for its last message. That is missing if its key cannot be fetched now. */
  #onRow(row: ListRow): void {
    const { conversation, last } = row;
    const { online, identity } = this.session;
    const known = this.#list.rows.get(conversation)?.last;
    // An older node names only the last record.
    const preview = identity.exact ? row.preview : isInTimeline(last) || last?.seq === known?.seq ? last : known;
    const update = (last?: Message) => this.#list.update({ ...row, last });
    if (row.sealed || isSealed(preview))
      this.#sealed.add(conversation);
    if (this.#sealed.has(conversation))
      this.#rowsOpened = this.#rowsOpened.then(() => preview && this.#sealed.open(preview, conversation)).catch(ignore)
        .then(opened => online === this.session.online && update(opened));
    else
      update(preview && this.#sealed.mark(preview, conversation));
  }

  /** Messages of live rooms have no seq. Nor has a recall outside the user's stay. A vote's event is pushed. */
  #onStored(message: Message, { peer, asWatcher }: Entry): void {
    if (this.#isOnlyWatched(message.conversation, asWatcher))
      return;
    if (message.seq && !message.aside) {
      if (peer && !this.#list.rows.has(message.conversation)) // The program may end before the node announces the chat.
        this.#list.announce(emptyChat(message.conversation, peer), true);
      this.#receiver.add(message);
    } else if (message.type === "revision") {
      this.#erase(message.conversation, [message.target], "recalled");
    }
  }

  #erase(conversation: string, seqs: number[], why: Gone["why"]): void {
    this.#cache.messages.erase(conversation, seqs, why);
    this.#list.erase(conversation, seqs, why);
  }

  #deliver(message: Message, previous?: number): void {
    message = this.#sealed.mark(message);
    if (message.seq) { // Messages of live rooms have none.
      this.#cache.add(message);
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
    this.session.update({ blocked: undefined });
    void this.#writer.write(["list"]);
  }

  #reset(isNewAccount?: boolean): void {
    this.#receiver.reset();
    this.#forget();
    this.sender.restored(isNewAccount);
    this.session.update({ marks: undefined }); // Their seqs may be those of unread messages now.
    this.#emit("reset", this.session.identity.resets!);
  }
}
