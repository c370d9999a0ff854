// Remembers what became of each text, because history forgets what was edited or erased.

import { getOrAdd } from "../../../web/client/src/util/basics.js";
import type { FrameProxy } from "../frame_proxy.js";
import type { ApiRecord, Conversation } from "./world.js";

/** The reasons for which the node may refuse a message of a history. */
const expectedRefusals = ["not_member", "blocked", "forbidden", "unknown_message", "unknown_conversation"];

interface OwnMessage {
  conversation: Conversation;
  /** Where history or a `sent` had it. */
  seqs: Set<number>;
  refusal?: string;
  /** A logout may have dropped it. */
  optional?: true;
}

export class Ledger {
  /** Their display names and avatars contain these names. */
  readonly erasedUsers: string[] = [];
  /** The phone's messages by their texts, in the order of queuing. */
  readonly #own = new Map<string, OwnMessage>();
  /** The seq of the message that had each text, in the original or in an edit. */
  readonly #texts = new Map<Conversation, Map<string, number>>();
  readonly #erased = new Set<string>();

  /** The texts of messages that were recalled, hidden or deleted, or have expired. */
  get erased(): string[] {
    return [...this.#erased];
  }

  get stored(): number {
    return [...this.#own.values()].filter(x => x.seqs.size).length;
  }

  watch(proxy: FrameProxy): void {
    const requests = new Map<string, string | undefined>();
    const note = (take: (text: string) => void, { link, id }: { link: number; id?: number }) => {
      take(requests.get(`${link} ${id}`) ?? "");
      return false;
    };
    proxy.intercept("> send", ({ link, id, value }) => !requests.set(`${link} ${id}`, value.text));
    proxy.intercept("< sent", frame => note(text => this.#own.get(text)?.seqs.add(frame.value.seq), frame));
    proxy.intercept("< error", frame => note(text => this.refused(text, frame.value.code), frame));
  }

  queuing(conversation: Conversation, text: string): void {
    this.#own.set(text, { conversation, seqs: new Set() });
  }

  refused(text: string, code: string): void {
    const message = this.#own.get(text);
    if (message && !expectedRefusals.includes(message.refusal ?? ""))
      message.refusal = code;
  }

  loggedOut(): void {
    this.#own.forEach(message => message.optional = true);
  }

  /** `records` is the whole history of the conversation. */
  read(conversation: Conversation, records: ApiRecord[]): void {
    const texts = getOrAdd(this.#texts, conversation, () => new Map<string, number>());
    for (const { text, target, seq, type } of records.filter(x => x.text?.startsWith("text-"))) {
      texts.set(text!, target ?? seq);
      if (type === "message")
        this.#own.get(text!)?.seqs.add(seq);
    }
    const present = new Set(records.filter(x => x.type === "message").map(x => x.seq));
    texts.forEach((seq, text) => present.has(seq) ? this.#erased.delete(text) : this.#erased.add(text));
  }

  /** Names the own messages that are lost, duplicated or out of order. The outbox must be empty. */
  problems(): string[] {
    const lastSeqs = new Map<Conversation, number>();
    return [...this.#own].flatMap(([text, { conversation, seqs, refusal, optional }]) => {
      const [seq, before] = [[...seqs][0], lastSeqs.get(conversation) ?? 0];
      const name = `${conversation.label}: the own message ${text}`;
      if (seq === undefined)
        return optional || expectedRefusals.includes(refusal ?? "") ? [] : `${name} is lost (${refusal})`;
      lastSeqs.set(conversation, seq);
      if (seqs.size > 1)
        return `${name} is stored at ${[...seqs].join(" and ")}`;
      return seq < before ? `${name} at ${seq} has overtaken the one at ${before}` : [];
    });
  }
}
