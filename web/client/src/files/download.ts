import { backendRetries, longestWait } from "../limits.js";
import { pause, throwIfAborted } from "../util/abort.js";
import { backoff } from "../util/basics.js";
import { interrupted } from "../wire/errors.js";
import { errorOf } from "../wire/http_errors.js";
import { blobOf, hasBlobs } from "./source.js";

/**
 * Fetches a file by its link. Rejects with a ParleyError, or with the reason of `signal`. With `needsBytes`,
 * React Native gets a stand-in for its Blob. A link without a ticket needs a `token`.
 */
export async function download(url: string, signal?: AbortSignal, needsBytes?: boolean, token?: string):
  Promise<Blob> {
  const fail = (cause: Error) => {
    throwIfAborted(signal);
    throw interrupted(cause);
  };
  for (let failures = 0; ; ++failures) {
    const response =
      await fetch(url, { signal, ...token && { headers: { Authorization: `Bearer ${token}` } } }).catch(fail);
    if (response.ok)
      return needsBytes && !hasBlobs()
        ? blobOf(new Uint8Array(await response.arrayBuffer().catch(fail)), response.headers.get("Content-Type") ?? "")
        : response.blob().catch(fail);
    const error = await errorOf(response);
    throwIfAborted(signal);
    if (!error.retryable || failures === backendRetries || error.retryAfterMs > longestWait)
      throw error;
    await pause(error.retryAfterMs + backoff(failures), signal);
  }
}
