// Lets an app draw a part. Its box is a child of the element and shows through a slot, so the app's styles apply.

import { Component, createRef, Fragment, h, type ComponentChildren } from "preact";
import { useRef } from "preact/hooks";

import type { Draw, Drawing, PartData } from "../embed/contract.js";
import { Original } from "./original.js";
import { useSurface } from "./surface.js";

let lastSlot = 0;

/** Shows its children unless the app replaces the part. Only then is `data` called. */
export function Replaceable<Part extends keyof PartData>({ part, data, children }:
  { part: Part; data: () => PartData[Part]; children?: ComponentChildren }) {
  const draw = useSurface().parts[part] as Draw<object> | undefined;
  const stable = useStable(draw && data());
  return draw ? <Replacement part={part} draw={draw} data={stable}>{children}</Replacement> : <>{children}</>;
}

type Fields = Record<string, unknown>;

const isJson = (value: unknown) =>
  Array.isArray(value) || (!!value && Object.getPrototypeOf(value) === Object.prototype);

/** Returns the same object until a field changes. Its functions never change, and call those of the latest render. */
function useStable(fields: Fields = {}): Fields {
  const kept = useRef<{ latest: Fields; stable: Fields }>({ latest: fields, stable: {} }).current;
  kept.latest = fields;
  for (const name in { ...kept.stable, ...fields }) {
    const before = kept.stable[name];
    const value = typeof fields[name] !== "function" ? fields[name]
      : before ?? ((first: unknown) => (kept.latest[name] as ((first: unknown) => void) | undefined)?.(first));
    if (value !== before && !(isJson(value) && JSON.stringify(value) === JSON.stringify(before)))
      kept.stable = { ...kept.stable, [name]: value };
  }
  return kept.stable;
}

interface Props<Data> {
  part: string;
  draw: Draw<Data>;
  data: Data;
  children?: ComponentChildren;
}

/** If the app declines or throws, the children stand in until the data changes. Senders choose much of that data. */
export class Replacement<Data> extends Component<Props<Data>> {
  readonly #name = `part-${++lastSlot}`;
  readonly #slot = createRef<HTMLSlotElement>();
  #original!: Original;
  #box: HTMLElement | undefined;
  #drawing: Drawing<Data> = {};

  override componentDidMount(): void {
    this.#original = new Original(this.#slot.current!, this.props.part);
    this.componentDidUpdate({});
  }

  override componentDidUpdate(before: Partial<Props<Data>>): void {
    const { draw, data, children } = this.props;
    this.#original.show(children, this.context as object);
    try {
      if (draw !== before.draw || (data !== before.data && !this.#drawing.update))
        this.#draw();
      else if (data !== before.data)
        this.#drawing.update!(data);
    } catch (error) {
      reportError(error);
      this.#fallBack();
    }
  }

  override componentWillUnmount(): void {
    this.#end();
    this.#original.remove();
  }

  render({ part }: Props<Data>) {
    return <slot ref={this.#slot} name={this.#name} data-part={part} />;
  }

  #draw(): void {
    const box = this.#newBox();
    const drawn = this.props.draw(this.props.data, box, this.#original.element);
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
    this.#newBox().append(this.#original.element);
  }

  #newBox(): HTMLElement {
    this.#end();
    this.#box = Object.assign(document.createElement("div"), { slot: this.#name });
    return (this.#slot.current!.getRootNode() as ShadowRoot).host.appendChild(this.#box);
  }

  #end(): void {
    try {
      this.#drawing.destroy?.();
    } catch (error) {
      reportError(error);
    }
    this.#drawing = {};
    this.#box?.remove();
  }
}
