// A small app on the SDK, which runs in Node and in a page. Its user has a sealed chat with bob, and a plain one with
// cyd.

import type { Chat, Said, View } from "../../../../web/client/src/index.js";
import * as sealed from "../../../../web/client/src/sealed.js";

export const sealing = (): typeof sealed => sealed;

export const notes = "bytes of a file\n".repeat(100);

function lineOf(message: ReturnType<View["get"]>[number]): string {
  const { text, file, reactions = {}, unreadable } = message as Said;
  const marks = [...Object.keys(reactions), unreadable?.why, (message.waiting ?? message.revising) && "waiting"];
  return [text ?? file?.name, ...marks.filter(Boolean).map(mark => `(${mark})`)].join(" ");
}

export class App {
  readonly #views = new Map<string, View>();

  constructor(readonly chat: Chat) {}

  /** The messages of the chat with `peer`, with their reactions and whether they wait in the outbox. */
  async lines(peer: string): Promise<string[]> {
    const view = this.#views.get(peer) ?? this.chat.with(peer).view();
    this.#views.set(peer, view);
    await view.loaded;
    return view.get().filter(x => x.type === "message").map(lineOf);
  }

  /** The node's records of the plain chat with `peer`: each as its text, its reaction or the content of its file. */
  async records(peer: string): Promise<unknown[]> {
    const { messages } = await this.chat.request<{ messages: (Said & { reaction?: string })[] }>("history",
      { conversation: this.chat.with(peer).id });
    return Promise.all(messages.map(async ({ text, reaction, file }) =>
      file ? (await this.chat.download(file)).text() : reaction ?? text));
  }

  /** The peer and the last stored message of each chat. */
  async rows(): Promise<string[]> {
    return (await this.chat.list()).map(row => `${row.peer}: ${row.last?.text}`).sort();
  }

  waiting(): number {
    return this.chat.outbox.entries.size;
  }

  reconnect(): void {
    this.chat.reconnect();
  }

  async send(peer: string, text: string): Promise<void> {
    await this.chat.with(peer).send(text);
  }

  async setUpKeys(): Promise<void> {
    await new sealed.Sealing(this.chat).setUp(sealed.newRecoveryKey());
  }

  async seal(peer: string): Promise<void> {
    await new sealed.Sealing(this.chat).seal(this.chat.with(peer));
  }

  /** Resolves when the store has the entries. */
  async fillOutbox(withFile: boolean): Promise<void> {
    const cyd = this.chat.with("cyd");
    void Promise.allSettled([
      cyd.send("first"),
      cyd.react(1, "👍"),
      ...withFile ? [cyd.sendFile(new File([notes], "notes.txt", { type: "text/plain" }))] : [],
      cyd.send("last"),
      this.chat.with("bob").send("sealed later"),
    ]);
    await this.chat.saved();
  }

  close(): Promise<void> {
    return this.chat.close();
  }
}
