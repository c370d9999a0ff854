// The colours and the words of the screens.

import { createContext, useContext, useMemo, type ReactElement, type ReactNode } from "react";
import { useColorScheme } from "react-native";

import type { MessageTextOptions } from "../../client/src/react.js";

const light = {
  background: "#ffffff", surface: "#eef1f5", own: "#dce9ff", text: "#16191d", faint: "#555d68", accent: "#1559c7",
  danger: "#b3261e",
};

const dark: Colors = {
  background: "#121417", surface: "#24282e", own: "#1c3559", text: "#eceff3", faint: "#aeb6c1", accent: "#8ab8ff",
  danger: "#ffa39b",
};

const english = {
  attach: "Attach",
  cancel: "Cancel",
  delivered: "Delivered",
  discard: "Discard",
  edit: "Edit",
  edited: "edited",
  latest: "Latest messages",
  message: "Message",
  noConversations: "No conversations yet.",
  notSent: (reason: string): string => `Not sent: ${reason}`,
  offline: "Offline. What you write is sent later.",
  read: "Read",
  readOnly: "You cannot write here.",
  recall: "Delete",
  recallForAll: "Delete for everyone",
  replies: (count: number): string => count === 1 ? "1 reply" : `${count} replies`,
  reply: "Reply",
  retry: "Retry",
  sealed: "Encrypted end to end",
  send: "Send",
  sent: "Sent",
  thread: "Thread",
  tooLarge: (name: string): string => `${name} is too large.`,
  tooLong: "The text is too long.",
  typing: (names: string[]): string => `${names.join(", ")} ${names.length > 1 ? "are" : "is"} typing…`,
  unread: (count: number): string => `${count} unread`,
  waiting: "Waiting",
};

export type Colors = typeof light;
export type Labels = typeof english;

/** `lang` and `texts` word the events of rooms, as for `useMessageText`. */
export interface ChatLookProps extends MessageTextOptions {
  /** Missing ones follow the system's light or dark scheme. */
  colors?: Partial<Colors>;
  /** Missing ones are English. */
  labels?: Partial<Labels>;
  children?: ReactNode;
}

const LookContext = createContext<ChatLookProps>({});

export function ChatLook({ colors, labels, lang, texts, children }: ChatLookProps): ReactElement {
  const value = useMemo(() => ({ colors, labels, lang, texts }), [colors, labels, lang, texts]);
  return <LookContext.Provider value={value}>{children}</LookContext.Provider>;
}

export function useLook(): MessageTextOptions & { colors: Colors; labels: Labels } {
  const given = useContext(LookContext);
  const scheme = useColorScheme() === "dark" ? dark : light;
  return { ...given, colors: { ...scheme, ...given.colors }, labels: { ...english, ...given.labels } };
}
