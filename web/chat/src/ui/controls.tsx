import { Fragment, h, type ComponentChildren } from "preact";
import { useEffect, useId, useLayoutEffect, useRef, useState } from "preact/hooks";

import type { PartData } from "../embed/contract.js";
import { t, type TextKey } from "../texts/index.js";
import { Icon, type IconName } from "./icon.js";
import { moveFocus } from "./keyboard.js";
import { Replaceable } from "./replaceable.js";

export function Button({ icon, label, kind = "", action }:
  { icon?: IconName; label: string; kind?: "" | "primary" | "warning"; action: () => void }) {
  return <button type="button" class={`button ${kind}`} onClick={action}>{icon && <Icon name={icon} />}{label}</button>;
}

interface SelectProps<Value> {
  label: string;
  options: [value: Value, label: string][];
  name?: string;
  value?: Value;
  change?: (value: Value) => void;
}

export function Select<Value extends string | number>({ label, options, change, ...rest }: SelectProps<Value>) {
  const id = useId();
  return (
    <div class="setting">
      <label for={id}>{label}</label>
      <select id={id} {...rest} onChange={event => change?.(options[event.currentTarget.selectedIndex]![0])}>
        {options.map(([value, text]) => <option key={value} value={value}>{text}</option>)}
      </select>
    </div>
  );
}

interface CheckboxProps {
  label: string;
  hint?: string;
  name?: string;
  checked?: boolean;
  disabled?: boolean;
  change?: (checked: boolean) => void;
}

export function Checkbox({ label, hint, change, ...rest }: CheckboxProps) {
  return (
    <label class="checkbox">
      <input type="checkbox" {...rest} onChange={event => change?.(event.currentTarget.checked)} />
      <span>{label} <small>{hint}</small></span>
    </label>
  );
}

export function SearchBox({ label, change, ...rest }:
  { label: string; value: string; change: (text: string) => void; autofocus?: boolean }) {
  return (
    <div class="search-box">
      <Icon name="search" />
      <input type="search" autocomplete="off" aria-label={label} placeholder={label} {...rest}
        onInput={event => change(event.currentTarget.value)} />
    </div>
  );
}

export function matches(filter: string, ...texts: string[]): boolean {
  return texts.some(text => text.toLowerCase().includes(filter.trim().toLowerCase()));
}

/** The keys of `panels` are the labels. A panel that is false has no tab. */
export function Tabs({ panels }: { panels: Partial<Record<TextKey, ComponentChildren>> }) {
  const names = (Object.keys(panels) as TextKey[]).filter(name => panels[name]);
  const [chosen, choose] = useState(names[0]!);
  const current = panels[chosen] ? chosen : names[0]!;
  if (names.length === 1)
    return <>{panels[current]}</>;
  return <>
    <div class="tabs" role="tablist" onKeyDown={event => moveFocus(event, "button", true)?.click()}>
      {names.map(name =>
        <button key={name} role="tab" aria-selected={name === current} tabIndex={name === current ? 0 : -1}
          onClick={() => choose(name)}>{t(name)}</button>)}
    </div>
    <div key={current} class="stack" role="tabpanel" aria-label={t(current)}>{panels[current]}</div>
  </>;
}

/** Ends a list of `count` rows, and asks for more when it scrolls into view. */
export function More({ count, load }: { count: number; load: () => void }) {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(([entry]) => entry!.isIntersecting && button.current?.click());
    observer.observe(button.current!);
    return () => observer.disconnect();
  }, [count]);
  return <button ref={button} class="link" onClick={load}>{t("showMore")}</button>;
}

/** So many chats fill a window of 1,200 pixels. */
const rowsAtOnce = 20;

/** A list that renders its rows as the user scrolls. `loadMore` is given while the node has more items. */
export function LongList<Item>({ items, row, loadMore }:
  { items: readonly Item[]; row: (item: Item) => ComponentChildren; loadMore?: false | (() => void) }) {
  const [limit, setLimit] = useState(rowsAtOnce);
  const count = Math.min(limit, items.length);
  const extend = () => {
    setLimit(count + rowsAtOnce);
    if (loadMore && count + rowsAtOnce > items.length)
      loadMore();
  };
  return <>
    <ul class="rows">{items.slice(0, limit).map(row)}</ul>
    {(items.length > limit || loadMore) && <More count={count} load={extend} />}
  </>;
}

/** The children are actions, and stay if the app replaces the rest. */
export function Empty({ text, reason = "other", children }:
  { text: string; reason?: PartData["empty"]["reason"]; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <Replaceable part="empty" data={() => ({ reason, text })}><Icon name="chat" /><p>{text}</p></Replaceable>
      {children}
    </div>
  );
}

/** Stands in place of a screen that cannot be shown. */
export function Failure({ children, ...data }: PartData["error"] & { children?: ComponentChildren }) {
  return (
    <div class="empty">
      <Replaceable part="error" data={() => data}>
        <Icon name="alert" /><p>{data.text}</p>
        {children}
        {data.retry && <Button label={t("retry")} action={data.retry} />}
      </Replaceable>
    </div>
  );
}

/** Returns a ref for an element whose first input gets the focus. `autofocus` works in dialogs only. */
export function useInitialFocus(inputs: unknown[] = []) {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => ref.current?.querySelector("input")?.focus(), inputs);
  return ref;
}
