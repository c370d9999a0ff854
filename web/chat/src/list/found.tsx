// The results of the list's search box besides chats: people, rooms of the directory, and messages of all chats.

import { Fragment, h } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { MessageSearch, type Conversation } from "../client.js";
import { MessageHit, wordsOf } from "../conversation/hit.js";
import { useUnexpired } from "../message/expiry.js";
import { RoomAvatar } from "../people/avatar.js";
import { mayWriteTo, writeTo } from "../people/contacts.js";
import { PersonButton, usePeopleSuggestions } from "../people/picker.js";
import { useObserved } from "../state/observed.js";
import { navigate, openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList, More } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad, useSettled } from "../ui/hooks.js";
import { useSurface } from "../ui/surface.js";
import { useLoadTitles } from "./titles.js";

/** `chats` are shown already. */
export function Found({ text, chats }: { text: string; chats: readonly Conversation[] }) {
  const session = useSession();
  const { chat, searcher } = session;
  const { layout, tagged } = useSurface();
  const settled = useSettled(text);
  const people = usePeopleSuggestions(text)
    .filter(name => !tagged && mayWriteTo(session, name) && !chats.some(row => row.peer === name));
  const canJoin = layout === "both" && !tagged && session.may("join_rooms"); // A list alone cannot show that screen.
  const { value: listed = [] } = useLoad(async () => canJoin ? searcher.rooms(chat, settled) : [], [settled, canJoin]);
  const rooms = listed.filter(({ room }) => canJoin && !chats.some(row => row.id === room));
  const search = useObserved(() => new MessageSearch(session.state));
  useLayoutEffect(() => void search.find(settled, 0), [settled]);
  const { hits, error, searching, hasMore, more } = search;
  const isListed = (id: string) =>
    !tagged || [...tagged.rows(), ...tagged.rows(true)].includes(chat.conversation(id));
  const messages = useUnexpired(hits)
    .filter(({ sender, conversation }) => !session.people.isBlocked(sender) && isListed(conversation));
  useLoadTitles(messages);
  const isEmpty = chats.length + people.length + rooms.length + messages.length === 0;
  return <>
    {people.length > 0 && <>
      <h2 class="section">{t("people")}</h2>
      <LongList items={people} row={name => <PersonButton key={name} user={name} pick={() => writeTo(chat, name)} />} />
    </>}
    {rooms.length > 0 && <>
      <h2 class="section">{t("rooms")}</h2>
      <LongList items={rooms} row={({ room, title, access }) => <li key={room}>
        <button class="row suggested" onClick={() => navigate(`#join/${room}`)}>
          <RoomAvatar title={title} />
          <span class="lines"><strong dir="auto">{title}</strong><small>{t(`access_${access}`)}</small></span>
        </button>
      </li>} />
    </>}
    {messages.length > 0 && <>
      <h2 class="section">{t("messages")}</h2>
      <ul class="rows">
        {messages.map(message => {
          const conversation = chat.conversation(message.conversation);
          return <MessageHit key={`${conversation.id} ${message.seq}`} message={message} words={wordsOf(settled)}
            title={session.titleOf(conversation)} open={() => openChat(conversation, message.seq)} />;
        })}
      </ul>
    </>}
    <ErrorLine error={error} />
    {hasMore && <More count={hits.length} load={more} />}
    <div role="status">
      {searching || settled !== text ? <small class="section">{t("searching")}</small>
        : isEmpty && <Empty text={t("nothingFound")} />}
    </div>
  </>;
}
