// Puts the pieces of growing messages together (docs/build/clients.md, "Streamed messages").

import type { Chat } from "../api/chat.js";
import { growingAskAgainAfter, growingForgottenAfter, maxGrowing, stopAgainAfter } from "../limits.js";
import { delay, ignore, steadyTime, type Timer } from "../util/basics.js";
import { Emitter } from "../util/emitter.js";
import type { ParleyError } from "../wire/errors.js";
import type { Piece } from "../wire/types.js";

export interface GrowingText extends Omit<Piece, "offset" | "over"> {
  /** Unique among those that grow. */
  key: string;
  /** All of it so far. */
  text: string;
}

interface Entry {
  shown?: GrowingText;
  /** It is remembered for a while, for pieces that are late. */
  over?: boolean;
  askAt: number;
  timer?: Timer;
}

const keyOf = (conversation: string, sender: string, counter?: string) => `${conversation} ${sender} ${counter}`;

const bytesOf = (text: string) => new TextEncoder().encode(text).length;

/** The messages that grow in the user's conversations. One goes when it is stored, dropped or lost. */
export class Growing extends Emitter<{ change: readonly GrowingText[] }> {
  #chat: Chat;
  #entries = new Map<string, Entry>();
  #shown: readonly GrowingText[] = [];
  #stops: (() => void)[];

  constructor(chat: Chat) {
    super();
    this.#chat = chat;
    this.#stops = [
      chat.on("push", ({ member, value }) => member === "piece" && this.#take(value)),
      chat.on("message", x => this.#end(this.#entries.get(keyOf(x.conversation, x.sender_id, x.client_id?.counter)))),
    ];
  }

  /** In the order in which they appeared. It is the same array until something changes. */
  readonly get = (): readonly GrowingText[] => this.#shown;

  /** Calls `listener` at once and after each change. Returns a function that ends this. */
  readonly subscribe = (listener: (texts: readonly GrowingText[]) => void): (() => void) => {
    listener(this.#shown);
    return this.on("change", listener);
  };

  /** Stops a text that is `stoppable`: it is stored as interrupted. Resolves also if it has ended otherwise. */
  async stop({ key, conversation, sender_id, counter }: GrowingText): Promise<void> {
    while (this.#stops[0] && this.#entries.get(key)?.shown)
      try {
        return void await this.#chat.request("stop_growing", { conversation, sender_id, counter });
      } catch (thrown) {
        const { code, retryable, retryAfterMs } = thrown as ParleyError;
        if (!retryable && code !== "unknown_message")
          throw thrown;
        await delay(Math.max(retryAfterMs, stopAgainAfter));
      }
  }

  close(): void {
    this.#stops.splice(0).forEach(stop => stop());
    this.#entries.forEach(entry => clearTimeout(entry.timer));
  }

  #take({ offset, over, ...piece }: Piece): void {
    const { conversation, sender_id, counter, text } = piece;
    const key = keyOf(conversation, sender_id, counter);
    const entry = this.#keep(key);
    if (!entry || over)
      return this.#end(entry);
    const before = entry.shown?.text ?? "";
    const held = bytesOf(before);
    if (offset ? offset + bytesOf(text) <= held : before.startsWith(text))
      return;
    if (!offset || offset === held) {
      entry.shown = { ...piece, key, text: offset ? before + text : text };
      entry.askAt = 0;
      this.#changed();
    } else if (steadyTime() >= entry.askAt) {
      entry.askAt = steadyTime() + growingAskAgainAfter;
      this.#chat.request<Piece>("growing", { conversation, sender_id, counter }).then(x => this.#take(x), ignore);
    }
  }

  /** The entry for a piece, which then lasts a while longer. */
  #keep(key: string): Entry | undefined {
    const entry = this.#entries.get(key) ?? (this.#entries.size < maxGrowing ? { askAt: 0 } : undefined);
    if (!entry || entry.over || !this.#stops[0])
      return;
    this.#entries.set(key, entry);
    clearTimeout(entry.timer);
    entry.timer = setTimeout(() => {
      this.#entries.delete(key);
      this.#end(entry);
    }, growingForgottenAfter);
    return entry;
  }

  #end(entry: Entry | undefined): void {
    if (!entry || entry.over)
      return;
    entry.over = true;
    entry.shown = undefined;
    this.#changed();
  }

  #changed(): void {
    this.emit("change", this.#shown = [...this.#entries.values()].flatMap(x => x.shown ?? []));
  }
}
