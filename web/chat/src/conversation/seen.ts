/**
 * The parts of a conversation that were on the screen. A read cursor is one number, so it cannot pass a message that
 * the user has not seen. What was seen behind such a gap counts as soon as the gap is closed.
 */
export class Seen {
  /** Each range begins behind its first seq and includes its second. No two of them touch. */
  #ranges: [after: number, upTo: number][] = [];

  add(after: number, upTo: number): void {
    const touching = this.#ranges.filter(([from, to]) => from <= upTo && to >= after);
    const ends = [after, upTo, ...touching.flat()];
    this.#ranges = this.#ranges.filter(range => !touching.includes(range));
    this.#ranges.push([Math.min(...ends), Math.max(...ends)]);
  }

  /** How far the cursor may move from `read`. */
  cursorFrom(read: number): number {
    return this.#ranges.find(([after, upTo]) => after <= read && read < upTo)?.[1] ?? read;
  }
}
