// Keeps a timeline's view small, because each of its messages adds to the cost of a new one.

import { useEffect, useRef, useState } from "react";

import type { Conversation, Shown, View } from "../../../client/src/index.js";

/** At the end the view keeps so many rows, and shrinks when it has `slack` more. */
const [rowsAtEnd, slack] = [100, 30];
/** Elsewhere it keeps so many around the screen. */
const rowsElsewhere = 200;

/** `rows` are oldest first. Returns the list's `onViewableItemsChanged`, which must stay the same function. */
export function useWindow(conversation: Conversation, view: View | undefined, rows: Shown[], showsEnd: boolean,
  onShown: (oldestSeq: number) => void) {
  const onScreen = useRef<string>(undefined);
  useEffect(() => {
    if (showsEnd && rows.length > rowsAtEnd + slack)
      return conversation.info?.kind === "live" ? view?.narrowLive(rowsAtEnd) : view?.narrow(rows.at(-rowsAtEnd)!.seq);
    const shown = rows.length > rowsElsewhere ? rows.findIndex(row => row.key === onScreen.current) : -1;
    if (shown < 0 || conversation.info?.kind === "live")
      return;
    const first = Math.max(0, Math.min(shown - rowsElsewhere / 2, rows.length - rowsElsewhere));
    const next = rows[first + rowsElsewhere]?.seq;
    view?.narrow(first && rows[first]!.seq, next ? next - 1 : undefined);
  }, [rows, showsEnd]);
  return useState(() => ({ viewableItems }: { viewableItems: { key: string; item: Shown }[] }) => {
    onScreen.current = viewableItems[0]?.key ?? onScreen.current;
    onShown(Math.min(...viewableItems.map(({ item }) => item.seq || Infinity)));
  })[0];
}
