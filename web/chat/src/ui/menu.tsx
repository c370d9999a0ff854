import { h } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { duration } from "../texts/format.js";
import { t } from "../texts/index.js";
import { useModal } from "./dialog.js";
import { Icon, type IconName } from "./icon.js";
import { moveFocus } from "./keyboard.js";
import { openOverlay } from "./overlays.js";

/** Items without an icon stand side by side at the top. False ones are left out. */
export type MenuItem = false | [icon: IconName | undefined, label: string, action: () => void];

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
  const { left, bottom } = (element.querySelector(".bubble") ?? element).getBoundingClientRect();
  return { x: left, y: bottom };
}

export function openMenu(at: Point, items: MenuItem[]): void {
  const isOpen = document.querySelector(".menu"); // Android sends a contextmenu event during a long press.
  if (!isOpen && items.some(Boolean))
    openOverlay(() => <Menu at={at} items={items} />);
}

/** Asks for how long to mute. */
export function openMuteMenu(at: Point, mute: (until: number | "forever") => void): void {
  const items = [1, 8, 24, 7 * 24].map((hours): MenuItem =>
    ["clock", duration(hours * 3600), () => mute((Date.now() + hours * 3_600_000) * 1000)]);
  openOverlay(() => <Menu at={at} items={[...items, ["mute", t("untilUnmuted"), () => mute("forever")]]} />);
}

/** The props that open a menu by right click, the menu key and a long press, for which iOS has no event. */
export function contextMenu(open: (at: Point) => void) {
  return {
    onContextMenu: (event: MouseEvent) => {
      if ((event.target as Element).closest("a[target]"))
        return; // Links keep the browser's menu.
      event.preventDefault();
      open(pointOf(event));
    },
    onPointerDown: (event: PointerEvent) => {
      if (event.pointerType !== "touch")
        return;
      const timer = setTimeout(() => open(pointOf(event)), longPressMs);
      const press = new AbortController();
      press.signal.onabort = () => clearTimeout(timer);
      for (const name of ["pointerup", "pointercancel"])
        addEventListener(name, () => press.abort(), { signal: press.signal });
    },
  };
}

function Menu({ at, items }: { at: Point; items: MenuItem[] }) {
  const modal = useModal();
  useLayoutEffect(() => {
    const { style, offsetWidth, offsetHeight } = modal.ref.current!;
    style.left = `${Math.max(margin, Math.min(at.x, innerWidth - offsetWidth - margin))}px`;
    style.top = `${Math.max(margin, Math.min(at.y, innerHeight - offsetHeight - margin))}px`;
  }, []);
  return (
    <dialog {...modal} class="menu" aria-label={t("actions")} onContextMenu={event => event.preventDefault()}>
      <div role="menu" onKeyDown={event => moveFocus(event, "button", true)}>
        {items.filter(item => item !== false).map(([icon, label, action]) =>
          <button key={label} role="menuitem" class={!icon ? "quick" : destructive.includes(icon) ? "warning" : ""}
            onClick={() => { modal.onClose(); action(); }}>
            {icon && <Icon name={icon} />}{label}
          </button>)}
      </div>
    </dialog>
  );
}
