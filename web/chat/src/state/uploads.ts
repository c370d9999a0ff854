import type { Chat, Content, Conversation } from "../client.js";
import { measurePicture } from "../ui/pictures.js";
import { inBackground } from "./background.js";
import { redraw } from "./redraw.js";

export interface Upload {
  id: number;
  conversation: Conversation;
  file: File;
  /** From 0 to 1. */
  progress: number;
  error?: unknown;
  controller: AbortController;
}

/** Files on their way to the node. They go one at a time, and go on when the user opens another chat. */
export class Uploads {
  readonly all = new Set<Upload>();
  #queue = Promise.resolve();
  #lastId = 0;

  constructor(private readonly chat: Chat) {}

  add(conversation: Conversation, file: File, content: Content): void {
    const upload = { id: ++this.#lastId, conversation, file, progress: 0, controller: new AbortController() };
    this.all.add(upload);
    this.#queue = this.#queue.then(() => this.#send(upload, content));
    redraw();
  }

  cancel(upload: Upload): void {
    upload.controller.abort();
    this.all.delete(upload);
    redraw();
  }

  cancelAll(): void {
    this.all.forEach(upload => this.cancel(upload));
  }

  async #send(upload: Upload, content: Content): Promise<void> {
    const { conversation, file, controller: { signal } } = upload;
    const onProgress = (fraction: number) => {
      upload.progress = fraction;
      redraw();
    };
    try {
      const [picture, stored] = await Promise.all([
        measurePicture(file), this.chat.upload(file, { signal, onProgress }),
      ]);
      signal.throwIfAborted();
      // A type has at most 64 bytes on the wire, and those of office documents are longer.
      const type = file.type.length > 64 ? "application/octet-stream" : file.type;
      inBackground(conversation.send({ ...content, file: { ...stored, type, ...picture } }));
      this.all.delete(upload);
    } catch (error) {
      upload.error = error;
    }
    redraw();
  }
}
