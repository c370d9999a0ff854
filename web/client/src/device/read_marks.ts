// The read marks of the outbox. Only the highest one of a conversation counts, so the identity keeps them.

import { ignore, withKey } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import type { Message } from "../wire/types.js";
import type { ConversationList } from "./conversation_list.js";
import type { Session } from "./session.js";

export class ReadMarks {
  #session: Session;
  #list: ConversationList;
  #inFlight = new Map<string, [seq: number, answer: Promise<unknown>]>();

  constructor(session: Session, list: ConversationList) {
    this.#session = session;
    this.#list = list;
  }

  /** `cached` gives the messages by which the list counts those that stay unread. */
  async add(conversation: string, seq: number, cached: () => Promise<Message[]>): Promise<void> {
    this.#store(conversation, Math.max(seq, this.#of(conversation) ?? 0));
    const messages = seq < (this.#list.rows.get(conversation)?.head ?? 0) ? await cached() : [];
    if (this.#of(conversation) !== undefined)
      this.#list.markRead(conversation, seq, messages);
  }

  /** Sends the conversation's mark if that reaches `least`, and returns the row after it. */
  send(conversation: string, least = 0): Promise<unknown> | undefined {
    const seq = this.#of(conversation) ?? -1;
    if (seq < least)
      return;
    if (this.#inFlight.get(conversation)?.[0] !== seq) {
      const row = () => this.#list.rows.get(conversation);
      const answer = this.#session.request("read", { conversation, seq, compact: row() && true })
        .then(state => "kind" in state ? state : row());
      this.#inFlight.set(conversation, [seq, answer]);
      void answer.catch(rethrowRetryable)
        .then(() => this.#of(conversation) === seq && this.#store(conversation), ignore)
        .then(() => this.#inFlight.get(conversation)?.[1] === answer && this.#inFlight.delete(conversation));
    }
    return this.#inFlight.get(conversation)![1];
  }

  tick(): void {
    Object.keys(this.#session.identity.marks ?? {}).forEach(conversation => void this.send(conversation));
  }

  #store(conversation: string, seq?: number): void {
    this.#session.update({ marks: withKey(this.#session.identity.marks, conversation, seq) });
  }

  #of(conversation: string): number | undefined {
    return this.#session.identity.marks?.[conversation];
  }
}
