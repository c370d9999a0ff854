import { Fragment, h, type ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";

import { focusComposer } from "../composer/focus.js";
import { inBackground } from "../state/background.js";
import { conversationAt, useRoute } from "../state/route.js";
import type { Session } from "../state/session.js";
import { locale, t } from "../texts/index.js";
import { Icon } from "../ui/icon.js";
import { fields, onEscape } from "../ui/keyboard.js";
import { useSurface } from "../ui/surface.js";

export type Bubble = HTMLElement & { open: boolean };

/** On such a screen the window covers the page. */
const smallScreen = "(max-width: 499px), (max-height: 499px)";
const maxBadge = 99;

/** A button that opens a window with the children. They exist only while it is open, so nothing is read unseen. */
export function Launcher({ bubble, session, children }:
  { bubble: Bubble; session: Session | undefined; children: ComponentChildren }) {
  const surface = useSurface();
  const { open } = bubble;
  const button = useRef<HTMLButtonElement>(null);
  const dialog = useWindow(open);
  const unread = useUnread(session);
  const wasOpen = useRef(open);
  useLayoutEffect(() => {
    if (open === wasOpen.current)
      return;
    wasOpen.current = open;
    if (!open) {
      surface.layers = [];
      if (surface.mayTakeFocus)
        button.current!.focus();
    } else if (!document.activeElement?.matches(fields)) {
      dialog.current!.focus();
      focusComposer();
    }
  }, [open]);
  const onKeyDown = (event: KeyboardEvent) => open && onEscape(event, () => bubble.open = false);
  const label = bubble.getAttribute("label");
  const news = !open && unread > 0 && t("unreadCount", unread);
  return <>
    <button ref={button} class="launcher" lang={locale()} aria-haspopup="dialog" aria-expanded={open}
      aria-label={[label || t(open ? "closeChat" : "openChat"), news].filter(Boolean).join(", ")}
      onClick={() => bubble.open = !open} onKeyDown={onKeyDown}>
      {open ? <Icon name="down" /> : <><slot name="icon"><Icon name="chat" /></slot>{label}</>}
      {news && <b class="badge">{Math.min(unread, maxBadge).toLocaleString(locale())}{unread > maxBadge && "+"}</b>}
    </button>
    <span class="offscreen" role="status" lang={locale()}>{news}</span>
    <dialog ref={dialog} class="window" tabIndex={-1} aria-label={label || t("chats")} onKeyDown={onKeyDown}
      onClose={({ currentTarget }) => bubble.open &&= currentTarget.open}>
      {open && children}
    </dialog>
  </>;
}

/** The window is modal only where it covers the page. */
function useWindow(open: boolean) {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    if (!open)
      return;
    const dialog = ref.current!;
    const screen = matchMedia(smallScreen);
    const show = screen.onchange = () => {
      dialog.close();
      if (screen.matches)
        dialog.showModal();
      else
        dialog.open = true; // The method `show` would take the focus.
    };
    show();
    return () => {
      screen.onchange = null;
      dialog.close();
    };
  }, [open]);
  return ref;
}

/** Counts the bubble's one conversation, or all if it has the list. */
function useUnread(session: Session | undefined): number {
  const { layout, tagged } = useSurface();
  const route = useRoute();
  const only = session && layout === "chat" ? conversationAt(session.chat, route) : undefined;
  const lacksRow = only && !only.info && session?.online && session.list.hasMore;
  useEffect(() => lacksRow ? inBackground(session.list.loadAll()) : undefined, [lacksRow]);
  if (layout === "chat" && route.screen === "key")
    return 0;
  return (only ?? tagged ?? session?.list)?.unread ?? 0;
}
