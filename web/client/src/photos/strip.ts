// Removes what a photo tells besides its picture: position, time, camera and comments. The picture is not encoded
// again, and keeps its orientation and its colour profile.

import { fileInParts, type NamedBlob } from "../files/source.js";
import { textAt, type Bytes } from "./bytes.js";
import { stripGif, stripJpeg, stripPng, stripWebp } from "./formats.js";
import { stripHeif } from "./heif.js";

/** By the first bytes of a file, because its name and type may be wrong. */
const formats: [start: RegExp, strip: (bytes: Bytes) => Bytes[]][] = [
  [/^\xff\xd8\xff/, stripJpeg],
  [/^\x89PNG/, stripPng],
  [/^RIFF.{4}WEBP/s, stripWebp],
  [/^GIF8[79]a/, stripGif],
  [/^.{4}ftyp(.{4})*(avi[fs]|hei[cx]|mif1)/s, stripHeif],
];

/** Returns other files as they are. Rejects a damaged photo, in which a position might remain. */
export async function withoutMetadata(file: NamedBlob): Promise<NamedBlob> {
  const start = textAt(new Uint8Array(await file.slice(0, 32).arrayBuffer()), 0, 32);
  const [, strip] = formats.find(([pattern]) => pattern.test(start)) ?? [];
  if (!strip)
    return file;
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return fileOf(strip(bytes), file);
  } catch {
    throw Object.assign(new Error("the metadata of a damaged photo cannot be removed"), { code: "damaged_photo" });
  }
}

/** Joins the parts first, because Firefox fails to decode a JPEG from a file of several. */
function fileOf(parts: Bytes[], original: NamedBlob): NamedBlob {
  const { name, type } = original;
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  const bytes = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return original instanceof Blob ? new File([bytes], name ?? "", { type })
    : fileInParts({ name, type, size }, size, () => bytes);
}
