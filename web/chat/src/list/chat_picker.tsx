import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { ChatList, Conversation, Permission } from "../client.js";
import { ChatAvatar } from "../people/avatar.js";
import { deletedName } from "../people/names.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList, matches, SearchBox } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { navigateResults } from "../ui/keyboard.js";
import { useClose } from "../ui/overlays.js";

/** Nodes cannot filter the list, so the first letter of a filter loads the remaining pages. */
export function useFilteredChats(list: ChatList, rows: readonly Conversation[], filter: string) {
  const session = useSession();
  useEffect(() => {
    if (filter)
      inBackground(list.loadAll());
  }, [list, filter === ""]);
  return filter ? rows.filter(row => matches(filter, row.title, session.titleOf(row))) : rows;
}

interface Props {
  title: string;
  pick: (conversation: Conversation) => void;
  onlySealed?: boolean;
  /** A room is left out if the user is known to lack one of these. The list's rows name no permissions. */
  needs?: Permission[];
}

export function ChatPicker({ title, pick, onlySealed, needs = [] }: Props) {
  const session = useSession();
  const { list } = session;
  const close = useClose();
  const [filter, setFilter] = useState("");
  const fits = ({ sealed, peer, info, can }: Conversation) => (sealed || !onlySealed) && needs.every(permission =>
    peer ? peer !== deletedName && !session.people.isBlocked(peer) : can?.includes(permission) ?? !info?.last_seq);
  const rows = useFilteredChats(list, [...list.rows(), ...list.rows(true)].filter(fits), filter);
  return (
    <Dialog title={title}>
      <div class="stack picker" onKeyDown={navigateResults}>
        <SearchBox label={t("filterChats")} value={filter} change={setFilter} autofocus />
        {onlySealed && <small>{t("forwardsOnlySealed")}</small>}
        <LongList items={rows} loadMore={list.hasMore && (() => inBackground(list.loadMore()))} row={row =>
          <li key={row.id}>
            <button class="row" onClick={() => { close(); pick(row); }}>
              <ChatAvatar conversation={row} />
              <span class="lines"><strong dir="auto">{session.titleOf(row)}</strong></span>
            </button>
          </li>} />
        {rows.length === 0 && <Empty text={t("nothingFound")} />}
      </div>
    </Dialog>
  );
}
