// Drops the messages that a new leader repeats. A cursor is saved after its message was handed over, and a page
// may end in between. Only localStorage can still be written then.

import { onPage } from "../util/page.js";
import type { Message } from "../wire/types.js";

type Marks = Record<string, [seq: number, time: number]>;

export class Seen {
  #marks: Marks = {};
  #name: string | undefined;

  /** With a name, the marks outlive the page. */
  constructor(name: string | undefined, closed: AbortSignal) {
    this.#name = name;
    this.#use(name => this.#marks = JSON.parse(localStorage.getItem(name) ?? "{}") as Marks);
    onPage("pagehide", () => this.#use(name => localStorage.setItem(name, JSON.stringify(this.#marks))), closed);
  }

  /** Whether the message is new. The time tells it from one of an earlier deployment with the same seq. */
  add({ conversation, seq, time }: Message): boolean {
    if (!seq) // Messages of live rooms are never repeated.
      return true;
    const mark = this.#marks[conversation];
    if (mark && seq <= mark[0] && time <= mark[1])
      return false;
    this.#marks[conversation] = [seq, time];
    return true;
  }

  clear(): void {
    this.#use(name => localStorage.removeItem(name));
  }

  #use(action: (name: string) => void): void {
    try {
      if (this.#name)
        action(this.#name);
    } catch {
      // Forbidden or full: the stored cursors remain.
    }
  }
}
