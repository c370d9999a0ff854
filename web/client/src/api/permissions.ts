// The user's permissions in one conversation, or the user's rights (docs/build/clients.md, "Permissions").

export class Permissions {
  /** Undefined until the node has named them. */
  now: readonly string[] | undefined;
  #onChange: () => void;
  /** Counts the pushes and questions. */
  #asked = 0;
  /** The number of the last one that `now` includes. */
  #taken = 0;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Takes those of the cache, unless the node has named some. */
  assume(can: string[] | undefined): void {
    if (can && !this.now && !this.#taken) {
      this.now = can;
      this.#onChange();
    }
  }

  /** Returns a function that takes an answer, unless a push or a later answer has overtaken it. */
  ask(): (can?: string[]) => void {
    const version = ++this.#asked;
    return can => {
      this.#taken = Math.max(this.#taken, version);
      if (version === this.#taken && can?.join() !== this.now?.join()) {
        this.now = can;
        this.#onChange();
      }
    };
  }
}
