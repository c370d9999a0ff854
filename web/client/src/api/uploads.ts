// The files of the outbox. The tab that sends them copies them into the store, and the leading tab uploads them.

import type { Upload } from "../device/contract.js";
import type { Attachment } from "../files/upload.js";
import { partBytes } from "../limits.js";
import { fileLost, openCopy, saveCopy } from "../store/copies.js";
import { throwIfAborted } from "../util/abort.js";
import { ignore } from "../util/basics.js";
import { withLock } from "../util/page.js";
import type { ParleyError } from "../wire/errors.js";
import { uploadAll, type UploadServices } from "./attachments.js";

export type Prepare = (item: Attachment) => Attachment | Promise<Attachment>;

/** The files of an entry that this tab has written. */
interface Held {
  originals: Attachment[];
  prepare: Prepare | undefined;
  /** Resolves when the files are prepared, and copied if the store takes them. */
  ready: Promise<Attachment[]>;
  release: () => void;
}

export class Uploads {
  readonly held = new Map<string, Held>();
  #chat: UploadServices;
  #onUncopied: (isFull: boolean) => void;

  /** `onUncopied` is called for files that only this tab can upload. */
  constructor(chat: UploadServices, onUncopied: (isFull: boolean) => void) {
    this.#chat = chat;
    this.#onUncopied = onUncopied;
  }

  /** The entry's lock keeps another leading tab waiting until the store has the files, or this tab has ended. */
  hold(key: string, originals: Attachment[], prepare: Prepare | undefined, entrySaved: Promise<unknown>):
    Promise<unknown> {
    const { store } = this.#chat;
    const controller = new AbortController();
    const { signal } = controller;
    const released = new Promise(resolve => signal.addEventListener("abort", resolve));
    const release = () => controller.abort();
    const ready = entrySaved.then(async () => {
      const all = [];
      for (const item of originals) {
        throwIfAborted(signal);
        all.push(await prepare?.(item) ?? item);
      }
      if (store.keeps("parts") && await saveCopy(store, key, all, signal))
        release();
      else
        this.#onUncopied(store.keeps("parts"));
      return all;
    });
    this.release(key);
    this.held.set(key, { originals, prepare, ready, release });
    void withLock(key, () => released);
    return Promise.race([ready, released]);
  }

  release(key: string): void {
    this.held.get(key)?.release();
    this.held.delete(key);
  }

  /** Returns the files of an entry, once they are prepared. */
  async open(key: string): Promise<Attachment[]> {
    const own = await (this.held.get(key)?.ready ?? withLock(key, ignore));
    const all = await openCopy(this.#chat.store, key) ?? own;
    if (!all)
      throw fileLost();
    return all;
  }

  readonly upload: Upload = async (key, plainFor, options) => {
    const all = await this.open(key);
    const size = Math.max(...all.map(x => x.file.size));
    if (size > partBytes) // Hashing a large file takes minutes, so this first asks whether the node takes the size.
      await this.#chat.request("put_file", { sha256: "0".repeat(64), size }).catch((error: ParleyError) => {
        if (error.code === "too_large")
          throw error;
      });
    return uploadAll(this.#chat, all, plainFor, options);
  };
}
