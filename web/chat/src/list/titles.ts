import { useEffect } from "preact/hooks";

import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";

/** Loads the rest of the list if one of these items is in a conversation whose row, and so its title, is missing. */
export function useLoadTitles(items: { conversation: string }[] = []): void {
  const { chat, list } = useSession();
  const lacksRow = items.some(item => !chat.conversation(item.conversation).info);
  useEffect(() => lacksRow ? inBackground(list.loadAll()) : undefined, [lacksRow]);
}
