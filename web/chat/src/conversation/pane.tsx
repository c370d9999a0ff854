import { h } from "preact";
import { useCallback, useMemo, useState } from "preact/hooks";

import { draftKey, type Conversation } from "../client.js";
import { Composer } from "../composer/composer.js";
import { focusComposer } from "../composer/focus.js";
import { useTasks } from "../composer/task.js";
import { onDemand } from "../parts/on_demand.js";
import { lacksKey, OpenEncryption, useEncryption } from "../sealed/hooks.js";
import { EncryptionNotice, EncryptionPanel } from "../sealed/on_demand.js";
import { useRoom } from "../state/room.js";
import { chatPath, navigate, useRoute } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { useStore } from "../ui/hooks.js";
import { useSurface } from "../ui/surface.js";
import { isForPeople } from "./grouping.js";
import { Header, type Panel } from "./header.js";
import { JoinBar } from "./join_bar.js";
import { PinsPanel } from "./pins.js";
import { whyReadOnly } from "./read_only.js";
import { ScheduledLink } from "./scheduled.js";
import { Search } from "./search.js";
import { StrangerNotice } from "./stranger.js";
import { ThreadPanel } from "./thread.js";
import { ThreadsPanel } from "./threads.js";
import { Timeline } from "./timeline.js";
import { Typing } from "./typing.js";

const FilesPanel = onDemand(async parts => (await parts.additions()).FilesPanel);

export function ConversationPane({ conversation }: { conversation: Conversation }) {
  const session = useSession();
  const { host } = useSurface();
  const { thread } = useRoute();
  const view = useMemo(() => conversation.view({ with: ["people"] }), []);
  const all = useStore(view);
  const messages = useMemo(() => all.filter(isForPeople), [all]);
  const room = useRoom(conversation, view);
  const tasks = useTasks(draftKey(conversation), messages, view.atEnd);
  const [sends, setSends] = useState(0);
  const [panel, setPanel] = useState<Panel>();
  const { sealed } = conversation;
  const encryption = useEncryption(room, sealed || panel === "encryption");
  const locked = sealed && encryption.status !== undefined && encryption.status.state !== "ready";

  const closeThread = () => navigate(chatPath(conversation), true);
  const toggle = (which: Panel) => {
    setPanel(which === panel && !thread ? undefined : which);
    closeThread();
  };
  const openEncryption = useCallback(() => { setPanel("encryption"); closeThread(); }, []);
  const closePanel = () => {
    setPanel(undefined);
    focusComposer();
  };
  const { peer, isOnlyWatched } = conversation;
  const readOnly = whyReadOnly(session, room);
  const writable = !readOnly && !locked && !session.chat.isViewer;
  const shownPanel = thread ? undefined : panel;
  return (
    <section class="pane" aria-label={session.titleOf(conversation)}>
      <OpenEncryption.Provider value={openEncryption}>
        <div class="conversation">
          <Header room={room} writable={writable} panel={shownPanel} toggle={toggle} />
          {peer && !readOnly && !host && <StrangerNotice peer={peer} messages={messages} />}
          <Timeline room={room} view={view} all={all} messages={messages} sends={sends}
            begin={writable ? tasks.setTask : undefined} changes={encryption.group?.changes} />
          <Typing conversation={conversation} />
          {sealed && (!readOnly || locked) && <EncryptionNotice conversation={conversation} encryption={encryption} />}
          {conversation.info && session.takesAdditions(conversation) && <ScheduledLink conversation={conversation} />}
          {readOnly && <p class="read-only" role="status">{t(readOnly)}</p>}
          {writable && !room.may("write") && !tasks.task && !isOnlyWatched
            && <p class="read-only" role="status">{t("mayNotWrite")}</p>}
          {isOnlyWatched && !session.chat.isViewer && <JoinBar conversation={conversation} />}
          {writable && <Composer room={room} {...tasks} sent={() => setSends(sends + 1)} />}
        </div>
        {thread ? <ThreadPanel key={thread} room={room} root={thread} writable={writable}
          close={() => { closeThread(); focusComposer(); }} /> : null}
      </OpenEncryption.Provider>
      {shownPanel === "search" && <Search conversation={conversation} close={closePanel} />}
      {shownPanel === "files" && <FilesPanel conversation={conversation} close={closePanel} />}
      {shownPanel === "pins" && <PinsPanel room={room} close={closePanel} />}
      {shownPanel === "threads" && <ThreadsPanel conversation={conversation} close={closePanel} />}
      {shownPanel === "encryption" && <EncryptionPanel conversation={conversation} encryption={encryption}
        lacksOldKeys={messages.some(lacksKey)} close={closePanel} />}
    </section>
  );
}
