import type { AsyncStorage } from "../../src/store.js";

/** A double of AsyncStorage. It keeps text as UTF-8, as Android does. */
export class Items implements AsyncStorage {
  readonly all = new Map<string, string>();
  /** It fails after so many changes. */
  left = Infinity;

  getItem = (key: string) => Promise.resolve(this.all.get(key) ?? null);
  setItem = (key: string, value: string) => this.#change(() => this.all.set(key, Buffer.from(value).toString()));
  removeItem = (key: string) => this.#change(() => this.all.delete(key));

  #change(change: () => unknown): Promise<void> {
    return this.left-- > 0 ? Promise.resolve(void change()) : Promise.reject(new Error("database or disk is full"));
  }
}
