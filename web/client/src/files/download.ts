import { throwIfAborted } from "../util/abort.js";
import { interrupted, ParleyError, type Problem } from "../wire/errors.js";
import { fileInParts, hasBlobs } from "./source.js";

const standInFor = (bytes: Uint8Array) => fileInParts({ type: "", size: bytes.length }, bytes.length, () => bytes);

/**
 * Fetches a file by its link. Rejects with a ParleyError, or with the reason of `signal`. With `needsBytes`,
 * React Native gets a stand-in for its Blob.
 */
export async function download(url: string, signal?: AbortSignal, needsBytes?: boolean): Promise<Blob> {
  try {
    const response = await fetch(url, { signal });
    if (response.ok)
      return needsBytes && !hasBlobs() ? standInFor(new Uint8Array(await response.arrayBuffer()))
        : await response.blob();
    const { code, title, retryable } = await response.json() as Problem & { title: string };
    throw new ParleyError(code, title, retryable);
  } catch (error) {
    throwIfAborted(signal);
    throw error instanceof ParleyError ? error : interrupted(error as Error);
  }
}
