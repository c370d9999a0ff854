// The node's clock as one tab has it, with an alarm for the next message that disappears.

import { expiryLookedAtEvery } from "../limits.js";
import type { Store } from "../store/store.js";
import type { Timer } from "../util/basics.js";

export class Clock {
  /** Resolves when the clock has the skew that was stored. */
  declare readonly loaded: Promise<unknown>;
  #skew: number | undefined;
  #alarm = Infinity;
  #timer: Timer | undefined;
  #closed: AbortSignal;
  #ring: () => void;

  /** `ring` erases what is due, and sets the alarm for what remains. */
  constructor(store: Store, closed: AbortSignal, ring: () => void) {
    this.#closed = closed;
    this.#ring = ring;
    this.loaded = store.read("identity").then(([identity]) => this.#skew ??= identity?.skew);
    closed.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  /** Microseconds since 1970. */
  now(): number {
    return Date.now() * 1000 + (this.#skew ?? 0);
  }

  get skew(): number {
    return this.#skew ?? 0;
  }

  setSkew(skew: number): void {
    this.#skew = skew;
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
