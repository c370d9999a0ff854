// One tab's watch of a room (docs/build/channels.md). It is asked for again on each connection.
//
// The tabs of a browser share one connection, and so one watch for each room. The device therefore reports each
// `watching` to all tabs, and each `unwatch` as a `watch_ended` without an error.

import { backoff, ignore, type Timer } from "../util/basics.js";
import { ParleyError, toError, type Problem } from "../wire/errors.js";
import type { Watching } from "../wire/types.js";
import type { ChatServices } from "./contract.js";

export class RoomWatch {
  /** The node's last word. It stays while there is no connection. */
  now: Watching | undefined;
  /** The reason why the node has refused or ended the watch. */
  error: ParleyError | undefined;
  #chat: ChatServices;
  #conversation: string;
  #onChange: (before: Watching | undefined) => void;
  #users = 0;
  #waiting: [resolve: (state: Watching) => void, reject: (why: ParleyError) => void][] = [];
  #requests = 0;
  #retry: Timer | undefined;

  /** `onChange` is called when the node has accepted the watch, has checked it again, or has ended it. */
  constructor(chat: ChatServices, conversation: string, onChange: (before: Watching | undefined) => void) {
    this.#chat = chat;
    this.#conversation = conversation;
    this.#onChange = onChange;
  }

  get isWanted(): boolean {
    return this.#users > 0;
  }

  begin(): Promise<Watching> {
    const answer = new Promise<Watching>((...settle) => this.now ? settle[0](this.now) : this.#waiting.push(settle));
    answer.catch(ignore);
    if (!this.#users++ || this.error || this.#chat.state.name === "refused")
      this.ask();
    return answer;
  }

  end(): void {
    if (!this.#users || --this.#users)
      return;
    this.release();
    this.#reject(new ParleyError("closed", "the watch has ended"));
    this.now = this.error = undefined;
  }

  /** Ends the watch at the node. Other tabs that still want it ask again. */
  release(): void {
    this.#cancel();
    if (this.#chat.state.channels)
      this.#chat.request("unwatch", { conversation: this.#conversation }).catch(ignore);
  }

  /** Without a connection it does nothing, because the next login calls it again. */
  ask(failures = 0): void {
    const request = this.#cancel();
    const { state } = this.#chat;
    if (!this.#users)
      return;
    if (state.name === "refused")
      this.#reject(toError(state as Problem));
    else if (state.name === "online" && !state.channels)
      this.fail(new ParleyError("unsupported", "the node lacks the feature channels"));
    else if (state.name === "online")
      this.#chat.request("watch", { conversation: this.#conversation }).catch((error: ParleyError) => {
        if (request !== this.#requests)
          return;
        if (error.retryable)
          this.#retry = setTimeout(() => this.ask(failures + 1), error.retryAfterMs + backoff(failures));
        else
          this.fail(error);
      });
  }

  take(state: Watching): void {
    const before = this.now;
    this.now = state;
    this.error = undefined;
    this.#waiting.splice(0).forEach(([resolve]) => resolve(state));
    this.#onChange(before);
  }

  fail(error: ParleyError): void {
    const before = this.now;
    this.now = undefined;
    this.error = error;
    this.#reject(error);
    this.#onChange(before);
  }

  update(changes: Partial<Watching>): void {
    this.now &&= { ...this.now, ...changes };
  }

  #reject(error: ParleyError): void {
    this.#waiting.splice(0).forEach(([, reject]) => reject(error));
  }

  #cancel(): number {
    clearTimeout(this.#retry);
    return ++this.#requests;
  }
}
