import { createContext, type ComponentChild } from "preact";
import { useContext } from "preact/hooks";

import type { Chat, ChatList, Conversation } from "../client.js";
import type { Action, DrawMessage, DrawParts, LinkTo, MessageStyle } from "../embed/contract.js";
import { isAttended } from "../state/attention.js";
import { redraw } from "../state/redraw.js";

/** Holds the path of the screen. The page has it in the browser's address, and an element has it in memory. */
export interface Address {
  path(): string;
  go(path: string, replace: boolean): void;
}

let active: Surface | undefined;
const activate = (surface: Surface | undefined) => active = surface;

/** The area that a chat fills: the whole page, or one <parley-chat> element. */
export class Surface {
  layout: "both" | "list" | "chat" = "both";
  messageStyle: MessageStyle = "bubbles";
  linkTo: LinkTo | undefined;
  kinds: Record<string, DrawMessage> = {};
  parts: DrawParts = {};
  /** Rises when the app sets its kinds, its parts, or an attribute that changes the rows. */
  version = 0;
  /** False while an element is scrolled out of the window. */
  inView = true;
  layers: { id: number; render: () => ComponentChild }[] = [];
  notice = "";
  noticeTimer = 0;
  /** The chat that the user has closed by marking it as unread, until it opens again. */
  closedAsUnread: Conversation | undefined;
  /** Stands in place of the chat until a visitor has written. */
  welcome: (() => ComponentChild) | undefined;
  /** Is called when the list lacks the open conversation. */
  declare onMissing?: (id: string) => void;
  /** The chats that have the element's tags, if it has any. */
  tagged: ChatList | undefined;
  /** The path has a room's key, and the node has not answered yet. */
  awaitsRoom = false;
  #hasUser = false;

  constructor(readonly root: Document | ShadowRoot, readonly address: Address) {}

  /** The element. The page has none. */
  get host(): Element | undefined {
    return (this.root as Partial<ShadowRoot>).host;
  }

  /** A visitor and an anonymous viewer get no controls for the room, its people or other chats. */
  get isForVisitor(): boolean {
    return !!this.host?.hasAttribute("visitor-url") || !!(this.host as { chat?: Chat } | undefined)?.chat?.isViewer;
  }

  get attended(): boolean {
    return this.inView && isAttended();
  }

  /** An element takes the focus only from itself: after a click in it, not when its page loads. */
  get mayTakeFocus(): boolean {
    return !this.host || this.#hasUser;
  }

  navigate(path: string, replace = false): void {
    if (path !== this.address.path())
      this.address.go(path, replace);
    redraw();
  }

  /** Makes it the active surface whenever the user turns to it, until `signal` aborts. */
  attach(signal?: AbortSignal): void {
    const follow = (event: Event) => {
      this.#hasUser = event.composedPath().includes(this.root);
      if (this.#hasUser)
        activate(this);
    };
    activate(active ?? this);
    for (const name of ["pointerdown", "keydown", "click", "focusin", "drop"])
      addEventListener(name, follow, { capture: true, signal });
    signal?.addEventListener("abort", () => active === this && activate(undefined));
  }
}

/** The surface that the user has touched last. The dialogs, notices and screens that follow an action appear there. */
export function activeSurface(): Surface | undefined {
  return active;
}

/** Offers the user's action to the app. True if the app has taken it over. */
export function appTakes(detail: Action): boolean {
  const event = new CustomEvent("parley-action", { detail, bubbles: true, cancelable: true });
  active?.host?.dispatchEvent(event);
  return event.defaultPrevented;
}

export const SurfaceContext = createContext<Surface | undefined>(undefined);

export function useSurface(): Surface {
  return useContext(SurfaceContext)!;
}
