import { h } from "preact";
import { useState } from "preact/hooks";

import { Settings } from "../account/settings.js";
import type { Conversation } from "../client.js";
import { Avatar } from "../people/avatar.js";
import { Contacts } from "../people/contacts.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Button, Empty, LongList, SearchBox } from "../ui/controls.js";
import { IconButton } from "../ui/icon.js";
import { navigateResults } from "../ui/keyboard.js";
import { openOverlay } from "../ui/overlays.js";
import { useFilteredChats } from "./chat_picker.js";
import { ChatRow } from "./chat_row.js";
import { NewChat } from "./new_chat.js";
import { Notices } from "./notices.js";

const openNewChat = () => openOverlay(() => <NewChat />);

export function Sidebar({ open }: { open: Conversation | undefined }) {
  const { chat, list, people } = useSession();
  const [filter, setFilter] = useState("");
  const [wantsHidden, setWantsHidden] = useState(false);
  const hasHidden = list.rows(true).length > 0;
  if (wantsHidden && !hasHidden)
    setWantsHidden(false);
  const rows = useFilteredChats(list.rows(wantsHidden), filter);
  return (
    <nav class="sidebar" aria-label={t("chats")} onKeyDown={navigateResults}>
      <div class="bar">
        <Avatar user={chat.user} />
        <div class="lines"><strong>{people.nameOf(chat.user)}</strong><small><bdi>@{chat.user}</bdi></small></div>
        <IconButton icon="people" label={t("contacts")} badge={people.group("asked").length}
          onClick={() => openOverlay(() => <Contacts />)} />
        <IconButton icon="settings" label={t("settings")} onClick={() => openOverlay(() => <Settings />)} />
        <IconButton icon="plus" label={t("newChat")} onClick={openNewChat} />
      </div>
      <SearchBox label={t("filterChats")} value={filter} change={setFilter} />
      <div class="scroller">
        <Notices />
        <LongList items={rows} loadMore={list.hasMore && (() => inBackground(list.loadMore()))}
          row={row => <ChatRow key={row.id} conversation={row} isOpen={row === open} isTabStop={row === rows[0]} />} />
        {list.loaded && rows.length === 0 && <Empty text={t(filter ? "nothingFound" : "noChats")}>
          <Button kind="primary" label={t("writeToSomebody")} action={openNewChat} />
        </Empty>}
      </div>
      {hasHidden && <button class="link" onClick={() => setWantsHidden(!wantsHidden)}>
        {t(wantsHidden ? "back" : "hiddenChats")}
      </button>}
    </nav>
  );
}
