/** A value that components follow with `useStore`. */
export class Store<Value> {
  #listeners = new Set<(value: Value) => void>();

  constructor(private value: Value) {}

  get = (): Value => this.value;

  subscribe = (listener: (value: Value) => void): () => void => {
    this.#listeners.add(listener);
    listener(this.value);
    return () => this.#listeners.delete(listener);
  };

  set(value: Value): void {
    this.value = value;
    this.#listeners.forEach(listener => listener(value));
  }
}
