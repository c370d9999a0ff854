// What the rows of a timeline share.

import { createContext, useContext, type ReactNode } from "react";
import { Linking } from "react-native";

import type { Conversation, FileRef, Said, Shown } from "../../../client/src/index.js";
import type { ChatState, Room } from "../../../client/src/internal.js";
import { useLook } from "../look/look.js";
import { allowedActions, targetOf, whyReadOnly } from "../shared.js";
import { useAttempt } from "../ui/screen.js";

export interface MessageOptions {
  conversation: Conversation;
  /** Shows only the replies to the message with this seq. */
  thread?: number;
  /** Without it the timeline offers no threads. */
  onOpenThread?: (root: number) => void;
  /** It takes the place of the picture viewer, and of opening a file's link. A sealed document needs it. */
  onOpenFile?: (file: FileRef) => void;
  /** Replaces the text of a message, with its poll and link previews, unless it returns undefined. */
  renderContent?: (message: Shown & Said) => ReactNode;
}

export interface TimelineScope extends MessageOptions {
  openMenu: (message: Shown) => void;
  openPicture: (message: Shown, index: number) => void;
  goTo: (seq: number) => void;
}

export interface MessageProps {
  message: Shown & Said;
}

export const TimelineContext = createContext<TimelineScope | undefined>(undefined);

export const useTimeline = (): TimelineScope => useContext(TimelineContext)!;

/** The actions on a message that the node would accept from the user. */
export function offersOf(state: ChatState, room: Room, message: Said) {
  const may = allowedActions({ chat: state.chat, people: state.people, keys: { present: true } }, room, message);
  const closed = { react: false, quote: false, replyInThread: false, edit: false };
  return whyReadOnly(state, room) ? { ...may, ...closed } : may;
}

/** Only `http`, `https` and `mailto` links open. */
export function useOpenLink(): (href: string) => void {
  const [{ openLink = (url: string) => Linking.openURL(url) }, attempt] = [useLook().adapters, useAttempt()];
  return href => targetOf(href) && attempt(() => openLink(href));
}
