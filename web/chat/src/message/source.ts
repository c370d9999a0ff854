import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { FileRef, Thumbnail } from "../client.js";
import { useSession } from "../state/session.js";
import { reworded } from "../texts/index.js";

/** Whether a file has to be fetched into a blob: it is sealed, or its link works only with a viewer token. */
export const useIsFetched = (file: FileRef | Thumbnail | undefined): boolean =>
  useSession().chat.isViewer || !!file?.key;

/** Returns the `wanted` of such a file: 1 once its element has been on the screen, and 0 before. */
export function useWantedOnScreen(file: FileRef | Thumbnail, element: RefObject<Element | null>): number {
  const [wanted, setWanted] = useState(0);
  const isFetched = useIsFetched(file);
  useEffect(() => {
    const observer = new IntersectionObserver(seen => seen.some(x => x.isIntersecting) && setWanted(1));
    if (isFetched)
      observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  return wanted;
}

/**
 * Returns the address of a file's plain bytes. A sealed file is decrypted once it is `wanted`, and a failure is tried
 * again when `wanted` rises. A blob runs as this page, so `chat.download` gives it no type that a browser would run,
 * such as HTML or SVG.
 */
export function useSource(file: FileRef | Thumbnail | undefined, wanted: number): { url?: string; error?: unknown } {
  const { chat, online } = useSession();
  const isFetched = useIsFetched(file);
  const [result, setResult] = useState<{ url?: string; error?: unknown }>({});
  useEffect(() => {
    if (!wanted || !isFetched || !file?.url || result.url)
      return;
    const controller = new AbortController();
    const { signal } = controller;
    setResult({});
    chat.download(file, { signal }).catch(reworded({ malformed: "damaged_file" })).then(
      blob => signal.aborted || setResult({ url: URL.createObjectURL(blob) }),
      (error: unknown) => signal.aborted || setResult({ error }));
    return () => controller.abort();
  }, [wanted, !file?.url, online]);
  useEffect(() => () => URL.revokeObjectURL(result.url ?? ""), [result.url]);
  return isFetched ? result : { url: file?.url && chat.link(file.url) };
}
