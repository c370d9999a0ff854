import { Component, h, render, type ComponentChildren } from "preact";

/** Hands the contexts of one tree of Preact to another. */
class Bridge extends Component<{ context: object }> {
  override getChildContext(): object {
    return this.props.context;
  }

  render() {
    return this.props.children;
  }
}

/** The chat's own form of a replaced part. It has a shadow root, so it keeps its styles inside the app's box. */
export class Original {
  readonly element = document.createElement("div");
  readonly #root = this.element.attachShadow({ mode: "open" });

  constructor(readonly slot: HTMLElement, part: string) {
    this.element.dataset.original = part;
    this.#root.adoptedStyleSheets = [...(slot.getRootNode() as ShadowRoot).adoptedStyleSheets];
  }

  /** Selectors do not cross a shadow root, so elements without a box repeat the classes around the slot. */
  show(content: ComponentChildren, context: object): void {
    for (let outer = this.slot.parentElement; outer; outer = outer.parentElement)
      content = <div data-outer class={outer.className} dir={outer.dir as "rtl" || undefined}>{content}</div>;
    render(<Bridge context={context}>{content}</Bridge>, this.#root);
  }

  remove(): void {
    render(null, this.#root);
  }
}
