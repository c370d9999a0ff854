import type { Draw, Drawing } from "../embed/contract.js";

/** The box in which an app draws a part. If the app declines or throws, it holds the original until the next data. */
export class AppBox<Data> {
  #box: HTMLElement | undefined;
  #draw: Draw<Data> | undefined;
  #drawing: Drawing<Data> = {};

  constructor(readonly slot: HTMLSlotElement, readonly original: HTMLElement) {}

  show(draw: Draw<Data>, data: Data): void {
    try {
      if (draw === this.#draw && this.#drawing.update)
        this.#drawing.update(data);
      else
        this.#begin(draw, data);
    } catch (error) { // Senders choose much of the data, and must not break the chat.
      reportError(error);
      this.#fallBack();
    }
  }

  remove(): void {
    try {
      this.#drawing.destroy?.();
    } catch (error) {
      reportError(error);
    }
    this.#drawing = {};
    this.#box?.remove();
  }

  #begin(draw: Draw<Data>, data: Data): void {
    const box = this.#renew();
    const drawn = draw(data, box, this.original);
    this.#draw = draw;
    this.#drawing = typeof drawn === "function" ? { destroy: drawn } : drawn || {};
    if (drawn === false)
      this.#fallBack();
    else if (drawn instanceof Promise)
      drawn.catch((error: unknown) => {
        reportError(error);
        if (box.parentNode)
          this.#fallBack();
      });
  }

  #fallBack(): void {
    this.#renew().append(this.original);
  }

  #renew(): HTMLElement {
    this.remove();
    this.#box = Object.assign(document.createElement("div"), { slot: this.slot.name });
    return (this.slot.getRootNode() as ShadowRoot).host.appendChild(this.#box);
  }
}
