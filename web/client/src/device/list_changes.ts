// Reads what has changed in the list since the stored cursor: after each login, and when a row is in doubt.

import { ignore } from "../util/basics.js";
import type { ListPage } from "../wire/types.js";
import type { Cache } from "./cache.js";
import type { Emit } from "./contract.js";
import type { ConversationList } from "./conversation_list.js";
import type { Receiver } from "./receiver.js";
import type { Session } from "./session.js";

/** Resolves when the list has the rows of the page. */
type ReadPage = (fields: object) => Promise<ListPage>;

/** Returns the first page of the list, if the device had no valid cursor. */
export async function readChanges(session: Session, list: ConversationList, cache: Cache, receiver: Receiver,
  emit: Emit, read: ReadPage): Promise<ListPage | undefined> {
  const before = [...list.rows.values()];
  let listed = before[0] && session.identity.listed;
  let first: ListPage | undefined;
  list.doubtful.clear();
  for (let more: boolean | undefined = true; more;) {
    const page = await read({ with_cursor: true, changed_since: listed });
    const { conversations, cursor, too_old } = page;
    first = cursor && (too_old || !listed) ? page : undefined;
    if (too_old) {
      before.forEach(row => row === list.rows.get(row.conversation) && list.remove(row.conversation));
      cache.clear();
      cache.addPeople(page);
      emit("dropped", false);
    }
    // Without an earlier cursor the node cannot name the messages that have changed.
    for (const row of first ? before : conversations.filter(x => x.revised)) {
      cache.markOutdated(row.conversation, row.revised_seqs);
      emit("revised", row.conversation);
    }
    if (first)
      session.update({ listedAfter: page.next ? conversations.at(-1)!.active : 0 });
    cache.messages.after(ignore, () => session.update({ listed: cursor }));
    listed = cursor;
    more = page.more_changes;
    if (!more && !page.partial && page.total === [...list.rows.values()].filter(row => !row.hidden).length)
      session.update({ listedAfter: 0 });
  }
  for (let page: string | undefined; session.identity.behind;) {
    const { conversations, next } = await read({ which: "all", page });
    conversations.forEach(row => receiver.reachMissed(row));
    session.update({ behind: !!(page = next) });
  }
  return first;
}
