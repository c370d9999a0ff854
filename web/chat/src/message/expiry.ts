import { useEffect, useState } from "preact/hooks";

import { fromTime, nextExpiry, unexpired } from "../client.js";
import { useSession } from "../state/session.js";

/** Leaves out what has disappeared, and renders again when more does. It is for messages that are in no view. */
export function useUnexpired<Item extends object>(items: Item[] = []): Item[] {
  const { chat } = useSession();
  const [, setRound] = useState({});
  const left = unexpired(chat, items);
  const next = nextExpiry(left);
  useEffect(() => fromTime(chat, next, () => setRound({})), [next]);
  return left;
}
