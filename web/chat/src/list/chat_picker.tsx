import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { ChatAvatar } from "../people/avatar.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList, matches, SearchBox } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { navigateResults } from "../ui/keyboard.js";
import { useClose } from "../ui/overlays.js";

/** Nodes cannot filter the list, so the first letter of a filter loads the remaining pages. */
export function useFilteredChats(rows: readonly Conversation[], filter: string): readonly Conversation[] {
  const session = useSession();
  useEffect(() => {
    if (filter)
      inBackground(session.list.loadAll());
  }, [filter === ""]);
  return filter ? rows.filter(row => matches(filter, row.title, session.titleOf(row))) : rows;
}

export function ChatPicker({ title, pick, onlySealed }:
  { title: string; pick: (conversation: Conversation) => void; onlySealed?: boolean }) {
  const session = useSession();
  const { list } = session;
  const close = useClose();
  const [filter, setFilter] = useState("");
  const rows = useFilteredChats([...list.rows(), ...list.rows(true)].filter(x => x.sealed || !onlySealed), filter);
  return (
    <Dialog title={title}>
      <div class="stack picker" onKeyDown={navigateResults}>
        <SearchBox label={t("filterChats")} value={filter} change={setFilter} autofocus />
        {onlySealed && <small>{t("forwardsOnlySealed")}</small>}
        <LongList items={rows} loadMore={list.hasMore && (() => inBackground(list.loadMore()))} row={row =>
          <li key={row.id}>
            <button class="row" onClick={() => { close(); pick(row); }}>
              <ChatAvatar conversation={row} />
              <span class="lines"><strong>{session.titleOf(row)}</strong></span>
            </button>
          </li>} />
        {rows.length === 0 && <Empty text={t("nothingFound")} />}
      </div>
    </Dialog>
  );
}
