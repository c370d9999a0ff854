// The entry `parley-chat/react-ui`: the elements as React components. Most need a <ChatProvider>.

import {
  createElement, useEffect, useState, type ComponentType, type CSSProperties, type ReactElement, type ReactNode,
} from "react";

import type { Chat, Conversation, Said, Shown } from "../../client/src/index.js";
import { useChat } from "../../client/src/react.js";
import type {
  Action, AppTexts, LinkTarget, LinkTo, MenuEntry, MessageStyle, PartData, SealingSecret, Texts,
} from "./element.js";
import { useBoxes } from "./embed/react_boxes.js";

export type { Action, AppTexts, LinkTarget, LinkTo, MenuEntry, MessageStyle, PartData, Texts };

/** `children` is the chat's own form of the part. Return it to change nothing, or put it inside your own. */
export type PartProps<Part extends keyof PartData> = PartData[Part] & { children: ReactElement };

export type PartComponents = { [Part in keyof PartData]?: ComponentType<PartProps<Part>> };

interface CommonProps {
  className?: string;
  style?: CSSProperties | (CSSProperties & Record<`--${string}`, string | undefined>);
  /** By default it follows the page's `color-scheme`. */
  theme?: "light" | "dark";
  /** A language tag. By default it is the page's. */
  lang?: string;
  /** By language, the app's own texts. */
  texts?: AppTexts;
  /** By part, the components that replace it. */
  parts?: PartComponents;
  /** The list has only the rooms with all of these tags. */
  tags?: string[];
  /** The origins from which avatars are loaded that users have set by URL. */
  avatarOrigins?: string[] | string;
  /** By default `bubbles`. */
  messageStyle?: MessageStyle;
  /** With it, "Copy link" copies the app's own URLs. */
  linkTo?: LinkTo;
  /** The user has begun an action. `event.preventDefault()` takes it over. */
  onAction?: (action: Action, event: Event) => void;
  /** The user has chosen another conversation. */
  onOpen?: (conversation: Conversation) => void;
  /** Sets up keys for sealed conversations without a dialog. The chat needs the option `sealing`. */
  sealingSecret?: SealingSecret;
  /** Setting up with `sealingSecret` or a visitor's start has failed, or the conversation is malformed. */
  onError?: (error: unknown) => void;
}

export interface ChatViewProps extends CommonProps {
  /** Or its id, @name, or `key:` and the app's key of a room. Without one the view has the list of chats, too. */
  conversation?: Conversation | string;
  /** By `kind`, the components that draw the app's own messages. */
  kinds?: Record<string, ComponentType<{ message: Said }>>;
  /** Stands in the header of the conversation. */
  actions?: ReactNode;
}

export interface ChatListProps extends CommonProps {
  /** The conversation that is highlighted. */
  selected?: Conversation | string;
}

export interface ChatBubbleProps extends ChatViewProps {
  /** Opens or closes the window when it changes. The user can do both, too. */
  open?: boolean;
  onToggle?: (open: boolean) => void;
  /** Stands on the launcher. */
  label?: string;
  /** Replaces the launcher's icon. */
  icon?: ReactNode;
  /** By default the launcher is at the end of the line: on the right, in most languages. */
  side?: "start" | "end";
}

export interface VisitorBubbleProps extends Omit<ChatBubbleProps, "conversation" | "tags"> {
  /** The node. */
  url: string;
  /** The app's route that names the visitor's conversation, and creates it at the first message. */
  visitorUrl: string;
  /** The app's route for logins. */
  tokenUrl: string;
}

interface StandaloneProps extends Omit<CommonProps, "tags"> {
  conversation: Conversation | string;
  /** The root, if this stands in a thread. */
  thread?: number;
}

export interface ChatMessageProps extends StandaloneProps, Pick<ChatViewProps, "kinds"> {
  /** One of the `messages` of `useMessages`, or of the `replies` of `useThread`. */
  message: Shown;
  /** The message above this one. A group of messages names its author once. */
  previous?: Shown;
}

export interface ChatComposerProps extends StandaloneProps {
  /** The user has sent a new message. */
  onSend?: () => void;
}

export function ChatView(props: ChatViewProps): ReactElement {
  return useElement("parley-chat", useChat(), props);
}

export function ChatList({ selected, ...rest }: ChatListProps): ReactElement {
  return useElement("parley-chat", useChat(), { ...rest, conversation: selected }, { layout: "list" });
}

export function ChatBubble(props: ChatBubbleProps): ReactElement {
  return useElement("parley-bubble", useChat(), props);
}

/** One message with its reactions and its menu, for a screen that the app builds with the hooks. */
export function ChatMessage(props: ChatMessageProps): ReactElement {
  return useElement("parley-message", useChat(), props);
}

/** It shares its draft with `useComposer`, and shows the replies and edits that a <ChatMessage> begins. */
export function ChatComposer(props: ChatComposerProps): ReactElement {
  return useElement("parley-composer", useChat(), props);
}

/** It needs no provider, because a visitor has no account before the first message. */
export function VisitorBubble({ url, visitorUrl, tokenUrl, ...rest }: VisitorBubbleProps): ReactElement {
  return useElement("parley-bubble", undefined, rest, { url, "visitor-url": visitorUrl, "token-url": tokenUrl });
}

function useEvent<Detail>(element: Element | null, name: string, handler: (detail: Detail, event: Event) => void) {
  useEffect(() => {
    const listener = (event: Event) => handler((event as CustomEvent<Detail>).detail, event);
    element?.addEventListener(name, listener);
    return () => element?.removeEventListener(name, listener);
  }, [element, handler]);
}

function useProperty(element: Element | null, name: string, value: unknown): void {
  useEffect(() => void (element && Reflect.set(element, name, value)), [element, value]);
}

type AllProps = ChatBubbleProps & Partial<ChatMessageProps & ChatComposerProps>;

function useElement(tag: string, chat: Chat | undefined, props: AllProps, attributes?: object) {
  const {
    conversation, kinds, parts, texts, lang, actions, icon, open, sealingSecret, className, tags, avatarOrigins,
    messageStyle, linkTo, message, previous, onOpen, onError, onAction, onToggle, onSend, ...rest
  } = props;
  const [element, ref] = useState<Element | null>(null);
  const [drawKinds, kindPortals] = useBoxes(kinds, message => ({ message }));
  const [drawParts, partPortals] = useBoxes(parts);

  useEffect(() => void import("./element.js"), []); // The page's first script stays small.
  useEffect(() => lang ? element?.setAttribute("lang", lang) : element?.removeAttribute("lang"), [element, lang]);
  useEffect(() => void element?.toggleAttribute("open", !!open), [element, open]);
  useProperty(element, "chat", chat);
  useProperty(element, "kinds", drawKinds);
  useProperty(element, "parts", drawParts);
  useProperty(element, "sealingSecret", sealingSecret);
  useProperty(element, "texts", texts);
  useProperty(element, "linkTo", linkTo);
  useProperty(element, "message", message);
  useProperty(element, "previous", previous);
  useEvent(element, "parley-send", () => onSend?.());
  useEvent(element, "parley-open", (chosen: Conversation) => onOpen?.(chosen));
  useEvent(element, "parley-error", error => onError?.(error));
  useEvent(element, "parley-toggle", (isOpen: boolean) => onToggle?.(isOpen));
  useEvent(element, "parley-action", (action: Action, event) => onAction?.(action, event));

  const target = typeof conversation !== "object" ? conversation
    : conversation.peer && !conversation.info ? `@${conversation.peer}` : conversation.id;
  const named = { tags: tags?.join(), "avatar-origins": avatarOrigins?.toString(), "message-style": messageStyle };
  return createElement(tag, { ...rest, ...attributes, ...named, ref, conversation: target, class: className },
    actions && createElement("div", { slot: "actions" }, actions),
    icon && createElement("span", { slot: "icon", style: { display: "flex" } }, icon),
    kindPortals, partPortals);
}
