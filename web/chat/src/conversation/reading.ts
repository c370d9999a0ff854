// Moves the read cursor over the messages that were on the screen.

import { useLayoutEffect, useMemo, useState } from "preact/hooks";

import type { Conversation, Shown } from "../client.js";
import { inBackground, throttle } from "../state/background.js";
import { useSurface } from "../ui/surface.js";
import { Seen } from "./seen.js";

/** The messages of the window, split at the edges of the screen, and the seqs that the window covers. */
export interface Sight {
  above: Shown[];
  below: Shown[];
  range: [first: number, last: number];
}

export function useReading(conversation: Conversation) {
  const surface = useSurface();
  const seen = useMemo(() => new Seen(), []);
  const [isPastGap, setPastGap] = useState(false);
  const cursor = () => seen.cursorFrom(conversation.info?.read ?? 0);
  const markRead = useMemo(() => throttle(150, () => {
    // A read that fires after the user has marked the chat as unread would remove the mark.
    if (conversation.unread > 0 && surface.closedAsUnread !== conversation)
      inBackground(conversation.read(cursor()));
  }), []);
  useLayoutEffect(() => {
    if (surface.closedAsUnread === conversation)
      surface.closedAsUnread = undefined;
  }, []);

  return {
    /** The seq up to which the user has read, which the node may not have yet. */
    cursor,
    /** Unread messages lie above the screen. */
    hasSkipped: isPastGap && conversation.unread > 0,
    look({ above, below, range: [first, last] }: Sight): void {
      const after = Math.max(above.filter(item => item.type === "message" && item.seq > 0).at(-1)?.seq ?? 0, first - 1);
      const upTo = (below.find(item => item.seq > 0)?.seq ?? last + 1) - 1;
      if (surface.attended && after < upTo) {
        seen.add(after, upTo);
        markRead();
      }
      setPastGap(cursor() < after);
    },
  };
}
