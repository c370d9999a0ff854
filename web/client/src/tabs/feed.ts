// Gives one tab each message once and in order. A new leader may repeat messages, and a suspended tab misses some.

import type { DeviceEvents } from "../device/contract.js";
import type { Store } from "../store/store.js";
import { delay } from "../util/basics.js";
import { onPage } from "../util/page.js";
import type { ParleyError } from "../wire/errors.js";
import type { Message } from "../wire/types.js";
import type { Tabs } from "./tabs.js";

type Deliver = (message: Message, own: boolean) => void;

export class Feed {
  #name: string | undefined;
  #store: Store;
  #tabs: Tabs;
  #deliver: Deliver;
  /** The last seq that this tab has, by conversation. */
  #held: Record<string, number> = {};
  /** The seq up to which a replay is running. */
  #wanted = new Map<string, number>();

  /**
   * With a name, the positions outlive the page. A cursor is saved after its message was handed over, and the page
   * may end in between. Only localStorage can still be written then.
   */
  constructor(name: string | undefined, store: Store, tabs: Tabs, closed: AbortSignal, deliver: Deliver) {
    this.#name = name;
    this.#store = store;
    this.#tabs = tabs;
    this.#deliver = deliver;
    this.#persist(name => this.#held = JSON.parse(localStorage[name] as string ?? "{}") as Record<string, number>);
    onPage("pagehide", () => this.#persist(name => localStorage[name] = JSON.stringify(this.#held)), closed);
    const loaded = store.read("cursors").then(cursors => cursors.forEach(([id, held]) => this.#advance(id, held)));
    tabs.on("message", event => void loaded.then(() => this.#add(event)));
    tabs.on("reset", () => this.clear());
  }

  /** Catches up with the device's cursors. */
  async load(): Promise<void> {
    for (const [id, held] of await this.#store.read("cursors"))
      void this.#replay(id, held);
  }

  clear(): void {
    this.#held = {};
    this.#persist(name => delete localStorage[name]);
  }

  #lacks(id: string, seq: number): boolean {
    return seq > (this.#held[id] ?? 0);
  }

  #advance(id: string, seq: number): boolean {
    return this.#lacks(id, seq) && !!(this.#held[id] = seq);
  }

  #add([message, own, previous = 0]: DeviceEvents["message"]): void {
    const { conversation, seq } = message;
    if (this.#lacks(conversation, previous))
      void this.#replay(conversation, seq);
    else if (!seq || this.#advance(conversation, seq)) // Messages of live rooms have no seq.
      this.#deliver(message, own);
  }

  async #replay(id: string, seq: number): Promise<void> {
    const running = this.#wanted.get(id);
    this.#wanted.set(id, Math.max(running ?? 0, seq));
    if (running)
      return;
    while (this.#lacks(id, seq = this.#wanted.get(id)!))
      try {
        const [events, end] =
          await this.#tabs.request<[DeviceEvents["message"][], number]>("replay", [id, this.#held[id] ?? 0, seq]);
        events.forEach(event => this.#add(event));
        this.#advance(id, events[0] ? end : seq);
      } catch (error) {
        if (!(error as ParleyError).retryable)
          break;
        await delay(1000);
      }
    this.#wanted.delete(id);
  }

  #persist(action: (name: string) => void): void {
    try {
      if (this.#name)
        action(this.#name);
    } catch {
      // Forbidden or full: the stored cursors remain.
    }
  }
}
