// The files of sealed messages, as the core gives and takes them.

import { ParleyError } from "../wire/errors.js";
import type { FileRef } from "../wire/types.js";
import { unlessRefused } from "./bad_input.js";
import { hex, unhex } from "./mls/bytes.js";
import { decryptFile, encryptFile, encryptLazily, sha256Of } from "./mls/files.js";

/** Those that a node shows inline (actors/core/web/api/file_calls.cpp). A blob of HTML or SVG would run as the page. */
const shownTypes = [
  "image/png", "image/jpeg", "image/gif", "image/webp", "image/avif", "video/mp4", "video/webm", "video/ogg",
  "audio/mpeg", "audio/ogg", "audio/wav", "audio/webm", "audio/x-wav", "audio/mp4",
];

/** With `lazy`, `cipher` is a stand-in for a Blob that needs no memory, and that React Native can have. */
export async function sealFile(plain: Blob, lazy?: boolean): Promise<{ key: string; cipher: Blob }> {
  const { key, cipher } = lazy ? encryptLazily(plain) : await encryptFile(plain);
  return { key: hex(key), cipher };
}

export async function openFile(file: Pick<FileRef, "key" | "sha256" | "type">, cipher: Blob): Promise<Blob> {
  const stated = file.type.split(";")[0]!.trim().toLowerCase();
  const type = shownTypes.includes(stated) ? stated : "application/octet-stream";
  const plain = await sha256Of(cipher) === file.sha256
    && await unlessRefused(() => decryptFile(unhex(file.key!), cipher, type));
  if (!plain)
    throw new ParleyError("malformed", "the file is damaged or forged");
  return plain;
}
