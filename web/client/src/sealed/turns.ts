import { ignore } from "../util/basics.js";

/** Runs asynchronous steps one after another. */
export class Turns {
  #last: Promise<unknown> = Promise.resolve();

  /** Resolves when the steps so far have ended. */
  get idle(): Promise<unknown> {
    return this.#last;
  }

  take<T>(step: () => Promise<T>): Promise<T> {
    const result = this.#last.then(step);
    this.#last = result.catch(ignore);
    return result;
  }
}
