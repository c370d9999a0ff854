import type { Chat, Invitation } from "../client.js";
import { keepLoaded } from "./background.js";
import { redraw } from "./redraw.js";

/** The rooms to which the user is invited. */
export class Invitations {
  all: Invitation[] = [];
  #loads = 0;

  constructor(private readonly chat: Chat) {
    chat.on("invitation", keepLoaded(chat, () => this.#load()));
  }

  async #load(): Promise<void> {
    const load = ++this.#loads;
    const all = await this.chat.invitations();
    if (load === this.#loads)
      this.all = all;
    redraw();
  }
}
