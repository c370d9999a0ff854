/** Typed events. */
export class Emitter<Events> {
  /** @internal Vue wraps no object with a tag in a proxy, through which private members would be out of reach. */
  readonly [Symbol.toStringTag] = "Parley";
  #listeners: { [E in keyof Events]?: Set<(value: Events[E]) => void> } = {};

  /** Returns a function that removes the listener. */
  on<E extends keyof Events>(event: E, listener: (value: Events[E]) => void): () => void {
    const all = this.#listeners[event] ??= new Set();
    all.add(listener);
    return () => void all.delete(listener);
  }

  /** @internal A listener that throws does not stop the others. */
  emit<E extends keyof Events>(event: E, value: Events[E]): void {
    for (const listener of [...this.#listeners[event] ?? []])
      try {
        listener(value);
      } catch (error) {
        queueMicrotask(() => { throw error; });
      }
  }
}
