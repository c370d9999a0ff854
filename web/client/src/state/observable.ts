import { Emitter } from "../util/emitter.js";

export type Stop = () => void;

/** State that screens follow. It loads nothing before it has a subscriber, so a render may make one and drop it. */
export class Observable {
  /** Rises with each change. */
  revision = 0;
  readonly #events = new Emitter<{ change: undefined }>();
  #subscribers = 0;
  #stops: Stop[] = [];

  readonly subscribe = (listener: () => void): Stop => {
    const stop = this.#events.on("change", () => listener());
    if (!this.#subscribers++)
      this.#stops = this.start();
    return () => {
      stop();
      if (!--this.#subscribers)
        this.#stops.forEach(each => each());
    };
  };

  readonly changed = (): void => {
    ++this.revision;
    this.#events.emit("change", undefined);
  };

  /** Runs for the first subscriber. The results are called when the last one has gone. */
  protected start(): Stop[] {
    return [];
  }
}
