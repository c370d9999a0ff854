// Copies of the files in the outbox. A row of `copies` is written before its parts and deleted after them, so a kill
// leaves no part that nothing names.

import { bytesAt, fileInParts } from "../files/source.js";
import { traitsOf, type Attachment } from "../files/upload.js";
import { partBytes } from "../limits.js";
import { throwIfAborted } from "../util/abort.js";
import { ParleyError } from "../wire/errors.js";
import type { FileRef, Thumbnail } from "../wire/types.js";
import type { FallbackStore } from "./fallback.js";
import { readOutbox, type Change, type Copy } from "./store.js";

export const fileLost = (): ParleyError =>
  new ParleyError("unknown_file", "the file is no longer on this device: attach it again");

const unhashed = ({ type, size }: Blob): Thumbnail => ({ type, size, sha256: "" });

/** Describes a file that the node does not have yet. */
export const describe = ({ file, thumbnail, ...traits }: Attachment): FileRef =>
  ({ ...traitsOf(traits), name: file.name ?? "file", ...unhashed(file), thumbnail: thumbnail && unhashed(thumbnail) });

/** DO NOT CHANGE this or `partBytes`. File `i` is blob `2 * i`, and its thumbnail the next one. */
const partKey = (key: string, blob: number, part: number) => `${key}-${blob}-${part}-`;

function* partsOf({ key, files }: Copy): Generator<[key: string, blob: number, from: number]> {
  for (const [blob, file] of files.flatMap(x => [x, x.thumbnail]).entries())
    for (let part = 0; file && part * partBytes < file.size; ++part)
      yield [partKey(key, blob, part), blob, part * partBytes];
}

/** Returns false if the store has no room. Rejects if a file cannot be read. */
export async function saveCopy(store: FallbackStore, key: string, all: Attachment[], signal: AbortSignal):
  Promise<boolean> {
  const copy: Copy = { key, files: all.map(describe) };
  const blobs = all.flatMap(x => [x.file, x.thumbnail]);
  const save = (change: Change) => {
    throwIfAborted(signal);
    return store.saveIfItFits([change]);
  };
  let fits = await save(["copies", key, copy]);
  let whole = false;
  try {
    for (const [part, blob, from] of partsOf(copy))
      fits &&= await save(["parts", part, await bytesAt(blobs[blob]!, from, partBytes)]);
    return whole = fits && await save(["copies", key, { ...copy, whole: true }]);
  } finally {
    if (!whole)
      await remove(store, copy);
  }
}

/** Returns undefined unless the store has all parts. */
export async function openCopy(store: FallbackStore, key: string): Promise<Attachment[] | undefined> {
  const [copy] = await store.read("copies", key);
  const open = (about: Thumbnail, blob: number) => fileInParts(about, partBytes,
    async part => (await store.read("parts", partKey(key, blob, part)))[0] ?? Promise.reject(fileLost()));
  return copy?.whole ? copy.files.map((x, i) =>
    ({ ...traitsOf(x), file: open(x, 2 * i), thumbnail: x.thumbnail && open(x.thumbnail, 2 * i + 1) })) : undefined;
}

/** Deletes the copies whose entries have left the outbox. */
export async function sweepCopies(store: FallbackStore): Promise<void> {
  const copies = await store.read("copies");
  // Another tab may move an entry between two tables while they are read.
  const entries = copies[0] ? [...await readOutbox(store, true), ...await readOutbox(store, true)] : [];
  for (const copy of copies)
    if (!entries.some(({ key }) => key === copy.key))
      await remove(store, copy);
}

async function remove(store: FallbackStore, copy: Copy): Promise<void> {
  if (await store.saveIfItFits([...partsOf(copy)].map(([key]) => ["parts", key])))
    await store.saveIfItFits([["copies", copy.key]]);
}
