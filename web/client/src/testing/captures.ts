// Reads the webhook requests and the pushes that a node has captured.

import { performance } from "node:perf_hooks";

import type { Server } from "./server.js";

/** One attempt to call a webhook, as its receiver would get it. */
export interface WebhookRequest {
  number: number;
  webhook: number;
  url: string;
  headers: Record<string, string>;
  body: string;
  status: number;
}

export interface Push {
  number: number;
  app: string;
  token: string;
  /** The user's name, not the app's id. */
  user: string;
  conversation: string;
  seq: number;
  kind: string;
  badge: number;
  title: string;
  text: string;
  silent: boolean;
  sound: string;
}

interface Page<Item> {
  items: Item[];
  last: number;
  dropped: number;
}

/** Picks the wanted entries from the items, each under a key that its repeats share. */
export type Select<Item, Entry> = (items: Item[]) => Promise<Map<string, Entry>>;

const longestWaitSeconds = 30;
const itemsInError = 5;

export class Captures<Item> {
  readonly #returned = new Set<string>();

  constructor(private readonly server: Server, private readonly route: "webhooks" | "pushes") {}

  /** Returns all items, once those that are due have come. */
  async all(): Promise<Item[]> {
    await this.server.ask("clock", { seconds: 0 });
    const { items, dropped } = await this.server.ask<Page<Item>>(this.route);
    if (dropped)
      throw new Error(`the node has dropped ${dropped} captured ${this.route}: share a node among fewer tests`);
    return items;
  }

  /** Returns the first entry that no earlier wait has returned. */
  async waitFor<Entry>(wanted: string, select: Select<Item, Entry>, seconds = 30): Promise<Entry> {
    const deadline = performance.now() + seconds * 1000;
    const items: Item[] = [];
    for (let after = 0, wait = 0; ;) {
      const page = await this.server.ask<Page<Item>>(`${this.route}?after=${after}&wait=${wait}`);
      items.push(...page.items);
      after = page.last;
      let unknown = "";
      try {
        for (const [key, entry] of await select(items))
          if (!this.#returned.has(key)) {
            this.#returned.add(key);
            return entry;
          }
      } catch (error) { // The app may be about to create the user or the room.
        if (!["unknown_user", "unknown_conversation"].includes((error as { code: string }).code))
          throw error;
        unknown = ` (${(error as Error).message})`;
      }
      wait = Math.min(Math.ceil((deadline - performance.now()) / 1000), longestWaitSeconds);
      if (!(wait > 0))
        throw new Error([`no ${wanted} came within ${seconds} s${unknown}. Captured ${this.route}: ${items.length}`,
          ...items.slice(-itemsInError).map(x => (x as { body?: string }).body ?? JSON.stringify(x))].join("\n"));
    }
  }
}
