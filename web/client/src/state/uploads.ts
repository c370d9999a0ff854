import type { Attachment, Chat, Content, Conversation, ParleyError } from "../index.js";
import { throwIfAborted } from "../util/abort.js";
import { Observable } from "./observable.js";

const filesPerMessage = 10;

/** Makes a file ready for its upload. With `original`, the user wants a photo to keep its metadata. */
export type PrepareFile = (item: Attachment, options: { original: boolean }) => Attachment | Promise<Attachment>;

/** A file that waits in a composer for its caption. */
export interface Staged extends Attachment {
  /** The node's limit, if the file is larger. */
  maxBytes?: number;
}

/** One message with its files. */
export interface Upload {
  id: number;
  /** The key of the draft from which it came. */
  draft: string;
  conversation: Conversation;
  files: Staged[];
  content: Content;
  prepare: (item: Attachment) => ReturnType<PrepareFile>;
  /** A file is hashed before its bytes leave. Each phase has a progress from 0 to 1. */
  phase: "preparing" | "uploading";
  progress: number;
  error?: Error;
  controller: AbortController;
}

/** Files on their way to the node. They go one message at a time, and go on when the user opens another chat. */
export class Uploads extends Observable {
  readonly all = new Set<Upload>();
  readonly #staged = new Map<string, Staged[]>();
  #queue = Promise.resolve();
  #lastId = 0;

  constructor(private readonly chat: Chat) {
    super();
  }

  /** Whether any file waits for its caption or is on its way. */
  get hasFiles(): boolean {
    return this.all.size > 0 || [...this.#staged.values()].some(files => files.length > 0);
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
  send(message: Pick<Upload, "draft" | "conversation" | "files" | "content" | "prepare">): void {
    for (let at = 0; at < message.files.length; at += filesPerMessage) {
      const upload: Upload = {
        ...message, id: ++this.#lastId, phase: "preparing", progress: 0, error: undefined,
        controller: new AbortController(), files: message.files.slice(at, at + filesPerMessage),
        content: at === 0 ? message.content : { thread: message.content.thread },
      };
      this.all.add(upload);
      this.#queue = this.#queue.then(() => this.#send(upload));
    }
    this.changed();
  }

  retry(upload: Upload): void {
    if (upload.error && this.all.delete(upload))
      this.send(upload);
  }

  cancel(upload: Upload): void {
    upload.controller.abort();
    this.all.delete(upload);
    this.changed();
  }

  cancelAll(): void {
    this.all.forEach(upload => this.cancel(upload));
  }

  /** Hashing a large file takes minutes, so this first asks whether the node takes any file of that size. */
  async #checkSizes(files: Staged[]): Promise<void> {
    for (const item of files.filter(({ file }) => file.size > 1 << 20)) // No node has a lower limit.
      await this.chat.request("put_file", { sha256: "0".repeat(64), size: item.file.size }).catch((error: Error) => {
        if ((error as ParleyError).code === "too_large")
          item.maxBytes = Number(/\d+/.exec(error.message)?.[0]);
        this.changed();
      });
  }

  async #send(upload: Upload): Promise<void> {
    const { conversation, content, prepare, controller: { signal } } = upload;
    const report = (phase: Upload["phase"], progress: number) => {
      const isNews = phase !== upload.phase || Math.floor(progress * 100) !== Math.floor(upload.progress * 100);
      Object.assign(upload, { phase, progress });
      if (isNews)
        this.changed();
    };
    try {
      await this.#checkSizes(upload.files);
      const maxBytes = upload.files.find(item => item.maxBytes)?.maxBytes;
      if (maxBytes)
        throw Object.assign(new Error("too large"), { code: "too_large", maxBytes });
      const files: Attachment[] = [];
      for (const item of upload.files) {
        throwIfAborted(signal);
        files.push(await prepare(item));
      }
      // Once the node has the files, their message is in the outbox and shows its own state.
      await new Promise<void>((uploaded, fail) => {
        const onPrepare = (fraction: number) => report("preparing", fraction);
        const onProgress = (fraction: number) => fraction === 1 ? uploaded() : report("uploading", fraction);
        conversation.sendFiles(files, { ...content, signal, onPrepare, onProgress }).catch(fail);
      });
      this.all.delete(upload);
    } catch (error) {
      upload.error = error instanceof Error ? error : new Error(String(error));
    }
    this.changed();
  }
}
