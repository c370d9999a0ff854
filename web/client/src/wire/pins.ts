import type { HistoryPage, Message, Requests } from "./types.js";

/** Reads all pages of a conversation's pinned messages, oldest first. */
export async function allPins(history: (fields: Omit<Requests["history"], "conversation">) => Promise<HistoryPage>):
  Promise<Message[]> {
  const all: Message[] = [];
  for (let more = true; more;) {
    const page = await history({ from: (all.at(-1)?.seq ?? 0) + 1, pinned: true, shared: true });
    all.push(...page.messages);
    more = page.more;
  }
  return all.filter(x => x.type !== "tombstone");
}
