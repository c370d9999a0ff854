import type { ScrollPlace } from "../state/session.js";

const nearEndPixels = 40;
/** A row is on the screen if so much of it is, or all of it. */
const legiblePixels = 40;

const bottomOf = (row: HTMLElement) => row.offsetTop + row.offsetHeight;

/**
 * Keeps the timeline still while its content changes. At the end it follows new messages. Elsewhere it holds the
 * first visible message in place. Safari has no scroll anchoring, and other browsers turn theirs off at the very top.
 */
export class ScrollKeeper {
  follows = true;
  /** The last row is the last message of the conversation. */
  hasEnd = true;
  #box!: HTMLElement;
  #anchor: HTMLElement | undefined;
  #anchorBottom = 0;
  #top = 0;
  #end = 0;

  /** Observes the sizes until the result is called. */
  attach(box: HTMLElement, resized: () => void): () => void {
    this.#box = box;
    const observer = new ResizeObserver(() => {
      this.restore();
      resized();
    });
    observer.observe(box);
    observer.observe(box.querySelector("ol")!);
    return () => observer.disconnect();
  }

  get isNearTop(): boolean {
    return this.#box.scrollTop < this.#box.clientHeight;
  }

  get isNearBottom(): boolean {
    return this.#box.scrollHeight - this.#box.scrollTop < 2 * this.#box.clientHeight;
  }

  /** The index of the first row on the screen, and that of the first row below it. */
  get onScreen(): [top: number, bottom: number] {
    const { scrollTop, clientHeight } = this.#box;
    const rows = this.rows();
    const startsAbove = (row: HTMLElement) =>
      Math.min(row.offsetTop + legiblePixels, bottomOf(row)) <= scrollTop + clientHeight + 1;
    return [rows.filter(row => bottomOf(row) <= scrollTop).length, rows.filter(startsAbove).length];
  }

  /** Undefined at the end. It is known without a layout, so also when the timeline has left the page. */
  get place(): ScrollPlace | undefined {
    const seq = Number(this.#anchor?.dataset.seq);
    return !this.follows && seq ? { seq, offset: this.#anchorBottom - this.#top } : undefined;
  }

  /** One for each message. */
  rows(): HTMLElement[] {
    return [...this.#box.querySelectorAll<HTMLElement>("[data-seq]")];
  }

  /** Call it on each scroll event. */
  scrolled(): void {
    this.restore();
    this.follows ||= this.#isNearEnd;
  }

  /** Call it after each change of the content. */
  restore(): void {
    const box = this.#box;
    const anchor = this.#anchor;
    const isLower = box.scrollTop < this.#top - 1;
    const atBottom = box.scrollTop + box.clientHeight >= box.scrollHeight - 1;
    const shift = anchor?.isConnected ? bottomOf(anchor) - this.#anchorBottom : 0;
    if ((isLower && !atBottom) || !this.hasEnd)
      this.follows = this.#isNearEnd;
    if (!this.follows && shift !== 0) // When rows go, the browser may have lowered the position already.
      box.scrollTop = (isLower && atBottom ? this.#top : box.scrollTop) + shift;
    else if (this.follows && this.#end !== box.scrollHeight - box.clientHeight)
      box.scrollTop = box.scrollHeight;
    this.#remember();
  }

  /** Puts the row into the upper part of the view, or its lower edge at `offset`. Without a row it goes to the end. */
  show(row?: HTMLElement | null, offset?: number): void {
    this.#box.scrollTop = !row ? this.#box.scrollHeight
      : offset === undefined ? row.offsetTop - this.#box.clientHeight / 4 : bottomOf(row) - offset;
    this.follows = this.#isNearEnd;
    this.#remember();
  }

  get #isNearEnd(): boolean {
    return this.hasEnd && this.#box.scrollTop + this.#box.clientHeight > this.#box.scrollHeight - nearEndPixels;
  }

  /** Measures the lower edge, because a row loses its author line when an older message joins its group. */
  #remember(): void {
    this.#top = this.#box.scrollTop;
    this.#end = this.#box.scrollHeight - this.#box.clientHeight;
    this.#anchor = this.rows().find(row => bottomOf(row) > this.#top);
    this.#anchorBottom = this.#anchor ? bottomOf(this.#anchor) : 0;
  }
}
