import { h, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import { t } from "../texts/index.js";
import { IconButton } from "./icon.js";
import { onEscape } from "./keyboard.js";

/** Stands beside the messages, or covers them where there is no room. */
export function SidePanel({ kind, title, actions, close, children }:
  { kind: string; title: string; actions?: ComponentChildren; close: () => void; children: ComponentChildren }) {
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => panel.current!.focus({ preventScroll: true }), []);
  return (
    <section class={`side-panel ${kind}`} ref={panel} tabIndex={-1} aria-label={title}
      onKeyDown={event => onEscape(event, close)}>
      <div class="bar">
        <h2>{title}</h2>
        {actions}
        <IconButton icon="close" label={t("close")} onClick={close} />
      </div>
      {children}
    </section>
  );
}

/** Whether the panel around the element covers the messages. */
export function coversMessages(element: Element): boolean {
  return getComputedStyle(element.closest(".side-panel")!).position === "absolute";
}
