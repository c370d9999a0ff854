import {
  ParleyError, type Attachment, type Chat, type Content, type Conversation, type Entry, type FileRef,
} from "../index.js";
import { inBackground } from "./background.js";
import { Observable } from "./observable.js";

const filesPerMessage = 10;

/** Makes a file ready for its upload. With `original`, the user wants a photo to keep its metadata. */
export type PrepareFile = (item: Attachment, options: { original: boolean }) => Attachment | Promise<Attachment>;

/** A file that waits in a composer for its caption. */
export interface Staged extends Attachment {
  /** The node's limit, if the file is larger. */
  maxBytes?: number;
}

/** A message of the outbox whose files the node does not have yet. */
export interface Upload {
  id: number;
  /** The key of its entry. */
  key: string;
  files: { file: Pick<FileRef, "name" | "type" | "size"> }[];
  content: Content;
  /** A file is hashed before its bytes leave. Each phase has a progress from 0 to 1. */
  phase: "preparing" | "uploading";
  progress: number;
  error?: Error;
  /** The node's limit, if a file is larger. */
  maxBytes?: number;
}

const limitIn = ({ code, message }: ParleyError) =>
  (code === "too_large" && Number(/\d+/.exec(message)?.[0])) || undefined;

/** The files that wait in composers, and those on their way through the outbox. */
export class Uploads extends Observable {
  readonly #staged = new Map<string, Staged[]>();
  /** The messages that a reload would lose, because the store lacks their files. */
  readonly #unsaved = new Set<unknown>();
  #isStoreFull = false;

  constructor(private readonly chat: Chat) {
    super();
    chat.outbox.on("change", entry => entry.files && this.changed());
    chat.on("store_failed", () => this.#isStoreFull = true);
  }

  /** Whether any file is only in memory. */
  get hasUnsavedFiles(): boolean {
    return this.#unsaved.size > 0 || [...this.#staged.values()].some(files => files.length > 0);
  }

  of(conversation: Conversation, thread: number | undefined): Upload[] {
    return conversation.entries().filter(({ files, fields }) => files === "waiting" && fields.thread === thread)
      .map(entry => this.#describe(entry));
  }

  staged(draft: string): Staged[] {
    return this.#staged.get(draft) ?? [];
  }

  stage(draft: string, added: Staged[]): void {
    this.#staged.set(draft, [...this.staged(draft), ...added]);
    this.changed();
    void this.#checkSizes(added);
  }

  /** Without `which` it removes all files of the draft. */
  unstage(draft: string, which?: Staged): void {
    this.#staged.set(draft, this.staged(draft).filter(item => which && item !== which));
    this.changed();
  }

  /** More files than a message takes become several messages, and the first has the caption. */
  send(conversation: Conversation, files: Attachment[], content: Content,
    prepare: (item: Attachment) => ReturnType<PrepareFile>): void {
    const { chat } = this;
    for (let at = 0; at < files.length; at += filesPerMessage) {
      const sent = conversation.sendFiles(files.slice(at, at + filesPerMessage),
        { ...at === 0 ? content : { thread: content.thread }, prepare });
      this.#unsaved.add(sent);
      inBackground(sent.finally(() => this.#unsaved.delete(sent)));
      inBackground(chat.saved()
        .then(() => chat.store.keeps("parts") && !this.#isStoreFull && this.#unsaved.delete(sent)));
    }
  }

  #describe({ key, time, fields, refused }: Entry): Upload {
    const [phase = "preparing", progress = 0] = this.chat.outbox.progress.get(key) ?? [];
    const error = refused && new ParleyError(refused.code, refused.text);
    const files = (fields.attachments ?? [fields.file!]).map(file => ({ file }));
    return { id: time, key, files, content: fields, phase, progress, error, maxBytes: error && limitIn(error) };
  }

  /** Asks whether the node takes any file of that size, so that the user need not write a caption first. */
  async #checkSizes(files: Staged[]): Promise<void> {
    for (const item of files.filter(({ file }) => file.size > 1 << 20)) // No node has a lower limit.
      await this.chat.request("put_file", { sha256: "0".repeat(64), size: item.file.size }).catch((error: Error) => {
        item.maxBytes = limitIn(error as ParleyError);
        this.changed();
      });
  }
}
