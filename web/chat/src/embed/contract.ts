// The types that an app sees. tools/reference/element.py makes docs/reference/element.md of the parts and actions.

import type { Conversation, FileRef, Said, Shown } from "../../../client/src/index.js";

/** By part, the data that its replacement gets. */
export interface PartData {
  /** The content of a row in the list of chats. The row stays a link with a menu, so put no controls into it. */
  row: {
    conversation: Conversation;
    title: string;
    /** The last message as one line. */
    preview: string;
    /** The time of the last activity, formatted. */
    time: string;
    unread: number;
    mentions: number;
    muted: boolean;
    pinned: boolean;
    selected: boolean;
    /** The data that your backend gave the room. */
    data?: Record<string, unknown>;
  };
  /** The bar above a conversation. "Back", the lock of a sealed chat and the slot `actions` stay beside it. */
  header: {
    conversation: Conversation;
    title: string;
    /** The peer's presence, or the number of members. */
    subtitle: string;
    /** The data that your backend gave the room. */
    data?: Record<string, unknown>;
    /** Opens the conversation's menu below an element. */
    openMenu: (anchor: Element) => void;
    /** Missing where the conversation cannot be searched. */
    toggleSearch?: () => void;
    /** Missing in a direct chat. */
    openDetails?: () => void;
  };
  /** A message's frame: author, bubble, reactions and the link to its thread. Its keys and its menu keep working. */
  message: {
    conversation: Conversation;
    message: Shown & Said;
    /** The sender's display name. */
    author: string;
    /** The content as plain text, with display names for mentions. */
    text: string;
    /** Formatted. */
    time: string;
    own: boolean;
    /** The same author wrote the message before. */
    grouped: boolean;
    /** Opens the message's menu below an element. */
    openMenu: (anchor: Element) => void;
  };
  /** The content of a bubble: files, text, poll and previews. The quote, the time and warnings stay around it. */
  messageBody: {
    conversation: Conversation;
    message: Shown & Said;
    /** The content as plain text, with display names for mentions. */
    text: string;
    own: boolean;
  };
  /** A message that is still being written, such as an assistant's answer. */
  growingMessage: {
    conversation: Conversation;
    /** The sender's user name. */
    user: string;
    /** The sender's display name. */
    author: string;
    text: string;
    /** Missing if the user cannot stop it. */
    stop?: () => void;
  };
  /** The picture of a person or a room. The box has the avatar's size, and the dot for presence stays on it. */
  avatar: {
    /** The user name. A room has none. */
    user?: string;
    /** The display name, or the room's title. */
    title: string;
    /** The address of the picture. */
    url?: string;
  };
  /** The items of an open menu. Arrow keys reach those of your elements that have `role="menuitem"`. */
  menu: {
    /** Only those that the user may choose. */
    items: MenuEntry[];
    /** Set in the first menu of a conversation or a message. */
    conversation?: Conversation;
    /** Set in the first menu of a message. */
    message?: Shown & Said;
    /** Closes the menu, and does what the item stands for. */
    choose: (item: MenuEntry) => void;
    close: () => void;
  };
  /** The buttons beside the text box. */
  composerButtons: {
    conversation: Conversation;
    /** The root, in the composer of a thread. */
    thread?: number;
    /** The draft. */
    text: string;
    canSend: boolean;
    send: () => void;
    /** Inserts text at the cursor. */
    insert: (text: string) => void;
    /** Adds files to the draft. Missing where the user cannot send files. */
    attach?: (files: File[]) => void;
  };
  /** A list or a pane that has nothing to show. */
  empty: {
    reason: "connecting" | "noChats" | "chooseChat" | "noMessages" | "other";
    /** In the user's language. */
    text: string;
  };
  /** A failure that stays on the screen. */
  error: {
    reason: "login" | "loggedOut" | "connection" | "conversation" | "request";
    /** In the user's language. */
    text: string;
    retry?: () => void;
  };
}

export interface MenuEntry {
  /** In the user's language. */
  label: string;
  /** The same in all languages, such as `reply`, `forward` or `trash`. A quick reaction has none. */
  icon?: string;
  /** Set in a menu that chooses one of several values. */
  checked?: boolean;
}

/** By type, the fields of the actions that an app can take over. */
export interface ActionData {
  /** Opens a person's card. */
  person: {
    user: string;
  };
  /** Follows a link in a message, a preview or a location. */
  link: {
    url: string;
  };
  /** Shows a message's picture, or downloads its file. */
  file: {
    file: FileRef;
    message: Said;
  };
  /** Opens the details of a room. */
  details: {
    conversation: Conversation;
  };
  /** Opens a thread. */
  thread: {
    conversation: Conversation;
    root: number;
  };
  /** Goes to the message that a reply quotes. */
  quote: {
    conversation: Conversation;
    seq: number;
  };
  /** Asks where to forward a message. */
  forward: {
    conversation: Conversation;
    message: Said;
  };
}

export type Action = { [Type in keyof ActionData]: { type: Type } & ActionData[Type] }[keyof ActionData];

/** `flat` is for teams, and `compact` for live streams. Both label roles and bots. */
export type MessageStyle = "bubbles" | "flat" | "compact";

/** What the user copies a link to. */
export type LinkTarget = { conversation: Conversation }
  & ({ type: "message"; seq: number } | { type: "room" } | { type: "invitation"; code: string });

/** Returns the app's own URL. Without one, a message has no link, and the others lead to the node's web chat. */
export type LinkTo = (target: LinkTarget) => string | undefined;

/** A part that keeps its box when its data changes. */
export interface Drawing<Data> {
  update?: (data: Data) => void;
  /** Called when the box goes. */
  destroy?: () => void;
}

/**
 * Draws into `box`. `original` shows the chat's own part wherever it is put in the box. The function may return false
 * to leave the part to the chat, a function that is called when the box goes, or a `Drawing`.
 */
export type Draw<Data> =
  (data: Data, box: HTMLElement, original: HTMLElement) => void | false | (() => void) | Drawing<Data>;

export type DrawParts = { [Part in keyof PartData]?: Draw<PartData[Part]> };

/** Draws a message of an app's own kind into `box`. It returns the same as a `Draw`. */
export type DrawMessage = (message: Said, box: HTMLElement) => ReturnType<Draw<Said>>;

/** Returns the secret that the app keeps for the user's sealed conversations. It is the same on all devices. */
export type SealingSecret = () => string | Promise<string>;
