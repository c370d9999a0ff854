import type { Chat, Conversation } from "../index.js";
import { typingLasts } from "../limits.js";
import type { Timer } from "../util/basics.js";
import { inPlainOrder } from "./names.js";
import { Observable, type Stop } from "./observable.js";

/** The members who are busy in a conversation. Each goes with their message, or after 6 seconds. */
export class Activity extends Observable {
  /** A member who is typing has an empty text. */
  readonly #members = new Map<string, { text: string; timer: Timer }>();

  /** Without `withSignals`, only typing counts. */
  constructor(private readonly chat: Chat, private readonly conversation: Conversation,
    private readonly withSignals = true) {
    super();
  }

  get typing(): string[] {
    return [...this.#members].flatMap(([user, { text }]) => text ? [] : user);
  }

  /** The `text` of each member's last signal. */
  get signals(): { user: string; text: string }[] {
    return [...this.#members].flatMap(([user, { text }]) => text ? { user, text } : []);
  }

  protected override start(): Stop[] {
    const { chat, conversation } = this;
    return [
      conversation.on("typing", user => this.#set(user, "")),
      conversation.on("signal", ({ sender, data }) => this.withSignals && typeof data?.text === "string"
        && !conversation.sealed && this.#set(sender, inPlainOrder(data.text) || undefined)),
      chat.on("message", message => message.conversation === conversation.id && this.#set(message.sender)),
      () => this.#members.forEach((_, user) => this.#set(user)),
    ];
  }

  #set(user: string, text?: string): void {
    clearTimeout(this.#members.get(user)?.timer);
    if (text !== undefined)
      this.#members.set(user, { text, timer: setTimeout(() => this.#set(user), typingLasts) });
    else if (!this.#members.delete(user))
      return;
    this.changed();
  }
}
