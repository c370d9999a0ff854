// One device of a user, put together from its parts. It runs in the leading tab only.
//
//   outbox -> Sender -> Session <-> node
//               |          |
//               +----> Receiver -> ConversationList, MessageCache, events

import { ticksPerOutboxScan } from "../limits.js";
import { MessageCache } from "../store/message_cache.js";
import { clearing, type Rows, type Store } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { ignore, randomId } from "../util/basics.js";
import { userId } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { beginsStay } from "../wire/messages.js";
import { forNode } from "../wire/older_nodes.js";
import type { Fields, Frame, Gone, HistoryPage, Message } from "../wire/types.js";
import type { Emit, Options } from "./contract.js";
import { ConversationList } from "./conversation_list.js";
import { Receiver } from "./receiver.js";
import { Sender } from "./sender.js";
import { Session } from "./session.js";
import type { State } from "./state.js";

/** What a device starts from. */
type Saved = [Rows["identity"][], Rows["cursors"][], Rows["list"][], Rows["size"][]];

export class Device {
  declare readonly session: Session;
  declare readonly sender: Sender;
  #user: string;
  #receiver: Receiver;
  #list: ConversationList;
  #cache: MessageCache;
  #writer: Writer;
  #emit: Emit;
  #ticker: ReturnType<typeof setInterval>;
  #ticks = 0;
  #away = false;

  constructor(url: string, options: Options, store: Store, writer: Writer,
    [[identity], cursors, rows, [size]]: Saved, emit: Emit) {
    const user = this.#user = options.user;
    this.#writer = writer;
    this.#emit = emit;
    identity ??= { word: randomId() + randomId(), devices: [], counter: 0 };
    const session = this.session = new Session(url, options, identity, writer, {
      state: state => this.#onState(state, options),
      frame: (frame, isPush) => this.#onFrame(frame, isPush),
      resume: () => this.#receiver.resume(),
      reset: () => this.#reset(),
    });
    this.sender = new Sender(session, store, writer, { sender: user, sender_id: userId(user) }, emit,
      message => this.#onStored(message));
    this.#receiver = new Receiver(session, writer, cursors, (message, previous) => this.#deliver(message, previous));
    this.#cache = new MessageCache(store, writer, size);
    this.#list = new ConversationList(session, user, rows, row => {
      void writer.write(["list", row.conversation, row]);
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
    if (member === "set_presence" && fields.state)
      this.#away = fields.state === "away";
    const answer = await this.session.request(member as keyof Answers, forNode(this.session.features, member, fields));
    if (member === "history" && fields.back && !fields.to && !fields.until)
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
    page.forEach(message => message.seq < first || this.#cache.add(message));
  }

  #tick(): void {
    this.session.tick();
    if (this.#ticks++ % ticksPerOutboxScan === 0)
      void this.sender.load();
    if (this.session.online) {
      this.sender.pump();
      this.#receiver.tick();
      this.#list.tick();
    }
  }

  #onState(state: State, options: Options): void {
    this.session.update(options.anew ? {} : { state }); // A wrong password in a sign-in form is not the device's.
    this.#writer.after(() => this.#emit("state", state));
    if (state.name !== "online")
      return this.#receiver.disconnected();
    this.#onFrame({ member: "presence_forgotten", value: {} }, true);
    this.#tick();
    this.#list.connected();
  }

  #onFrame(frame: Frame, isPush: boolean): void {
    const { member, value } = frame;
    if (member === "message")
      return this.#receiver.add(value, true);
    if (member === "live")
      return this.#deliver(value);
    if (member === "conversations") {
      value.conversations.forEach(row => this.#list.update(row));
    } else if (member === "conversation") {
      this.#list.update(value, isPush);
      if (value.next)
        this.#receiver.reach(value.conversation, value.next - 1);
    } else if (member === "change" && value.seq) {
      this.#receiver.reach(value.room, value.seq);
    } else if (member === "hidden") {
      this.#erase(value.conversation, value.seqs, "hidden");
    } else if (member === "presence_forgotten" && this.#away) {
      this.setAway(true);
    }
    if (isPush)
      this.#emit("push", frame);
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
    if (message.seq) { // Messages of live rooms have none.
      this.#cache.add(message);
      this.#list.add(message);
    }
    this.#emit("message", [message, this.#isOwn(message), previous]);
  }

  #isOwn(message: Message): boolean {
    return this.session.identity.devices.includes(message.client_id?.device ?? "");
  }

  #reset(): void {
    this.#receiver.clear();
    this.#list.clear();
    this.#emit("reset", undefined);
    void this.#writer.write(...clearing(["cursors", "list", "messages"]));
  }
}
