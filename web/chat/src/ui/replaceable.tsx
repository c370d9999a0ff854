// Lets an app draw a part. Its box is a child of the element and shows through a slot, so the app's styles apply.

import { Fragment, h, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { Draw, PartData } from "../embed/contract.js";
import { AppBox } from "./app_box.js";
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

/** It draws in layout effects, which run before those of the menu or the timeline that measures it. */
export function Replacement<Data>({ part, draw, data, children }: Props<Data>, context?: object) {
  const [name] = useState(() => `part-${++lastSlot}`);
  const slot = useRef<HTMLSlotElement>(null);
  const original = useRef<Original>(undefined);
  const box = useRef<AppBox<Data>>(undefined);
  useLayoutEffect(() => {
    original.current = new Original(slot.current!, part);
    box.current = new AppBox(slot.current!, original.current.element);
    return () => {
      box.current!.remove();
      original.current!.remove();
    };
  }, []);
  useLayoutEffect(() => original.current!.show(children, context!));
  useLayoutEffect(() => box.current!.show(draw, data), [draw, data]);
  return <slot ref={slot} name={name} data-part={part} />;
}
