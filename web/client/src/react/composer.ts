import { useEffect, useMemo, useRef } from "react";

import type { Attachment, Content, Conversation, Said, Shown } from "../index.js";
import {
  Composer, prepareMedia, type PrepareFile, type Staged, type Suggestion, type Task, type Upload,
} from "../internal.js";
import { useChatState, useSnapshot } from "./stores.js";

export interface ComposerOptions {
  /** The root, if the messages are replies in a thread. */
  thread?: number;
  /** By default a page removes the metadata of photos and makes thumbnails, and React Native does neither. */
  prepareFile?: PrepareFile;
}

/** A message whose files are on their way, or have failed. */
export interface UploadState extends Pick<Upload, "id" | "files" | "phase" | "progress" | "error"> {
  retry: () => void;
  cancel: () => void;
}

export interface ComposerState {
  text: string;
  /** `caret` is the end of the box's selection, by default that of the text. */
  setText: (text: string, caret?: number | null) => void;
  /** Rejects only for a refused edit, whose text is kept. */
  send: () => Promise<void>;
  canSend: boolean;
  /** It is negative if the text is too long. */
  bytesLeft: number;
  mayWrite: boolean;
  mayAttach: boolean;

  /** For the @word before the caret. */
  suggestions: readonly Suggestion[];
  /** Returns the new place of the caret. */
  complete: (suggestion: Suggestion) => number;

  /** They go with the next `send`. */
  files: readonly Staged[];
  attach: (files: Iterable<Attachment | Attachment["file"]> | null) => void;
  detach: (file: Staged) => void;
  uploads: readonly UploadState[];
  /** Photos keep their metadata. */
  original: boolean;
  setOriginal: (original: boolean) => void;

  task: Task | undefined;
  reply: (message: Shown & Said) => void;
  edit: (message: Shown & Said) => void;
  /** Ends the reply, or drops the edit. */
  cancel: () => void;

  /** For a thread whose replies stand apart. */
  mayAlsoInRoom: boolean;
  alsoInRoom: boolean;
  setAlsoInRoom: (alsoInRoom: boolean) => void;

  /** Returns the text with its mentions, quote and thread, for a poll or a scheduled message. */
  content: () => Content;
  clear: () => void;
}

function toAttachment(item: Attachment | Attachment["file"]): Attachment {
  const attachment = item && typeof item === "object" && "file" in item ? item : { file: item };
  if (typeof attachment.file?.size !== "number" || typeof attachment.file.slice !== "function")
    throw new TypeError("attach takes a list of files or blobs; in React Native, make them with fileFrom");
  return attachment;
}

/** The draft belongs to the conversation or the thread, so it outlasts the component. */
export function useComposer(conversation: Conversation, options: ComposerOptions = {}): ComposerState {
  const state = useChatState();
  const { thread, prepareFile = prepareMedia } = options;
  const prepare = useRef(prepareFile);
  useEffect(() => void (prepare.current = prepareFile));
  const [composer, actions] = useMemo(() => {
    const composer =
      new Composer(state, state.room(conversation), { thread, prepareFile: (...all) => prepare.current(...all) });
    const { draft, setText, complete, cancel, clear } = composer;
    return [composer, {
      setText, complete, cancel, clear,
      send: () => composer.send(),
      attach: files => composer.attach([...files ?? []].map(toAttachment)),
      detach: file => state.uploads.unstage(composer.key, file),
      setOriginal: original => draft.set({ original }),
      reply: message => draft.setTask({ kind: "reply", message }),
      edit: message => draft.setTask({ kind: "edit", message }),
      setAlsoInRoom: alsoInRoom => draft.set({ alsoInRoom }),
      content: () => composer.contentOf(),
    } satisfies Partial<ComposerState>];
  }, [state, conversation, thread]);

  return useSnapshot(composer, () => {
    const { text, canSend, bytesLeft, mayWrite, mayAttach, mayAlsoInRoom, suggestions, files } = composer;
    const { task, original, alsoInRoom } = composer.draft;
    const uploads = composer.uploads.map(upload => ({
      id: upload.id, files: upload.files, phase: upload.phase, progress: upload.progress, error: upload.error,
      retry: () => state.chat.retry(upload.key), cancel: () => composer.cancelUpload(upload),
    }));
    return {
      ...actions, text, canSend, bytesLeft, mayWrite, mayAttach, mayAlsoInRoom, suggestions, files: [...files], uploads,
      task, original, alsoInRoom,
    };
  });
}
