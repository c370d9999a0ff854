// Uploads a file over HTTP, in parts. After a broken connection it resumes from what the node holds.

import { hashSliceBytes, longestHashing, longestWait, maxUnanswered, maxUnauthorized, partBytes } from "../limits.js";
import { pause, throwIfAborted } from "../util/abort.js";
import { backoff, delay, steadyTime } from "../util/basics.js";
import { isHidden } from "../util/page.js";
import { ParleyError } from "../wire/errors.js";
import { failureOf, parseJson, problemIn } from "../wire/http_errors.js";
import { pick } from "../wire/messages.js";
import type { FileRef, Picture, Recording } from "../wire/types.js";
import { Sha256 } from "./sha256.js";
import { bytesAt, type NamedBlob } from "./source.js";

export interface UploadOptions extends Picture, Recording {
  /** A small picture of the file, of up to 256 KiB. */
  thumbnail?: Blob;
  /** The share of the file that the node holds, from 0 to 1. */
  onProgress?: (fraction: number) => void;
  /** The share of the file that is hashed, from 0 to 1. No byte leaves before that is done. */
  onPrepare?: (fraction: number) => void;
  signal?: AbortSignal;
  /** The id of the conversation that the file is for. If that is sealed, the upload rejects with `sealed_only`. */
  conversation?: string;
}

export type Progress = Pick<UploadOptions, "onProgress" | "onPrepare" | "signal">;

/** A file to send, with its thumbnail, its size as a picture, or its length as a recording. */
export interface Attachment extends Omit<UploadOptions, keyof Progress | "conversation"> {
  file: NamedBlob;
}

/** Returns the traits of a file that its sender states, and no node checks. */
export const traitsOf = (x: Picture & Recording): Picture & Recording =>
  pick(x, ["width", "height", "preview", "duration_ms", "waveform"]);

/** React Native on Android refuses to send bytes without a type. */
const headers = { "Content-Type": "application/octet-stream" };

/** Fetches from the current node with the current token. Rejects with a ParleyError while the node is away. */
type Fetch = (path: string, init: RequestInit) => Promise<Response>;

export async function upload(file: NamedBlob, fetch: Fetch, options: UploadOptions = {}): Promise<FileRef> {
  const { thumbnail, signal } = options;
  const small = thumbnail && await uploadBytes(thumbnail, fetch, { signal });
  return {
    ...await uploadBytes(file, fetch, options), ...traitsOf(options),
    ...small && { thumbnail: pick(small, ["type", "size", "sha256"]) },
  };
}

async function uploadBytes(file: NamedBlob, fetch: Fetch, options: Progress): Promise<FileRef> {
  const { name = "file", type, size } = file;
  const hash = new Sha256();
  let sha256 = "";
  for (let at = 0, part = new Uint8Array(), pausedAt = steadyTime(); !sha256; at += hashSliceBytes) {
    const from = at % partBytes;
    if (!from) {
      throwIfAborted(options.signal);
      options.onPrepare?.(at / (size || 1));
      part = await bytesAt(file, at, partBytes);
    }
    const slice = part.slice(from, from + hashSliceBytes);
    if (at + hashSliceBytes < size)
      hash.add(slice.buffer);
    else
      sha256 = hash.end(slice);
    if (steadyTime() - pausedAt > longestHashing && !isHidden()) { // The timers of a hidden page are late.
      await delay(0);
      pausedAt = steadyTime();
    }
  }
  // An empty part only asks how much the node holds.
  for (let from = 0, length = 0, failures = 0, unauthorized = 0, unanswered = 0; ;) {
    const body = await file.slice(from, from + length).arrayBuffer();
    let wait = 0;
    try {
      const response = await fetch(`files/${sha256}?size=${size}&from=${from}`,
        { method: "PUT", headers, body, signal: options.signal });
      if (response.status === 413) // A proxy answers without JSON.
        throw new ParleyError("too_large", "too large");
      if (!response.ok) {
        const problem = problemIn(parseJson(await response.text()));
        const [code, text, retryable, retryAfterMs] = failureOf(response, problem);
        wait = Math.min(retryAfterMs!, longestWait);
        if (!problem)
          throw retryable ? new Error(text) : new ParleyError(code, text);
        throw new ParleyError(code, text, response.status === 401 ? ++unauthorized < maxUnauthorized : retryable);
      }
      const answer = await response.json() as { held: number; stored: boolean };
      unanswered = 0;
      options.onProgress?.(answer.stored ? 1 : answer.held / size);
      if (answer.stored)
        return { name, type, size, sha256 };
      if (length)
        failures = 0;
      from = answer.held;
      length = partBytes;
    } catch (error) {
      throwIfAborted(options.signal);
      if (error instanceof ParleyError && !error.retryable)
        throw error;
      unanswered = error instanceof ParleyError ? 0 : unanswered + 1;
      if (unanswered === maxUnanswered)
        throw new ParleyError("retry", `the node is online, but the upload does not reach it: ${String(error)}`, true);
      length = 0;
      await pause(wait + backoff(failures++), options.signal);
    }
  }
}
