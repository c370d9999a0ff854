// The node's clock as one tab has it, with an alarm for the next message that disappears.

import { expiryLookedAtEvery } from "../limits.js";
import type { Timer } from "../util/basics.js";

export class Clock {
  /** The microseconds by which the node's clock is ahead. */
  skew = 0;
  #alarm = Infinity;
  #timer: Timer | undefined;
  #closed: AbortSignal;
  #ring: () => void;

  /** `ring` erases what is due, and sets the alarm for what remains. */
  constructor(closed: AbortSignal, ring: () => void) {
    this.#closed = closed;
    this.#ring = ring;
    closed.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  /** Microseconds since 1970. */
  now(): number {
    return Date.now() * 1000 + this.skew;
  }

  /** The earliest of all times holds. */
  ringAt(time: number): void {
    if (time >= this.#alarm || this.#closed.aborted)
      return;
    this.#alarm = time;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#alarm = Infinity;
      if (time > this.now())
        this.ringAt(time);
      else
        this.#ring();
    }, Math.min((time - this.now()) / 1000, expiryLookedAtEvery));
  }
}
