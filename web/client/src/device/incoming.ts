// Puts the messages of one conversation in order, and finds the holes (docs/build/clients.md, "Receiving").

import { holeTimeout } from "../limits.js";
import type { Message } from "../wire/types.js";

/** So many reads in a row may leave a hole as it is. History can lag behind a push for a moment. */
const maxStalls = 3;

export class Incoming {
  /** The last seq that was pushed on this connection. No higher one may be acknowledged. */
  pushed = 0;
  /** The highest seq that was acknowledged since the last push. */
  acknowledged = 0;
  /** The seq that the next message to hand over follows. */
  previous: number;
  /** When the hole behind `held` is to be read from history. */
  readAt = 0;
  /** The reads without progress since the last record or login. */
  stalls = 0;
  #waiting = new Map<number, Message>();

  constructor(
    /** Everything up to here was handed over, or is not for this device. */
    public held = 0,
    /** The last seq that is known to exist. */
    public head = 0,
    /** The time of the last message that was handed over. Unlike a seq, it still holds after a restore. */
    public latest = 0,
    /** What history has from before this time was handed over before the last restore. */
    public since = 0,
  ) {
    this.previous = held;
  }

  /** Returns the messages to hand over now. */
  add(message: Message, now: number): Message[] {
    if (this.held && this.head <= this.held)
      this.readAt = now + holeTimeout;
    this.head = Math.max(this.head, message.seq);
    this.stalls = 0;
    return this.fill([message], 0);
  }

  /** The conversation reaches `head`, and what is missing up to there will not be pushed. */
  reach(head: number): void {
    this.head = Math.max(this.head, head);
    if (head > this.held)
      this.readAt = this.stalls = 0;
  }

  /** Takes all that history has up to `end`. Returns the messages to hand over now. */
  fill(messages: Message[], end: number): Message[] {
    for (const message of messages)
      if (message.seq > this.held)
        this.#waiting.set(message.seq, message);
    this.held = Math.max(this.held, end);
    while (this.#waiting.has(this.held + 1))
      ++this.held;
    const ready = [...this.#waiting.values()].filter(x => x.seq <= this.held).sort((a, b) => a.seq - b.seq);
    ready.forEach(x => this.#waiting.delete(x.seq));
    this.latest = ready.at(-1)?.time ?? this.latest;
    return ready;
  }

  /** Whether the hole is to be read from history now. */
  due(now: number): boolean {
    return this.head > this.held && now >= this.readAt && this.stalls < maxStalls;
  }
}
