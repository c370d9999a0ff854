// Gives one tab each message once and in order. A new leader may repeat messages, and a suspended tab misses some.

import type { DeviceEvents } from "../device/contract.js";
import type { Store } from "../store/store.js";
import { delay } from "../util/basics.js";
import { onPage } from "../util/page.js";
import type { ParleyError } from "../wire/errors.js";
import type { Message } from "../wire/types.js";
import type { Tabs } from "./tabs.js";

type Deliver = (message: Message, own: boolean) => void;

/** The last seq that a tab has, by conversation. */
type Positions = Record<string, number>;

export class Feed {
  #name: string | undefined;
  #store: Store;
  #tabs: Tabs;
  #deliver: Deliver;
  #held: Positions = {};
  /** The seq up to which a replay is running. */
  #wanted = new Map<string, number>();

  /**
   * With a name, the next page goes on where this one ended. The device's cursors cannot tell it where that is: they
   * are ahead while a replay is running, and behind while they are being saved. Only localStorage can still be written
   * when a page ends. The saved positions hold until any tab hands over another message.
   */
  constructor(name: string | undefined, store: Store, tabs: Tabs, closed: AbortSignal, deliver: Deliver) {
    this.#name = name;
    this.#store = store;
    this.#tabs = tabs;
    this.#deliver = deliver;
    let saved: Positions | null = null;
    this.#persist(name => saved = JSON.parse(localStorage.getItem(name) ?? "null") as Positions | null);
    const loaded = store.read("cursors").then(cursors => {
      this.#held = saved ?? Object.fromEntries(cursors.map(([id, held]) => [id, held]));
      onPage("pagehide", () => this.#save(), closed);
      closed.addEventListener("abort", () => this.#save());
    });
    tabs.on("skipped", event => this.#advance(...event));
    tabs.on("message", event => void loaded.then(() => this.#add(event)));
  }

  /** Catches up with the device's cursors. */
  async load(): Promise<void> {
    for (const [id, held] of await this.#store.read("cursors"))
      void this.#replay(id, held);
  }

  clear(): void {
    this.#held = {};
    this.#wanted.forEach((_, id) => this.#wanted.set(id, 0));
    this.#dropSaved();
  }

  #save(): void {
    if (this.#wanted.size || Object.keys(this.#held).length)
      this.#persist(name => localStorage.setItem(name, JSON.stringify(this.#held)));
  }

  #dropSaved(): void {
    this.#persist(name => localStorage.removeItem(name));
  }

  #lacks(id: string, seq: number): boolean {
    return seq > (this.#held[id] ?? 0);
  }

  #advance(id: string, seq: number): boolean {
    return this.#lacks(id, seq) && !!(this.#held[id] = seq);
  }

  #add([message, own, previous = 0]: DeviceEvents["message"]): void {
    const { conversation, seq } = message;
    if (this.#lacks(conversation, previous)) {
      void this.#replay(conversation, seq);
    } else if (!seq || this.#advance(conversation, seq)) { // Messages of live rooms have no seq.
      this.#dropSaved();
      this.#deliver(message, own);
    }
  }

  async #replay(id: string, seq: number): Promise<void> {
    const running = this.#wanted.get(id);
    this.#wanted.set(id, Math.max(running ?? 0, seq));
    if (running !== undefined)
      return;
    while (this.#lacks(id, seq = this.#wanted.get(id)!))
      try {
        const held = this.#held;
        const [events, end] =
          await this.#tabs.request<[DeviceEvents["message"][], number]>("replay", [id, held[id] ?? 0, seq]);
        if (held !== this.#held) // The request had the seqs from before a reset.
          continue;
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
