import { h } from "preact";
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import { isSilent, type Conversation, type Shown } from "../client.js";
import { Composer, focusComposer, type Task } from "../composer/composer.js";
import { deletedName } from "../people/names.js";
import { lacksKey, OpenEncryption, useEncryption } from "../sealed/hooks.js";
import { EncryptionNotice } from "../sealed/notice.js";
import { EncryptionPanel } from "../sealed/panel.js";
import { inBackground, throttle } from "../state/background.js";
import { isMuted } from "../state/chat_list.js";
import { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { t, type TextKey } from "../texts/index.js";
import { Header, type Panel } from "./header.js";
import { Search } from "./search.js";
import { Timeline } from "./timeline.js";
import { Typing } from "./typing.js";

const mutedPollMs = 15_000;

const isForPeople = (item: Shown) =>
  item.type === "tombstone" ? item.why === "recalled" && !item.expired : !isSilent(item);

export function ConversationPane({ conversation }: { conversation: Conversation }) {
  const session = useSession();
  const { chat, people } = session;
  const view = useMemo(() => conversation.view(), []);
  const [all, setAll] = useState(view.get);
  useLayoutEffect(() => view.subscribe(setAll), []);
  const messages = useMemo(() => all.filter(isForPeople), [all]);
  const room = useRoom(conversation, messages);
  const [task, setTask] = useState<Task>();
  const [sends, setSends] = useState(0);
  const [panel, setPanel] = useState<Panel>();
  const { sealed } = conversation;
  const encryption = useEncryption(room, sealed || panel === "encryption");
  const locked = sealed && encryption.status !== undefined && encryption.status.state !== "ready";

  const editLast = () => {
    const message = messages.filter(item => item.type === "message")
      .filter(({ sender, text, seq }) => sender === chat.user && text && seq > 0).at(-1);
    if (message && view.atEnd)
      setTask({ kind: "edit", message });
  };
  const openEncryption = useCallback(() => setPanel("encryption"), []);
  const closePanel = () => {
    setPanel(undefined);
    focusComposer();
  };
  const readOnly = people.isBlocked(conversation.peer ?? "") ? "youBlocked" : whyReadOnly(room, messages);
  const writable = !readOnly && !locked;
  return (
    <section class="pane" aria-label={session.titleOf(conversation)}>
      <div class="conversation">
        <Header room={room} writable={writable} panel={panel}
          toggle={which => setPanel(which === panel ? undefined : which)} />
        <OpenEncryption.Provider value={openEncryption}>
          <Timeline room={room} view={view} all={all} messages={messages} sends={sends}
            begin={writable ? setTask : undefined} changes={encryption.group?.changes} />
          <Typing conversation={conversation} />
          {sealed && (!readOnly || locked)
            && <EncryptionNotice conversation={conversation} encryption={encryption} />}
        </OpenEncryption.Provider>
        {readOnly && <p class="read-only" role="status">{t(readOnly)}</p>}
        {writable && <Composer room={room} task={task} setTask={setTask} editLast={editLast}
          sent={() => setSends(sends + 1)} />}
      </div>
      {panel === "search" && !sealed && <Search conversation={conversation} close={closePanel} />}
      {panel === "encryption" && <EncryptionPanel conversation={conversation} encryption={encryption}
        lacksOldKeys={messages.some(lacksKey)} close={closePanel} />}
    </section>
  );
}

/**
 * Each event in the timeline or in the log reloads the members and rules. Only admins get the log: a member learns
 * of a mute from a refusal, and of its early end by asking again.
 */
function useRoom(conversation: Conversation, messages: Shown[]): Room {
  const { chat, online } = useSession();
  const room = useMemo(() => new Room(chat, conversation), []);
  const loadSoon = useMemo(() => throttle(100, () => inBackground(room.load())), []);
  const lastEvent = useRef(0); // A window that is not at the end lacks new events, so the list's row counts too.
  lastEvent.current = Math.max(lastEvent.current,
    ...[...messages, conversation.last].map(item => item?.type === "event" ? item.seq : 0));
  useEffect(() => {
    if (online && !conversation.peer)
      loadSoon();
  }, [online, lastEvent.current]);
  useEffect(() => chat.on("logged", entry => entry.conversation === conversation.id && loadSoon()), []);
  useEffect(() => chat.on("refused", entry => entry.refused?.code === "muted" && loadSoon()), []);
  const muted = isMuted(room.me);
  useEffect(() => {
    if (!muted)
      return;
    loadSoon();
    const timer = setInterval(loadSoon, mutedPollMs);
    return () => clearInterval(timer);
  }, [muted, muted && conversation.info?.head]);
  return room;
}

function whyReadOnly(room: Room, messages: Shown[]): TextKey | undefined {
  if (room.conversation.peer) // A direct chat whose stay has ended opens again with the user's next message.
    return room.conversation.peer === deletedName ? "peerDeleted" : undefined;
  if ([...messages, room.conversation.last].some(item => item?.type === "event" && item.event_kind === "dissolved"))
    return "error_dissolved";
  if (room.conversation.info?.last_seq)
    return "error_not_member";
  if (isMuted(room.me))
    return "youAreMuted";
  return room.details?.quiet && !room.isAdmin ? "quiet" : undefined;
}
