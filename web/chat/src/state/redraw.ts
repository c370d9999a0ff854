import { useLayoutEffect, useState } from "preact/hooks";

import { textListeners } from "../texts/index.js";

const roots = new Set<(token: object) => void>();
textListeners.add(redraw);

/** Renders the page or all elements again. Preact merges the calls of one task. */
export function redraw(): void {
  roots.forEach(invalidate => invalidate({}));
}

/** Only root components call this. It also follows the user's attention and the clock. */
export function useRedraw(): void {
  const [, invalidate] = useState({});
  roots.add(invalidate); // The effects of children run first, and may call `redraw`.
  useLayoutEffect(() => {
    const listening = new AbortController();
    const draw = () => invalidate({});
    for (const name of ["visibilitychange", "focus", "blur"])
      addEventListener(name, draw, { signal: listening.signal });
    const timer = setInterval(draw, 60_000); // Days and mutes end without an event.
    return () => {
      roots.delete(invalidate);
      listening.abort();
      clearInterval(timer);
    };
  }, []);
}
