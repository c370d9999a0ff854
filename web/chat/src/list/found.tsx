// The results of the list's search box besides chats: people, rooms of the directory, and messages of all chats.

import { Fragment, h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { Conversation, FoundPage, Message } from "../client.js";
import { MessageHit, wordsOf } from "../conversation/hit.js";
import { useUnexpired } from "../message/expiry.js";
import { RoomAvatar } from "../people/avatar.js";
import { mayWriteTo, writeTo } from "../people/contacts.js";
import { PersonButton, usePeopleSuggestions } from "../people/picker.js";
import { navigate, openChat } from "../state/route.js";
import { useSession, type Session } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList, More } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad, useSettled } from "../ui/hooks.js";
import { useSurface } from "../ui/surface.js";
import { useLoadTitles } from "./titles.js";

const chatsAtOnce = 6;
const hitsPerRound = 30;

/** `chats` are shown already. */
export function Found({ text, chats }: { text: string; chats: readonly Conversation[] }) {
  const session = useSession();
  const { chat, searcher } = session;
  const settled = useSettled(text);
  const people = usePeopleSuggestions(text)
    .filter(name => mayWriteTo(session, name) && !chats.some(row => row.peer === name));
  const canJoin = useSurface().layout === "both" && session.may("join_rooms"); // A list alone cannot show that screen.
  const { value: listed = [] } = useLoad(async () => canJoin ? searcher.rooms(chat, settled) : [], [settled, canJoin]);
  const rooms = listed.filter(({ room }) => canJoin && !chats.some(row => row.id === room));
  const { hits, error, searching, more } = useMessageSearch(settled);
  const messages = useUnexpired(hits).filter(message => !session.people.isBlocked(message.sender));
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
    {more && <More count={hits.length} load={more} />}
    <div role="status">
      {searching || settled !== text ? <small class="section">{t("searching")}</small>
        : isEmpty && <Empty text={t("nothingFound")} />}
    </div>
  </>;
}

/** Searches a page that is not searched yet. */
type Page = () => Promise<{ messages: Message[]; next?: Page }>;

function pageOf<Next>(search: (from?: Next) => Promise<FoundPage<Next>>, from?: Next): Page {
  return () => search(from).then(({ messages, next }) => ({ messages, next: next ? pageOf(search, next) : undefined }));
}

interface Progress {
  text: string;
  hits: Message[];
  /** Undefined before the first round. */
  left?: Page[];
  error?: unknown;
}

/** Asks for pages until it has enough. Sealed conversations, and all on an older node, are searched one by one. */
function useMessageSearch(text: string) {
  const session = useSession();
  const [progress, setProgress] = useState<Progress>({ text: "", hits: [] });
  const [round, setRound] = useState({});
  const [searching, setSearching] = useState(true);
  const current = progress.text === text ? progress : { text, hits: [] };
  useEffect(() => {
    const stop = new AbortController();
    setSearching(true);
    void searchOn(session, current, stop.signal, setProgress).then(() => stop.signal.aborted || setSearching(false));
    return () => stop.abort();
  }, [text, round]);
  const more = !searching && Boolean(current.left?.length) && (() => setRound({}));
  return { hits: current.hits, error: current.error, searching, more };
}

async function searchOn(session: Session, from: Progress, signal: AbortSignal,
  report: (progress: Progress) => void): Promise<void> {
  const { chat, list, server, searcher, keys } = session;
  const { text } = from;
  let { hits, left, error } = from;
  if (!(server.features.includes("search") || keys.present) || wordsOf(text).length === 0)
    return;
  if (!left) {
    const atOnce = session.hasAdditions && server.features.includes("search");
    if (!atOnce || keys.present)
      await list.loadAll().catch((failure: unknown) => error = failure);
    left = [...list.rows(), ...list.rows(true)].filter(row => session.canSearch(row) && (row.sealed || !atOnce))
      .map(row => pageOf<number>(before => searcher.messages(row, text, before)));
    if (atOnce)
      left.unshift(pageOf<string>(page => searcher.everywhere(chat, text, page)));
  }
  while (left.length > 0 && hits.length < from.hits.length + hitsPerRound && !signal.aborted) {
    const asked: Page[] = left.slice(0, chatsAtOnce);
    left = left.slice(chatsAtOnce);
    const pages = await Promise.allSettled(asked.map(search => search()));
    for (const page of pages)
      if (page.status === "rejected") {
        error = page.reason;
      } else {
        hits = [...new Map([...hits, ...page.value.messages].map(x => [`${x.conversation} ${x.seq}`, x])).values()]
          .sort((a, b) => b.time - a.time);
        left = page.value.next ? [...left, page.value.next] : left;
      }
    if (!signal.aborted)
      report({ text, hits, left, error });
  }
}
