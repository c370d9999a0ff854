import { redraw } from "../state/redraw.js";
import { ParleyChatElement } from "./element.js";

/** The chat behind a launcher in a corner of the page. */
export class ParleyBubbleElement extends ParleyChatElement {
  static override readonly observedAttributes = [...ParleyChatElement.observedAttributes, "open", "label"];

  /** @internal */
  protected override readonly bubble = this;

  /** Reflects the attribute. */
  get open(): boolean {
    return this.hasAttribute("open");
  }

  set open(open: boolean) {
    this.toggleAttribute("open", Boolean(open));
  }

  override attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (ParleyChatElement.observedAttributes.includes(name))
      return super.attributeChangedCallback(name, before, value);
    redraw();
    if (name === "open" && (before === null) !== (value === null))
      this.dispatchEvent(new CustomEvent("parley-toggle", { detail: this.open, bubbles: true }));
  }
}
