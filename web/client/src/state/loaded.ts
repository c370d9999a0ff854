import type { Chat } from "../index.js";
import type { Timer } from "../util/basics.js";
import { ifRetryable } from "./background.js";
import { Observable, type Stop } from "./observable.js";

/** An answer of the node. It loads on each connection, and again while a busy node refuses it. */
export class Loaded<Value> extends Observable {
  value: Value | undefined;
  error: Error | undefined;
  #loads = 0;
  #retry: Timer | undefined;

  /** `listen` calls `reload` for the events that change the answer. */
  constructor(private readonly chat: Chat, private readonly load: () => Promise<Value>,
    private readonly listen: (reload: () => void) => Stop[] = () => []) {
    super();
  }

  readonly reload = (): void => {
    const load = this.#cancel();
    if (this.chat.state.name === "online")
      void this.load().then(value => ({ value, error: undefined }), (error: unknown) => ({ error })).then(result => {
        if (load !== this.#loads)
          return;
        Object.assign(this, result);
        this.#retry = ifRetryable(result.error, this.reload);
        this.changed();
      });
  };

  protected override start(): Stop[] {
    this.reload();
    return [this.chat.on("state", this.reload), ...this.listen(this.reload), () => this.#cancel()];
  }

  #cancel(): number {
    clearTimeout(this.#retry);
    return ++this.#loads;
  }
}
