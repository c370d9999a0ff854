// The part of a bot that runs beside the library, in Node or in a page. It reports what it observes.

import type { Chat, OpenSocket, Socket } from "../../src/index.js";
import { getOrAdd } from "../../src/util/basics.js";
import { directId } from "../../src/wire/ids.js";

/** An event for the judge (tests/node/clients/judge.cpp). */
export interface Observation {
  what: "invoked" | "acknowledged" | "delivered" | "reads" | "counted";
  conversation: string;
  seq?: number;
  counter?: string;
  text?: string;
  /** A user's name. */
  sender?: string;
  /** Of `counted`, and of `reads` from a read mark. */
  head?: number;
  unread?: number;
}

export type Report = (observation: Observation) => void;

export interface Target {
  conversation: string;
  peer?: string;
}

interface WireFrame {
  id?: number;
  send?: { to: string; counter: number; text: string; unseen_from?: number };
  sent?: { seq: number };
}

const chats = new Map<string, string>();

export const chatOf = (one: string, other: string): string =>
  getOrAdd(chats, `${one} ${other}`, () => directId(one, other));

const framesIn = (text: unknown) => [JSON.parse(text as string) as WireFrame].flat();

/** Reports sends and their answers as they are on the wire. */
export function tapped(open: OpenSocket, user: string, report: Report): OpenSocket {
  return (url, protocol) => {
    const inner = open(url, protocol);
    const sends = new Map<unknown, { conversation: string; counter: string }>();
    const outer: Socket = {
      onopen: null, onmessage: null, onclose: null,
      close: () => inner.close(),
      send(text) {
        for (const { id, send } of framesIn(text))
          if (send) {
            const conversation = send.to.startsWith("@") ? chatOf(user, send.to) : send.to;
            sends.set(id, { conversation, counter: `${send.counter}` });
            report({ what: "invoked", ...sends.get(id)!, text: send.text });
            report({ what: "reads", conversation, seq: (send.unseen_from ?? 1) - 1 }); // What its author saw.
          }
        inner.send(text);
      },
    };
    inner.onopen = event => outer.onopen?.(event);
    inner.onclose = event => outer.onclose?.(event);
    inner.onmessage = event => {
      for (const { id, sent } of framesIn(event.data))
        if (sent)
          report({ what: "acknowledged", ...sends.get(id)!, seq: sent.seq });
      outer.onmessage?.(event);
    };
    return outer;
  };
}

export class Bot {
  #unanswered = 0;
  readonly #faults: string[] = [];

  constructor(readonly chat: Chat, readonly report: Report) {
    chat.on("message", ({ conversation, seq, sender, client_id, text }) =>
      report({ what: "delivered", conversation, seq, sender, counter: client_id!.counter, text }));
    chat.on("change", ({ id, info, unread }) =>
      report({ what: "counted", conversation: id, seq: info!.read, head: info!.head, unread }));
    chat.on("store_failed", () => this.#faults.push("the store failed"));
  }

  /**
   * Resolves when the messages are in the store, from where the library promises to deliver them.
   * Returns false if the device knows that it was revoked, and so takes none.
   */
  async send({ conversation, peer }: Target, texts: string[]): Promise<boolean> {
    if (this.chat.outbox.refusal?.code === "revoked")
      return false;
    for (const text of texts) {
      ++this.#unanswered;
      (peer ? this.chat.with(peer) : this.chat.conversation(conversation)).send(text)
        .then(() => --this.#unanswered, (error: Error) => this.#faults.push(`${text}: ${error.message}`));
    }
    await this.chat.store.read("size");
    return true;
  }

  read(conversation: string): void {
    const head = this.chat.conversation(conversation).info?.head;
    this.report({ what: "reads", conversation, seq: head, head });
    if (this.chat.conversation(conversation).info)
      void this.chat.conversation(conversation).read();
  }

  /** Signs in again after a refusal, as a user would. */
  isOnline(): boolean {
    if (this.chat.state.name === "refused")
      this.chat.reconnect();
    return this.chat.state.name === "online";
  }

  /** Empty when every send has succeeded. */
  unfinished(): string[] {
    return [...this.#faults, ...[...this.chat.outbox.entries.values()].map(entry => JSON.stringify(entry)),
      ...this.#unanswered ? [`${this.#unanswered} promises`] : []];
  }

  unread(conversation: string): number {
    return this.chat.conversation(conversation).unread;
  }
}
