import { useEffect, useState } from "react";

import { toBase64 } from "../../../client/src/capnp/base64.js";
import type { Chat, Thumbnail } from "../../../client/src/index.js";
import { useChat, useConnection } from "../../../client/src/react.js";

/** Whether the file's link does not give its plain bytes: it is sealed, or works only with a viewer token. */
export const isFetched = (chat: Chat, file: Thumbnail): boolean => chat.isViewer || !!file.key;

/** Returns a URL from which a picture or a player gets the plain bytes. */
export async function sourceOf(chat: Chat, file: Thumbnail): Promise<string> {
  if (!isFetched(chat, file))
    return chat.link(file.url!);
  const blob = await chat.download(file, { bytes: true });
  return `data:${blob.type || file.type};base64,${toBase64(new Uint8Array(await blob.arrayBuffer()))}`;
}

/** The same for a picture. After a failure it tries again with the next connection. */
export function usePicture(file: Thumbnail): { uri?: string; failed: boolean; onError: () => void } {
  const [chat, isOnline] = [useChat(), useConnection().name === "online"];
  const [result, setResult] = useState<{ uri?: string; failed?: boolean }>({});
  const onError = () => setResult({ failed: true });
  useEffect(() => {
    if (!result.uri && file.url)
      sourceOf(chat, file).then(uri => setResult({ uri }), onError);
  }, [isOnline, !file.url]);
  return { uri: result.uri, failed: !!result.failed, onError };
}
