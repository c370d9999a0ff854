// Chooses the tab that leads. Every tab queues for one Web Lock. A visible tab asks the leader, and steals the
// lock if the leader is hidden or does not answer: a suspended tab keeps its lock.

import { answerTimeout } from "../limits.js";
import type { Timer } from "../util/basics.js";
import { isHidden } from "../util/page.js";

/** `ask` comes from a visible tab and `hello` from a hidden one. The leader answers `stay` or `yield`. */
export type Vote = "ask" | "hello" | "stay" | "yield";

export class Election {
  #name: string;
  #post: (vote: Vote) => void;
  #onChange: (leads: boolean) => void;
  #request: AbortController | undefined;
  #leads = false;
  #timer: Timer | undefined;

  constructor(name: string, post: (vote: Vote) => void, onChange: (leads: boolean) => void) {
    this.#name = name;
    this.#post = post;
    this.#onChange = onChange;
  }

  join(steal?: boolean): void {
    this.leave();
    const { signal } = this.#request = new AbortController();
    navigator.locks.request(this.#name, steal ? { steal } : { signal }, () => signal.aborted || new Promise(release => {
      signal.onabort = release;
      this.#onChange(this.#leads = true);
      this.check();
    })).catch((error: Error) => {
      if (signal.aborted)
        return;
      if (error.name === "AbortError") // Stolen.
        this.join();
      else // A page that may store nothing gets no locks, and has no token to share.
        this.#onChange(this.#leads = true);
    });
    if (!steal)
      this.check();
  }

  leave(): void {
    clearTimeout(this.#timer);
    this.#request?.abort();
    this.#request = undefined;
    if (this.#leads)
      this.#onChange(this.#leads = false);
  }

  /** Call when the tab's visibility has changed. */
  check(): void {
    clearTimeout(this.#timer);
    if (this.#leads)
      return this.#post(isHidden() ? "yield" : "stay");
    this.#post(isHidden() ? "hello" : "ask");
    this.#timer = setTimeout(() => this.receive("yield"), answerTimeout);
  }

  receive(vote: Vote): void {
    if (this.#leads) {
      if (vote === "ask")
        this.check();
    } else if (vote === "stay") {
      clearTimeout(this.#timer);
    } else if (vote === "yield" && this.#request && !isHidden()) {
      this.join(true);
    }
  }
}
