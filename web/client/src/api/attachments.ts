// Makes files ready for a message: uploads them, or takes them over from another message.

import type { SealingModule } from "../device/sealing_contract.js";
import { bytesAt, fileFrom, type NamedBlob } from "../files/source.js";
import { traitsOf, type Attachment, type Progress, type UploadOptions } from "../files/upload.js";
import type { FallbackStore } from "../store/fallback.js";
import type { Answers } from "../wire/json.js";
import type { FileRef, Requests, Said, Thumbnail } from "../wire/types.js";

/** The parts of a chat that move files. `Chat` documents the members. */
export interface UploadServices {
  readonly store: FallbackStore;
  request<M extends keyof Answers>(member: M, fields: Requests[M]): Promise<Answers[M]>;
  upload(file: NamedBlob, options?: UploadOptions): Promise<FileRef>;
  download(file: Thumbnail, options: { bytes: true }): Promise<Blob>;
  sealingModule(): Promise<SealingModule>;
}

/**
 * Uploads one file after the other. `plainFor` is the id of a conversation that is not known to be sealed. Without it
 * each file and each thumbnail is encrypted with a key of its own.
 */
export async function uploadAll(chat: UploadServices, all: Attachment[], plainFor: string | undefined,
  { onProgress, onPrepare, signal }: Progress): Promise<FileRef[]> {
  const total = all.reduce((sum, x) => sum + (x.file.size || 1), 0);
  const uploaded = [];
  let done = 0;
  for (const { file, ...about } of all) {
    const bytes = file.size || 1;
    const ofAll = (report: Progress["onProgress"]) => (share: number) => report?.((done + share * bytes) / total);
    const options =
      { ...about, signal, onProgress: ofAll(onProgress), onPrepare: ofAll(onPrepare), conversation: plainFor };
    uploaded.push(await (plainFor ? chat.upload(file, options) : uploadSealed(chat, file, options)));
    done += bytes;
  }
  return uploaded;
}

async function uploadSealed(chat: UploadServices, file: NamedBlob, options: UploadOptions): Promise<FileRef> {
  const module = await chat.sealingModule();
  const { name = "file", type } = file;
  const { thumbnail } = options;
  const { key, cipher } = await module.sealFile(file, true);
  const small = thumbnail && await module.sealFile(thumbnail, true);
  const uploaded = await chat.upload(cipher, { ...options, thumbnail: small?.cipher });
  return {
    ...uploaded, name, type, key,
    ...small && { thumbnail: { ...uploaded.thumbnail!, type: thumbnail.type, key: small.key } },
  };
}

/** Makes the files of a message the user's own. It uploads them anew if they are encrypted, or have to be. */
export async function takeOver(chat: UploadServices, message: Said, files: FileRef[], plainFor: string | undefined):
  Promise<FileRef[]> {
  const { conversation } = message;
  const seq = (!message.attachments && message.edited) || message.seq;
  const copyOf = async (file: Thumbnail) => {
    const blob = await chat.download(file, { bytes: true });
    return fileFrom({ ...file, size: blob.size, read: (from, length) => bytesAt(blob, from, length) });
  };
  const taken = [];
  for (const [i, file] of files.entries())
    if (!plainFor || file.key) {
      const copy = await copyOf(file);
      const thumbnail = file.thumbnail && await copyOf(file.thumbnail);
      taken.push(...await uploadAll(chat, [{ ...traitsOf(file), file: copy, thumbnail }], plainFor, {}));
    } else {
      const place = { conversation, seq, index: i || undefined };
      await chat.request("keep_file", place);
      if (file.thumbnail)
        await chat.request("keep_file", { ...place, thumbnail: true });
      taken.push(file);
    }
  return taken;
}
