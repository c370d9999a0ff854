import type { Chat, Conversation } from "../client.js";
import { storage } from "../state/storage.js";
import { pageError } from "../texts/index.js";

/** Covers the error of the device's estimate of the node's clock. */
const clockErrorUs = 10e6;

/** A visitor's first message. There is no outbox before the login, so it waits in the page's storage. */
export class FirstMessage {
  text: string;
  /** By the device's clock, in milliseconds. A draft has 0. */
  #submittedAt: number;
  readonly #draftKey: string;
  /** Typing in another tab must not replace a submitted message. */
  readonly #submittedKey: string;

  constructor(route: string) {
    this.#draftKey = `visitor-draft ${route}`;
    this.#submittedKey = `visitor-message ${route}`;
    const [, time = 0, text] = /^(\d+) (.*)$/s.exec(storage.get(this.#submittedKey)) ?? [];
    this.#submittedAt = Number(time);
    this.text = text ?? storage.get(this.#draftKey);
  }

  /** The next page sends a submitted message without being asked. */
  get isSubmitted(): boolean {
    return this.#submittedAt > 0;
  }

  edit(text: string): void {
    storage.set(this.#draftKey, text);
    this.#forget();
    this.text = text;
  }

  submit(): void {
    this.#submittedAt ||= Date.now();
    storage.set(this.#submittedKey, this.#record);
    storage.set(this.#draftKey, "");
  }

  /** Makes it a draft again. */
  withdraw(): void {
    this.edit(this.text);
  }

  /** Resolves when the conversation has the message. An earlier page or another tab may have sent it already. */
  async sendTo(chat: Chat, conversation: Conversation): Promise<void> {
    const send = async () => {
      if (!await this.#isIn(chat, conversation))
        await conversation.send(this.text.trim()).catch((error: unknown) => {
          for (const { key } of conversation.refused.filter(({ fields }) => fields.text === this.text.trim())) {
            this.withdraw();
            chat.drop(key);
          }
          throw error;
        });
      this.#forget();
    };
    await (navigator.locks?.request(`parley ${this.#submittedKey}`, send) ?? send());
  }

  async #isIn(chat: Chat, conversation: Conversation): Promise<boolean> {
    const view = conversation.view();
    await Promise.all([view.loaded, chat.outbox.load()]);
    conversation.leave(view);
    if (!view.range) // The connection has broken.
      throw pageError("offline");
    const since = chat.now() - (Date.now() - this.#submittedAt) * 1000 - clockErrorUs;
    return view.get().some(({ sender, text, time, waiting }) =>
      sender === chat.user && text === this.text.trim() && (waiting ? !waiting.refused : time >= since));
  }

  get #record(): string {
    return `${this.#submittedAt} ${this.text}`;
  }

  #forget(): void {
    if (storage.get(this.#submittedKey) === this.#record)
      storage.set(this.#submittedKey, "");
    this.#submittedAt = 0;
  }
}
