// A typical app on the JavaScript SDK: a cache, a live list with names, and an open chat with read marks.
// It is the model for the benchmarks, and compiles with the SDK of each release since 0.5.0.

import { Chat, memory, type Conversation, type OpenSocket, type Store } from "../../../web/client/src/index.js";
import { LiveList } from "../../../web/client/src/list.js";

export class ChatApp {
  chat!: Chat;
  /** Is called when the node has the read mark for a message of the open chat. */
  onRead: () => void = () => undefined;
  readonly #store: Store = { ...memory(), optionalTables: ["pins", "details", "people"] };
  #stops: (() => void)[] = [];

  constructor(readonly url: string, readonly name: string, readonly token: string, readonly socket: OpenSocket) {}

  /** Resolves with the number of all conversations when the first page of the list is on the screen. */
  start(): Promise<number> {
    const { name, token, socket } = this;
    this.chat = new Chat(this.url, { user: name, login: () => ({ name, token }), store: this.#store, socket });
    return new Promise((resolve, reject) => this.#stops.push(
      new LiveList(this.chat, { with: ["people"] }).subscribe(({ loaded, error, totals, hasMore, conversations }) => {
        if (error)
          reject(error);
        else if (loaded && this.chat.state.name === "online" && (!hasMore || totals.total > conversations.length))
          resolve(totals.total);
      })));
  }

  async open(conversation: Conversation): Promise<void> {
    const view = conversation.view({ with: ["people"] });
    this.#stops.push(view.subscribe(() => undefined), this.chat.on("message", message => {
      if (message.conversation === conversation.id)
        void conversation.read(message.seq).then(() => this.onRead());
    }));
    await view.loaded;
  }

  stop(): Promise<void> {
    this.#stops.splice(0).forEach(stop => stop());
    return this.chat.close();
  }
}
