// The screens that load on demand, as the first view knows them. The page and the element supply their loaders.

import { createContext, type FunctionComponent } from "preact";
import { useContext } from "preact/hooks";

import type { Content, Conversation, Reason, Said, Shown } from "../client.js";
import type { ActiveProps, MessageProps } from "../message/props.js";
import type { Encryption } from "../sealed/hooks.js";
import type { Room } from "../state/room.js";

export interface ViewerProps {
  view: { get: () => readonly Shown[]; subscribe: (listener: (all: readonly Shown[]) => void) => () => void };
  message: Shown & Said;
  /** The place of the first picture among the files of `message`. */
  index: number;
}

export interface EncryptionProps {
  conversation: Conversation;
  encryption: Encryption;
}

export interface EncryptionPanelProps extends EncryptionProps {
  /** A message on the page has a key that this device lacks. */
  lacksOldKeys: boolean;
  close: () => void;
}

export interface PanelProps {
  conversation: Conversation;
  close: () => void;
}

/** A dialog that takes over the composer's draft. */
export interface WritingProps {
  conversation: Conversation;
  text: string;
  /** Adds the mentions, the quote and the thread. */
  contentOf: (text: string) => Content;
  /** Empties the composer. */
  done: () => void;
}

export interface ReportProps {
  subject: "reportMessage" | "reportRoom" | "reportPerson";
  send: (reason: Reason, text: string) => Promise<void>;
  sealed: boolean;
}

/** Dialogs that few users open, and that need a connection. */
export interface Dialogs {
  AddContact: FunctionComponent<{ name?: string }>;
  Ban: FunctionComponent<{ room: Room; names: string[] }>;
  ReactionRemover: FunctionComponent<MessageProps>;
  Reactors: FunctionComponent<MessageProps>;
  Readers: FunctionComponent<MessageProps>;
  Remark: FunctionComponent<{ name: string }>;
  Report: FunctionComponent<ReportProps>;
  Versions: FunctionComponent<MessageProps>;
}

export interface Parts {
  dialogs(): Promise<Dialogs>;
  additions(): Promise<{
    FilesPanel: FunctionComponent<PanelProps>;
    NewPoll: FunctionComponent<WritingProps>;
    NewScheduled: FunctionComponent<WritingProps>;
    Poll: FunctionComponent<ActiveProps>;
    ScheduledList: FunctionComponent<{ conversation?: Conversation }>;
    SharedMedia: FunctionComponent<PanelProps>;
    UnreadThreads: FunctionComponent;
  }>;
  room(): Promise<{
    Join: FunctionComponent<{ id: string; code?: string }>;
    RoomBrowser: FunctionComponent;
    RoomDetails: FunctionComponent<{ room: Room }>;
  }>;
  viewer(): Promise<{ Viewer: FunctionComponent<ViewerProps> }>;
  encryption(): Promise<{
    EncryptionNotice: FunctionComponent<EncryptionProps>;
    EncryptionPanel: FunctionComponent<EncryptionPanelProps>;
    EncryptionSettings: FunctionComponent;
  }>;
}

export const PartsContext = createContext<Parts | undefined>(undefined);

export function useParts(): Parts {
  return useContext(PartsContext)!;
}
