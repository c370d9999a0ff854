// Rooms by the app's keys (docs/build/element.md, "Names and ids"). The element's path keeps the key, and is translated
// whenever it is read. So a late answer cannot replace a newer path.

import { useLayoutEffect, useState } from "preact/hooks";

import type { Chat, ParleyError } from "../client.js";
import { redraw } from "../state/redraw.js";
import { chatPath, routeOf } from "../state/route.js";

const retryMs = 2000;

/** By a path with a key: the path with the room's id. Another chat may be of another tenant. */
const found = new WeakMap<Chat, Record<string, string>>();

export const withRoomId = (chat: Chat | undefined, path: string): string => found.get(chat!)?.[path] ?? path;

/** Finds the room if the path has a key. Returns whether the node has yet to answer. */
export function useRoomKey(chat: Chat | undefined, path: string, report: (error: unknown) => void): boolean {
  const { screen, target } = routeOf(path);
  const [refused, setRefused] = useState("");
  useLayoutEffect(() => {
    if (!chat || screen !== "key")
      return;
    let timer = 0;
    let isCurrent = true;
    let isReported = false;
    const ask = () => {
      clearTimeout(timer);
      if (isCurrent && chat.state.name === "online")
        chat.roomByKey(target).then(room => {
          found.set(chat, { ...found.get(chat), [path]: chatPath(room) });
          redraw();
        }, (error: ParleyError) => {
          if (!isCurrent)
            return;
          if (error.retryable)
            return void (timer = window.setTimeout(ask, retryMs));
          setRefused(path);
          if (error.code !== "unknown_conversation" && !isReported) {
            isReported = true;
            report(error);
          }
        });
    };
    const stops = [chat.on("state", ask), chat.on("conversation", ask)]; // The user may become a member later.
    ask();
    return () => {
      isCurrent = false;
      stops.forEach(stop => stop());
      setRefused("");
    };
  }, [chat, path]);
  return screen === "key" && refused !== path;
}
