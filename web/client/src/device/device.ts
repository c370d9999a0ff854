// One device of a user, put together from its parts. It runs in the leading tab only.
//
//   outbox -> Sender -> Session <-> node
//               |          |
//               +----> Receiver -> ConversationList, MessageCache, events
//
// SealedConversations seals for the Sender, and opens for the Receiver and for the answers to requests.

import { ticksPerOutboxScan, ticksPerUpkeep } from "../limits.js";
import { CacheExpiry } from "../store/cache_expiry.js";
import type { FallbackStore } from "../store/fallback.js";
import { MessageCache } from "../store/message_cache.js";
import { clearing, newIdentity, type Rows } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { ignore } from "../util/basics.js";
import type { ParleyError } from "../wire/errors.js";
import { conversationId } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { beginsStay } from "../wire/messages.js";
import { forNode } from "../wire/older_nodes.js";
import { isSealed, notEncrypted, plainAddressee } from "../wire/protection.js";
import type { Fields, Frame, Gone, HistoryPage, ListRow, Message, Profile, Said } from "../wire/types.js";
import type { Emit, Options } from "./contract.js";
import { ConversationList } from "./conversation_list.js";
import { Receiver } from "./receiver.js";
import { revoke } from "./revoke.js";
import { SealedConversations } from "./sealed_conversations.js";
import { Sender } from "./sender.js";
import { Session } from "./session.js";
import type { State } from "./state.js";

/** What a device starts from. */
type Saved = [Rows["identity"][], Rows["cursors"][], Rows["list"][], Rows["size"][]];

export class Device {
  declare readonly session: Session;
  declare readonly sender: Sender;
  #user: string;
  #sealed: SealedConversations;
  /** Resolves when the rows that have come have their last messages. */
  #rowsOpened: Promise<unknown> = Promise.resolve();
  #receiver: Receiver;
  #list: ConversationList;
  #cache: MessageCache;
  #expiry: CacheExpiry;
  #writer: Writer;
  #emit: Emit;
  #ticker: ReturnType<typeof setInterval>;
  #ticks = 0;

  constructor(url: string, options: Options, store: FallbackStore, writer: Writer,
    [[identity], cursors, rows, [size]]: Saved, emit: Emit) {
    const user = this.#user = options.user;
    this.#writer = writer;
    this.#emit = emit;
    identity ??= newIdentity();
    const session = this.session = new Session(url, options, identity, writer, {
      state: state => this.#onState(state, options),
      frame: (frame, isPush) => this.#onFrame(frame, isPush),
      resume: () => this.#receiver.resume(),
      reset: () => this.#reset(),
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
    this.sender = new Sender(session, store, writer, sealed, options, emit, message => this.#onStored(message));
    this.#receiver =
      new Receiver(session, writer, sealed, cursors, (message, previous) => this.#deliver(message, previous));
    this.#cache = new MessageCache(store, writer, size);
    this.#expiry = new CacheExpiry(store, writer, session);
    this.#list = new ConversationList(session, user, rows, (row, isRemoved) => {
      void writer.write(["list", row.conversation, isRemoved ? undefined : row]);
      emit("info", row);
    });
    this.#ticker = setInterval(() => this.#tick(), 1000);
    this.#tick();
    session.connect();
  }

  async request(member: string, fields: Fields): Promise<unknown> {
    if (member === "replay") { // From a tab that missed messages.
      const [messages, end] = await this.#receiver.read(...fields as unknown as Parameters<Receiver["read"]>);
      return [messages.map(message => [message, this.#isOwn(message)]), end];
    }
    if (member === "doubt") // From a tab whose upload was refused.
      return this.session.doubt(fields.token);
    if (member === "sealing")
      return this.#sealed.call(fields.method as string, fields.values as unknown[]);
    if (member === "is_sealed")
      return this.#sealed.check(fields.conversation as string);
    if (member === "report")
      fields = { ...fields, ...await this.#sealed.evidence(fields) };
    if (member === "set_presence" && fields.state)
      this.session.away = fields.state === "away";
    const plainFor = plainAddressee(this.#user, member, fields);
    if (plainFor && !this.#sealed.isPlain(plainFor) && await this.#sealed.check(plainFor))
      throw notEncrypted(member);
    const answer = await this.session.request(member as keyof Answers, forNode(this.session.features, member, fields))
      .catch((error: ParleyError) => {
        if (plainFor && error.code === "sealed_only")
          this.#sealed.add(plainFor);
        throw error;
      });
    if (member === "create_room" && fields.sealed)
      this.#sealed.add((answer as Answers["create_room"]).room);
    if ((member === "get_room" || (member === "profile" && (answer as Profile).name === this.#user))
      && this.session.features.includes("policy"))
      (answer as Profile).can ??= []; // The node leaves an empty list out.
    const page = answer as Partial<HistoryPage>;
    if (page.messages && fields.conversation)
      page.messages =
        await this.#sealed.openAll(page.messages, conversationId(this.#user, fields.conversation as string));
    if (member === "search_all") // A search for files also finds sealed messages.
      page.messages = await this.#sealed.openAll(page.messages!);
    if (member === "conversations")
      await this.#rowsOpened;
    if (member === "history" && fields.back && !fields.to && !fields.until && !fields.thread && !fields.pinned)
      this.#cacheEnd((answer as HistoryPage).messages);
    if (member === "hide")
      this.#onFrame({ member: "hidden", value: fields } as Frame, true);
    return answer;
  }

  setAway(away: boolean): void {
    this.request("set_presence", { state: away ? "away" : "active" }).catch(ignore);
  }

  close(): void {
    clearInterval(this.#ticker);
    this.session.close();
  }

  /** Leaves out what precedes the user's stay, so the cache stays right when a room stops sharing that. */
  #cacheEnd(page: Message[]): void {
    const first = page.filter(message => beginsStay(message, this.#user)).at(-1)?.seq ?? 0;
    page.forEach(message => message.seq < first || this.#keep(message));
  }

  #keep(message: Message): void {
    this.#cache.add(message);
    this.#expiry.add(message);
  }

  #tick(): void {
    this.session.tick();
    const now = this.session.expiryTime();
    this.#expiry.tick(now);
    this.#list.expire(now);
    if (this.#ticks++ % ticksPerOutboxScan === 0)
      void this.sender.load();
    if (this.session.online) {
      this.sender.pump();
      this.#receiver.tick();
      this.#list.tick();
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
    this.#tick();
    this.#list.connected();
  }

  #onFrame(frame: Frame, isPush: boolean): void {
    const { member, value } = frame;
    if (member === "message")
      return this.#receiver.add(value, true);
    if (member === "live")
      return this.#deliver(value);
    if (member === "piece" && this.#sealed.has(value.conversation)) // No message grows there.
      return;
    if (member === "conversations") {
      value.conversations.forEach(row => this.#onRow(row));
      // A page with a cursor marks rows as revised only if the device had a valid cursor before.
      const areAllInDoubt = value.cursor && (value.too_old || !this.session.identity.listed);
      value.conversations.forEach(row => (row.revised || areAllInDoubt) && this.#emit("revised", row.conversation));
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
    this.#cache.erase(conversation, seqs, why);
    this.#list.erase(conversation, seqs, why);
  }

  #deliver(message: Message, previous?: number): void {
    message = this.#sealed.mark(message);
    if (message.seq) { // Messages of live rooms have none.
      this.#keep(message);
      this.#list.add(message);
    }
    this.#emit("message", [message, this.#isOwn(message), previous]);
  }

  #isOwn(message: Message): boolean {
    return this.session.identity.devices.includes(message.client_id?.device ?? "");
  }

  #reset(): void {
    this.#receiver.reset();
    this.#list.clear();
    this.sender.sealAnew();
    void this.#writer.write(...clearing(["list", "messages"]));
    this.#emit("reset", this.session.identity.resets!);
  }
}
