import { throwIfAborted } from "../util/abort.js";
import { interrupted, ParleyError, type Problem } from "../wire/errors.js";

/** Fetches a file by its link. Rejects with a ParleyError, or with the reason of `signal`. */
export async function download(url: string, signal?: AbortSignal): Promise<Blob> {
  try {
    const response = await fetch(url, { signal });
    if (response.ok)
      return await response.blob();
    const { code, title, retryable } = await response.json() as Problem & { title: string };
    throw new ParleyError(code, title, retryable);
  } catch (error) {
    throwIfAborted(signal);
    throw error instanceof ParleyError ? error : interrupted(error as Error);
  }
}
