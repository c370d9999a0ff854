import { h, type ComponentChildren } from "preact";
import { useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Button, Empty, LongList, SearchBox } from "../ui/controls.js";
import { navigateResults } from "../ui/keyboard.js";
import { useSurface } from "../ui/surface.js";
import { useFilteredChats } from "./chat_picker.js";
import { ChatRow } from "./chat_row.js";
import { Found } from "./found.js";
import { InvitationsLink } from "./invitations.js";
import { ListMenu } from "./list_menu.js";

export function Sidebar({ open, startChat, children }:
  { open: Conversation | undefined; startChat?: () => void; children: ComponentChildren }) {
  const session = useSession();
  const list = useSurface().tagged ?? session.list;
  const [filter, setFilter] = useState("");
  const [wantsHidden, setWantsHidden] = useState(false);
  const hasHidden = list.rows(true).length > 0;
  if (wantsHidden && !hasHidden)
    setWantsHidden(false);
  const rows = useFilteredChats(list, list.rows(wantsHidden), filter);
  return (
    <nav class="sidebar" aria-label={t("chats")} onKeyDown={navigateResults}>
      {children}
      <div class="list-tools">
        <SearchBox label={t("searchAll")} value={filter} change={setFilter} />
        <ListMenu />
      </div>
      <div class="scroller">
        <InvitationsLink />
        <LongList items={rows} loadMore={list.hasMore && (() => inBackground(list.loadMore()))}
          row={row => <ChatRow key={row.id} conversation={row} isOpen={row === open} isTabStop={row === rows[0]} />} />
        {filter.trim() ? <Found text={filter.trim()} chats={rows} />
          : list.loaded && rows.length === 0 && <Empty reason="noChats" text={t("noChats")}>
            {startChat && <Button kind="primary" label={t("writeToSomebody")} action={startChat} />}
          </Empty>}
      </div>
      {hasHidden && <button class="link" onClick={() => setWantsHidden(!wantsHidden)}>
        {t(wantsHidden ? "back" : "hiddenChats")}
      </button>}
    </nav>
  );
}
