import type { Conversation } from "../client.js";
import { withoutMetadata } from "../photos/strip.js";
import { measurePicture } from "../ui/pictures.js";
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

interface Options {
  reply_to?: number;
  /** Photos keep their metadata. */
  original?: boolean;
}

/** Files on their way to the node. They go one at a time, and go on when the user opens another chat. */
export class Uploads {
  readonly all = new Set<Upload>();
  #queue = Promise.resolve();
  #lastId = 0;

  add(conversation: Conversation, files: File[], options: Options): void {
    for (const file of files) {
      const upload = { id: ++this.#lastId, conversation, file, progress: 0, controller: new AbortController() };
      this.all.add(upload);
      this.#queue = this.#queue.then(() => this.#send(upload, options));
    }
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

  async #send(upload: Upload, { reply_to, original }: Options): Promise<void> {
    const { conversation, controller: { signal } } = upload;
    try {
      const file = original ? upload.file : await withoutMetadata(upload.file);
      const picture = await measurePicture(file);
      // Once the node has the file, its message is in the outbox and shows its own state.
      await new Promise<void>((uploaded, fail) => {
        const onProgress = (fraction: number) => {
          upload.progress = fraction;
          redraw();
          if (fraction === 1)
            uploaded();
        };
        conversation.sendFile(file, { ...picture, reply_to, signal, onProgress }).catch(fail);
      });
      this.all.delete(upload);
    } catch (error) {
      upload.error = error;
    }
    redraw();
  }
}
