import { useEffect, useState } from "preact/hooks";

import { useSession } from "../state/session.js";

/** Timers stand still while the machine sleeps. */
const longestWaitMs = 1000;

const expiryOf = (x: object) => (x as { expires?: number }).expires ?? Infinity;

/** Leaves out what has disappeared, and renders again when more does. It is for messages that are in no view. */
export function useUnexpired<Item extends object>(items: Item[] = []): Item[] {
  const { chat } = useSession();
  const [round, setRound] = useState({});
  const now = chat.now();
  const left = items.filter(item => expiryOf(item) > now);
  const next = Math.min(...left.map(expiryOf));
  useEffect(() => {
    if (next === Infinity)
      return;
    const timer = setTimeout(() => setRound({}), Math.min((next - chat.now()) / 1000, longestWaitMs));
    return () => clearTimeout(timer);
  }, [next, round]);
  return left;
}
