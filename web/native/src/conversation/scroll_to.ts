import { useEffect, useState, type RefObject } from "react";
import type { FlatList } from "react-native";

import type { Shown } from "../../../client/src/index.js";

/** A list draws its next rows after so many milliseconds. */
const batchMs = 100;

interface Scrolling {
  isUnderWay: boolean;
  scrollTo: (seq: number) => void;
  onScrollToIndexFailed: (failure: { index: number; averageItemLength: number }) => void;
}

/**
 * Scrolls to a message as soon as the list has it, at first to `at`. A list can scroll only to a row that it has
 * measured, so after a failure it goes to the likely place, and tries again.
 */
export function useScrollTo(list: RefObject<FlatList<Shown> | null>, rows: Shown[], at?: number): Scrolling {
  const [goal, setGoal] = useState(at ? { seq: at } : undefined);
  const index = goal ? rows.findIndex(row => row.seq === goal.seq) : -1;
  useEffect(() => {
    if (index < 0)
      return;
    const timer = setTimeout(() => {
      setGoal(undefined);
      list.current?.scrollToIndex({ index, viewPosition: 0.5, animated: false });
    }, batchMs);
    return () => clearTimeout(timer);
  }, [index, goal]);
  return {
    isUnderWay: index > 0,
    scrollTo: seq => setGoal({ seq }),
    onScrollToIndexFailed({ index, averageItemLength }) {
      list.current?.scrollToOffset({ offset: index * averageItemLength, animated: false });
      setGoal({ seq: rows[index]!.seq });
    },
  };
}
