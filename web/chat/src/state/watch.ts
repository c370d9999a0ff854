import { useLayoutEffect } from "preact/hooks";

import type { Conversation } from "../client.js";
import { redraw } from "./redraw.js";

/** Watches a room while it is shown. Its id may turn out to be that of a direct chat. */
export function useWatch(conversation: Conversation): void {
  const { peer } = conversation;
  useLayoutEffect(() => {
    if (peer)
      return undefined;
    const stop = conversation.on("watch", redraw);
    void conversation.watch();
    return () => {
      stop();
      conversation.unwatch();
    };
  }, [conversation, peer]);
}
