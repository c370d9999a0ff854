import { h, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import type { MenuEntry, PartData } from "../embed/contract.js";
import { duration } from "../texts/format.js";
import { direction, t } from "../texts/index.js";
import { useModal } from "./dialog.js";
import { passed, shownIn } from "./flat_tree.js";
import { Icon, type IconName } from "./icon.js";
import { moveFocus } from "./keyboard.js";
import { openOverlay, Toast, useClose } from "./overlays.js";
import { Replaceable } from "./replaceable.js";
import { activeSurface } from "./surface.js";

/** Items without an icon stand side by side at the top. False ones are left out. */
export type MenuItem = false | [icon: IconName | undefined, label: string, action: () => void];

/** Returns a menu's items. Each draw calls it, so an open menu follows rights and settings that arrive later. */
export type MenuItems = () => MenuItem[];

/** The subject of a menu, for an app that replaces it. */
type About = Pick<PartData["menu"], "conversation" | "message">;

export interface Point {
  x: number;
  y: number;
}

const margin = 8;
const longPressMs = 500;
const destructive: unknown[] = ["trash", "ban", "leave"];

/** Where the menu opens: at the pointer for a context menu, else below the element. */
export function pointOf(event: Event): Point {
  if (event instanceof MouseEvent && event.type !== "click")
    return { x: event.clientX, y: event.clientY };
  const element = event.currentTarget as Element;
  return below(shownIn(element, ".bubble")[0] ?? element);
}

export function below(element: Element): Point {
  const { left, right, bottom } = element.getBoundingClientRect();
  return { x: direction() === "rtl" ? right : left, y: bottom };
}

export function openMenu(at: Point, items: MenuItems, about?: About): void {
  const isOpen = activeSurface()?.root.querySelector(".menu"); // Android sends a contextmenu event during a long press.
  if (!isOpen && items().some(Boolean))
    openSubmenu(at, items, about);
}

/** Takes the place of the menu whose item was chosen. */
export function openSubmenu(at: Point, items: MenuItems, about?: About): void {
  openOverlay(() => <Menu at={at} about={about}
    entries={items().filter(item => item !== false).map(([icon, label, action]) => ({ icon, label, action }))} />);
}

/** Offers values, and marks the current one. */
export function openChoice<Value>(at: Point, label: string, options: [Value, string][], current: Value,
  choose: (value: Value) => void): void {
  openOverlay(() => <Menu at={at} title={label} entries={options.map(([value, label]) =>
    ({ icon: "check", label, checked: value === current, action: () => value === current || choose(value) }))} />);
}

/** Asks for how long to mute. */
export function openMuteMenu(at: Point, mute: (until: number | "forever") => void): void {
  const items = [1, 8, 24, 7 * 24].map((hours): MenuItem =>
    ["clock", duration(hours * 3600), () => mute((Date.now() + hours * 3_600_000) * 1000)]);
  openSubmenu(at, () => [...items, ["mute", t("untilUnmuted"), () => mute("forever")]]);
}

/** The props that open a menu by right click, the menu key and a long press, for which iOS has no event. */
export function contextMenu(open: (at: Point) => void) {
  return {
    onContextMenu: (event: MouseEvent) => {
      if (passed(event, "a[target], input, textarea"))
        return; // Links and fields keep the browser's menu.
      event.preventDefault();
      open(pointOf(event));
    },
    onPointerDown: (event: PointerEvent) => {
      if (event.pointerType !== "touch")
        return;
      const timer = setTimeout(() => {
        ignoreEndOfPress();
        open(pointOf(event));
      }, longPressMs);
      const press = new AbortController();
      press.signal.onabort = () => clearTimeout(timer);
      for (const name of ["pointerup", "pointercancel"])
        addEventListener(name, () => press.abort(), { signal: press.signal });
    },
  };
}

/** Lifting the finger makes a click, which would choose the item that has appeared under it. */
function ignoreEndOfPress(): void {
  const press = new AbortController();
  const options = { capture: true, signal: press.signal };
  addEventListener("click", event => {
    event.preventDefault();
    event.stopPropagation();
    press.abort();
  }, options);
  for (const name of ["pointerdown", "keydown"])
    addEventListener(name, () => press.abort(), options);
}

/** A small dialog beside the control that has opened it. With `above` it ends at the point. */
export function Popover({ at, above, kind, label, children }:
  { at: Point; above?: boolean; kind: string; label: string; children: ComponentChildren }) {
  const modal = useModal();
  useLayoutEffect(() => {
    const { style, offsetWidth, offsetHeight } = modal.ref.current!;
    const top = above ? at.y - offsetHeight : at.y;
    const left = direction() === "rtl" ? at.x - offsetWidth : at.x;
    // It stays in the window also when a phone turns or shows its keyboard.
    style.left = `clamp(${margin}px, ${left}px, 100% - ${offsetWidth + margin}px)`;
    style.top = `clamp(${margin}px, ${top}px, 100% - ${offsetHeight + margin}px)`;
  });
  return (
    <dialog {...modal} class={`popover ${kind}`} aria-label={label}
      onContextMenu={event => kind === "menu" && event.preventDefault()}>
      {children}
      <Toast />
    </dialog>
  );
}

type Entry = MenuEntry & { icon?: IconName; action: () => void };

function Menu({ at, title, entries, about }: { at: Point; title?: string; entries: Entry[]; about?: About }) {
  const close = useClose();
  const list = useRef<HTMLDivElement>(null);
  const buttons = () => shownIn(list.current!, "[role^=menuitem]");
  useLayoutEffect(() => {
    if (!list.current!.matches(":focus-within")) // The item that had the focus is gone.
      buttons()[0]?.focus();
  });
  const choose = ({ label }: MenuEntry) => {
    close();
    entries.find(entry => entry.label === label)?.action();
  };
  const data = () =>
    ({ ...about, items: entries.map(({ icon, label, checked }) => ({ icon, label, checked })), choose, close });
  return (
    <Popover at={at} kind="menu" label={title ?? t("actions")}>
      {title && <small>{title}</small>}
      <div ref={list} role="menu" onKeyDown={event => moveFocus(event, buttons(), !title)}>
        <Replaceable part="menu" data={data}>
          {entries.map(({ icon, label, checked }) =>
            <button key={label} role={title ? "menuitemradio" : "menuitem"} aria-checked={checked}
              class={!icon ? "quick" : destructive.includes(icon) ? "warning" : ""} onClick={() => choose({ label })}>
              {icon && <Icon name={icon} />}{label}
            </button>)}
        </Replaceable>
      </div>
    </Popover>
  );
}
