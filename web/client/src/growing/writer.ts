// Writes one message in pieces (docs/build/clients.md, "Streamed messages"). One request is on its way at a time.

import type { Chat } from "../api/chat.js";
import type { Conversation } from "../api/conversation.js";
import { growingKeepalive, growingPause, longestWait, maxTextBytes } from "../limits.js";
import { delay, ignore } from "../util/basics.js";
import type { ParleyError } from "../wire/errors.js";
import type { Content, Stored } from "../wire/types.js";

/** `mentions`, `mention_spans` and `data` come with the end, so an interrupted message lacks them. */
export interface GrowOptions extends Pick<Content,
  "reply_to" | "thread" | "mentions" | "mention_spans" | "data" | "summary" | "push" | "also_in_room"> {
  /** Readers may stop the message. */
  stoppable?: boolean;
}

type Step = "piece" | "end" | "interrupt";

const encode = (text: string) => new TextEncoder().encode(text);

/** Returns the text behind so many bytes of its UTF-8. React Native has no TextDecoder. */
function behindBytes(text: string, bytes: number): string {
  let at = 0;
  while (bytes > 0 && at < text.length) {
    const point = text.codePointAt(at)!;
    bytes -= point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    at += point < 0x10000 ? 1 : 2;
  }
  return text.slice(at);
}

/**
 * Sends each text of `pieces` as it comes, and resolves when the whole message is stored. If `pieces` throws, or gives
 * more than a message holds, the text so far is stored as interrupted, and this rejects with that error. If a
 * reader stops it, this rejects at once with `stopped`, and leaves `pieces` at its next text.
 */
export async function grow(chat: Chat, conversation: Conversation,
  pieces: AsyncIterable<string> | Iterable<string>, options: GrowOptions = {}): Promise<Stored> {
  const writer = new Writer(chat, conversation, options);
  return Promise.race([feed(writer, pieces), writer.stopped]);
}

async function feed(writer: Writer, pieces: AsyncIterable<string> | Iterable<string>): Promise<Stored> {
  try {
    for await (const piece of pieces)
      if (!writer.append(piece))
        break;
  } catch (error) {
    await writer.end("interrupt").catch(ignore);
    throw error;
  }
  return writer.end("end");
}

class Writer {
  /** Rejects if a reader stops the message. It never resolves. */
  readonly stopped: Promise<never>;
  #chat: Chat;
  #name: { to: string; counter: string };
  #options: GrowOptions;
  #text = "";
  /** Bytes that the room has. */
  #held = 0;
  /** How it is to end; "piece": not yet. */
  #last: Step = "piece";
  #over = false;
  #wake: () => void = ignore;
  #outcome: Promise<Stored>;

  constructor(chat: Chat, { id, peer }: Conversation, options: GrowOptions) {
    this.#chat = chat;
    this.#options = options;
    // Unique among the user's messages of a day, but no secret.
    this.#name = { to: peer ? `@${peer}` : id, counter: `${1 + Math.floor(Math.random() * 2 ** 52)}` };
    const stops = [
      chat.on("state", () => this.#wake()), // The room gives a writer little time to come back.
      chat.on("push", ({ member, value }) => // The answer to the next step has the reason.
        member === "piece" && value.over && value.counter === this.#name.counter && this.#wake()),
    ];
    this.#outcome = this.#run().finally(() => {
      this.#over = true;
      stops.forEach(stop => stop());
    });
    this.stopped = new Promise((_, reject) => // `end` reports other errors.
      void this.#outcome.catch((error: ParleyError) => error.stopped && reject(error)));
  }

  /** False if the message has an outcome already. */
  append(piece: string): boolean {
    if (encode(this.#text + piece).length > maxTextBytes)
      throw new RangeError(`a message has at most ${maxTextBytes} bytes`);
    this.#text += piece;
    this.#wake();
    return !this.#over;
  }

  end(how: Step): Promise<Stored> {
    this.#last = how;
    this.#wake();
    return this.#outcome;
  }

  /** A piece may end between the two halves of an emoji. */
  #unsent(): string {
    return behindBytes(this.#text.replace(/\p{Cs}$/u, ""), this.#held);
  }

  async #run(): Promise<Stored> {
    for (let failed = false; ;) {
      if (this.#last === "piece" && !this.#unsent() && !failed)
        await this.#sleep();
      const pause = delay(growingPause);
      const answer = await this.#send();
      if (answer && "seq" in answer)
        return answer;
      failed = !answer;
      this.#held = answer?.held ?? this.#held;
      await pause;
    }
  }

  #sleep(): Promise<void> {
    return new Promise(resolve => {
      const timer = setTimeout(() => this.#wake(), growingKeepalive);
      this.#wake = () => resolve(clearTimeout(timer));
    });
  }

  /** Undefined if it is to be repeated. */
  async #send(): Promise<Stored | { held: number } | undefined> {
    const text = this.#unsent();
    const step = this.#last === "end" || !text ? this.#last : "piece";
    if (step === "piece" && !this.#text)
      return { held: 0 };
    if (step === "interrupt" && !this.#held)
      throw new RangeError("nothing was written");
    const { reply_to, thread, mentions, mention_spans, data, summary, push, also_in_room, stoppable } = this.#options;
    const content = step === "end"
      ? { text: this.#text, reply_to, thread, mentions, mention_spans, data, summary, push, also_in_room }
      : step === "piece" && { offset: this.#held, text, reply_to, thread, stoppable };
    try {
      return await this.#chat.request("grow", { ...this.#name, step, ...content });
    } catch (thrown) {
      const { code, retryable, retryAfterMs } = thrown as ParleyError;
      if (step === "interrupt" && code === "unknown_message") // The room has a new life.
        return { held: 0 };
      if (!retryable || retryAfterMs > longestWait)
        throw thrown;
      await delay(retryAfterMs);
    }
  }
}
