// Loads pictures and voice notes through `chat.media`, whose cache also works offline. React Native has no object
// URLs for bytes, so they become `data:` URLs.

import { useEffect, useState } from "react";

import type { Chat, Thumbnail } from "../../../client/src/index.js";
import type { ChatState } from "../../../client/src/internal.js";
import { useConnection } from "../../../client/src/react.js";
import { useChatState } from "../state.js";

/** A file of a message, or only the link of an avatar or of another small picture. */
export interface Medium extends Partial<Thumbnail> {
  /** In the place of a link: the key of an entry of the outbox, and the index of its file. */
  queued?: [key: string, index: number];
}

/** The bytes of all pictures in memory. Those that no screen shows make room first. */
const maxBytes = 32e6;
/** Encoding a larger file would block the screen. */
const maxFileBytes = 8e6;
/** Also bounds the number of pictures. */
const minBytes = 50_000;
/** A multiple of three, so that the pieces' Base64 can be joined. */
const pieceBytes = 6000;

/** Whether the file's link does not give its plain bytes: it is sealed, or works only with a viewer token. */
export const isFetched = (chat: Chat, file: Medium): boolean => chat.isViewer || !!file.key;

async function dataUrlOf(chat: Chat, file: Medium): Promise<string | undefined> {
  const { queued } = file;
  const blob = queued ? (await chat.outbox.filesOf(queued[0]))[queued[1]]?.file : await chat.media(file as Thumbnail);
  if (!blob)
    return undefined;
  const bytes = new Uint8Array(await blob.arrayBuffer());
  const pieces = Array.from({ length: Math.ceil(bytes.length / pieceBytes) }, (_, at) =>
    btoa(Reflect.apply(String.fromCharCode, null, bytes.subarray(at * pieceBytes, (at + 1) * pieceBytes)) as string));
  return `data:${blob.type || file.type};base64,${pieces.join("")}`;
}

/**
 * Returns a URL from which a picture or a player gets the plain bytes. That is the file's link if it exceeds `room`,
 * or if React Native is too old to encode it. A queued file has no link, so the result is empty then.
 */
export async function sourceOf(chat: Chat, file: Medium, room = maxFileBytes): Promise<string> {
  const { url = "", queued } = file;
  const encoded = isFetched(chat, file) && !queued ? await dataUrlOf(chat, file)
    : (file.size ?? 0) <= room && await dataUrlOf(chat, file).catch(() => undefined);
  return encoded || (url.startsWith("/") ? chat.link(url) : url);
}

interface Held {
  loading: Promise<string>;
  uri?: string;
  bytes: number;
  users: number;
}

/** By link, the least recently used first. A logout replaces the state, and so drops them. */
const byState = new WeakMap<ChatState, Map<string, Held>>();

const keyOf = ({ url = "", key = "", queued }: Medium) =>
  queued?.join() ?? `${url.replace(/[?&]ticket=[^&]*/, "")} ${key}`;

/** All components that show a picture share one copy of it. */
function hold(state: ChatState, file: Medium): Held {
  const all = byState.get(state) ?? new Map<string, Held>();
  byState.set(state, all);
  const key = keyOf(file);
  const held = all.get(key) ?? load(state.chat, all, file);
  all.delete(key);
  all.set(key, held);
  ++held.users;
  return held;
}

function load(chat: Chat, all: Map<string, Held>, file: Medium): Held {
  const bytes = Math.max(file.size ?? 0, minBytes);
  let free = [...all.values()].reduce((rest, each) => rest - each.bytes, maxBytes);
  for (const [key, each] of all)
    if (free < bytes && !each.users && all.delete(key))
      free += each.bytes;
  const room = Math.max(0, Math.min(free, maxFileBytes));
  const held: Held = { loading: sourceOf(chat, file, room), bytes: bytes > room ? minBytes : bytes, users: 0 };
  const forget = () => all.get(keyOf(file)) === held && all.delete(keyOf(file));
  // A link expires, and a large sealed file must not outlast its screen.
  held.loading.then(uri => uri.startsWith("data:") && bytes <= room ? held.uri = uri : forget(), forget);
  return held;
}

/** After a failure it tries again with the next connection. */
export function usePicture(file: Medium): { uri?: string; failed: boolean; onError: () => void } {
  const [state, connection, key] = [useChatState(), useConnection(), keyOf(file)];
  const [result, setResult] = useState<{ key: string; uri?: string; connection: object }>();
  const [attempt, setAttempt] = useState(0);
  const failed = result?.key === key && !result.uri;
  if (failed && connection.name === "online" && connection !== result.connection) {
    setResult(undefined);
    setAttempt(attempt + 1);
  }
  useEffect(() => {
    if (!file.url && !file.queued)
      return;
    const held = hold(state, file);
    let isCurrent = true;
    void held.loading.catch(() => undefined).then(uri => isCurrent && setResult({ key, uri, connection }));
    return () => {
      isCurrent = false;
      --held.users;
    };
  }, [state, key, attempt]);
  const uri = result?.key === key ? result.uri : byState.get(state)?.get(key)?.uri;
  return { uri, failed, onError: () => setResult({ key, connection }) };
}
