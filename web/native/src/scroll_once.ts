import { useEffect, useState, type RefObject } from "react";
import type { FlatList } from "react-native";

/** A list draws its next rows after so many milliseconds. */
const batchMs = 100;

interface Scrolling {
  isUnderWay: boolean;
  onScrollToIndexFailed: (failure: { index: number; averageItemLength: number }) => void;
}

/**
 * Scrolls to a row once, as soon as `index` is positive. A list can scroll only to a row that it has measured, so
 * after a failure it goes to the likely place, and tries again.
 */
export function useScrollOnce<T>(list: RefObject<FlatList<T> | null>, index: number): Scrolling {
  const [attempt, setAttempt] = useState<number | "done">(0);
  if (index === 0 && attempt !== "done") // A list begins there.
    setAttempt("done");
  const isUnderWay = index > 0 && attempt !== "done";
  useEffect(() => {
    if (!isUnderWay)
      return;
    const timer = setTimeout(() => {
      setAttempt("done");
      list.current?.scrollToIndex({ index, viewPosition: 0.5, animated: false });
    }, batchMs);
    return () => clearTimeout(timer);
  }, [index, attempt]);
  return {
    isUnderWay,
    onScrollToIndexFailed({ index, averageItemLength }) {
      list.current?.scrollToOffset({ offset: index * averageItemLength, animated: false });
      setAttempt(Number(attempt) + 1);
    },
  };
}
