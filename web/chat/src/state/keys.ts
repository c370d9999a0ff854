// The page's way to the library's module for sealed conversations, which is loaded when it is first needed.

import type { Chat, SealedModule, Sealing } from "../client.js";
import { pageError } from "../texts/index.js";
import { throttle } from "./background.js";
import { redraw } from "./redraw.js";

let failures = 0;

/** Loads it from the node. A browser remembers that a module failed to load, unless the address differs. */
export function loadSealedModule(url: string): Promise<SealedModule> {
  const address = `${url}/parley-sealed.js#${failures}`;
  return (import(/* @vite-ignore */ /* webpackIgnore: true */ address) as Promise<SealedModule>).catch(() => {
    ++failures;
    throw pageError("offline");
  });
}

export class Keys {
  /** Rises when the keys, a fingerprint or a group may have changed. */
  version = 0;
  #sealing: Sealing | undefined;

  constructor(private readonly chat: Chat) {
    chat.on("refused", ({ refused }) => refused?.code === "not_set_up" && this.#changed());
  }

  async module(): Promise<SealedModule> {
    if (!this.chat.sealing)
      throw pageError("unsupported");
    return await this.chat.sealing() as SealedModule;
  }

  async sealing(): Promise<Sealing> {
    const { Sealing } = await this.module();
    if (!this.#sealing) {
      this.#sealing = new Sealing(this.chat);
      this.#sealing.on("change", throttle(100, () => this.#changed()));
    }
    return this.#sealing;
  }

  /** Does what the user asked for. Also a failure may show that something has changed. */
  change(action: (sealing: Sealing) => Promise<unknown>): Promise<unknown> {
    return this.sealing().then(action).finally(() => this.#changed());
  }

  #changed(): void {
    ++this.version;
    redraw();
  }
}
