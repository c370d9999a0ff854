import { useEffect, useState } from "preact/hooks";

import type { FileRef } from "../client.js";
import { useSession } from "../state/session.js";
import { reworded } from "../texts/index.js";

/**
 * The address of a sealed file's plain bytes, once they are `wanted`. A blob runs as this page, so `chat.download`
 * gives it no type that a browser would run, such as HTML or SVG. A failure is tried again when `wanted` rises.
 */
export function useDecrypted(file: FileRef, wanted: number): { url?: string; error?: unknown } {
  const { chat, online } = useSession();
  const [result, setResult] = useState<{ url?: string; error?: unknown }>({});
  useEffect(() => {
    if (!wanted || !file.url || result.url)
      return;
    const controller = new AbortController();
    const { signal } = controller;
    setResult({});
    chat.download(file, { signal }).catch(reworded({ malformed: "damaged_file" })).then(
      blob => signal.aborted || setResult({ url: URL.createObjectURL(blob) }),
      (error: unknown) => signal.aborted || setResult({ error }));
    return () => controller.abort();
  }, [wanted, !file.url, online]);
  useEffect(() => () => URL.revokeObjectURL(result.url ?? ""), [result.url]);
  return result;
}
