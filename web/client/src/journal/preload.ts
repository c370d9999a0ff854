// Reads what a new phone should have without a connection, before the user has opened it.

import { cachedPage, maxListPageRows, maxPreloadedRows, preloadedConversations } from "../limits.js";
import type { Requester } from "../store/store.js";
import { ignore } from "../util/basics.js";
import { rethrowRetryable } from "../wire/errors.js";
import type { ListPage } from "../wire/types.js";

/** Reads the rest of the list, and the last messages of its first conversations. It ends with the connection. */
export const preload = (device: Requester, firstPage: ListPage): void => void readAll(device, firstPage).catch(ignore);

async function readAll(device: Requester, { conversations, next }: ListPage): Promise<void> {
  const read = (member: string, fields: object) => device.request(member, { ...fields, with: ["people"] });
  for (let rows = conversations.length; next && rows < maxPreloadedRows;) {
    const page = await read("conversations", { page: next, limit: maxListPageRows, compact: true }) as ListPage;
    rows += page.conversations.length;
    next = page.next;
  }
  for (const { conversation, head, last_seq } of conversations.slice(0, preloadedConversations))
    if (head && !last_seq)
      await read("history", { conversation, back: true, folded: true, limit: cachedPage }).catch(rethrowRetryable);
}
