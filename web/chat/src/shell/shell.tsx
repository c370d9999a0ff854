import { h, type ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { ConversationPane } from "../conversation/pane.js";
import { Sidebar } from "../list/sidebar.js";
import { onDemand } from "../parts/on_demand.js";
import { conversationAt, navigate, useRoute } from "../state/route.js";
import { useSession } from "../state/session.js";
import { useWatch } from "../state/watch.js";
import { errorText, t } from "../texts/index.js";
import { Empty, Failure } from "../ui/controls.js";
import { useLoad } from "../ui/hooks.js";
import { Overlays } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { Announcer, type Alert } from "./announcer.js";
import { ConnectionBar } from "./connection_bar.js";

const Join = onDemand(async parts => (await parts.room()).Join);

/** Links to files expire after 12 hours. A chat that stays open is loaded again before that. */
const reopenMs = 11 * 3_600_000;

/** The list, and beside it what the path selects. The page and the element share it. `top` stands above the list. */
export function Shell({ top, alert, startChat }: { top?: ComponentChildren; alert?: Alert; startChat?: () => void }) {
  const { chat, resets } = useSession();
  const { layout, address, awaitsRoom } = useSurface();
  const route = useRoute();
  const { screen, target, code } = route;
  const open = conversationAt(chat, route);
  return (
    <div class={`shell layout-${layout}${screen ? " shows-pane" : ""}`}>
      <ConnectionBar />
      {layout !== "chat" && <Sidebar open={open} startChat={startChat}>{top}</Sidebar>}
      {layout !== "list" && (open ? <OpenChat key={`${open.id} ${resets}`} conversation={open} />
        : <Placeholder>
          {screen && screen !== "key" ? <Join key={address.path()} id={target} code={code} />
            : address.path().startsWith("#chat/")
              ? !awaitsRoom && <Failure reason="conversation" text={t("noSuchChat")} />
              : <Empty reason="chooseChat" text={t(startChat ? "chooseOrStartChat" : "chooseChat")} />}
        </Placeholder>)}
      <Announcer open={open} alert={alert} />
      <Overlays />
    </div>
  );
}

/** A link may name a chat on a page of the list that is not loaded, or an open room that the user has not joined. */
function OpenChat({ conversation }: { conversation: Conversation }) {
  const { chat, list, people, online } = useSession();
  useWatch(conversation);
  const { isOnlyWatched, watchError } = conversation;
  const mayBeListed = !online || !!conversation.peer || !!watchError || !!conversation.watching?.member;
  const { value: searched } = useLoad(async () => {
    if (mayBeListed && list.loaded && !conversation.info)
      await list.loadAll();
    return mayBeListed && (list.loaded || chat.isViewer);
  }, [list.loaded, online, mayBeListed]);
  const [openedAt] = useState(Date.now);
  const { onMissing } = useSurface();
  const isMissing = searched && online && !conversation.info && !conversation.peer && !conversation.watching;
  useLayoutEffect(() => void (isMissing && onMissing?.(conversation.id)), [isMissing]);
  const isPreviewed = useRef(false); // It stays while the row of a user who has joined is on its way.
  isPreviewed.current = isOnlyWatched || (isPreviewed.current && !!conversation.watching);
  if (conversation.info ?? (isPreviewed.current || (conversation.peer && list.loaded)))
    return !conversation.peer && people.awaitsBlocks ? <Placeholder>{null}</Placeholder>
      : <ConversationPane key={Math.trunc((Date.now() - openedAt) / reopenMs)} conversation={conversation} />;
  if (isMissing && watchError?.code === "forbidden" && !chat.isViewer) // The room is open, but not watchable.
    return <Placeholder><Join id={conversation.id} /></Placeholder>;
  const isExplained = watchError?.code === "banned" || watchError?.code === "dissolved";
  const text = isExplained ? errorText(watchError) : t(online ? "noSuchChat" : "error_offline");
  return <Placeholder>{(online ? isMissing : searched) && <Failure reason="conversation" text={text} />}</Placeholder>;
}

function Placeholder({ children }: { children: ComponentChildren }) {
  const { layout } = useSurface();
  const { screen } = useRoute();
  return (
    <div class="pane placeholder">
      {children}
      {children && screen && layout === "both"
        && <button class="link" onClick={() => navigate("")}>{t("back")}</button>}
    </div>
  );
}
