import { h, type ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { ConversationPane } from "../conversation/pane.js";
import { Sidebar } from "../list/sidebar.js";
import { onDemand } from "../parts/on_demand.js";
import { conversationAt, navigate, useRoute } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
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
  const { layout, address } = useSurface();
  const route = useRoute();
  const { screen, target, code } = route;
  const open = conversationAt(chat, route);
  return (
    <div class={`shell layout-${layout}${screen ? " shows-pane" : ""}`}>
      <ConnectionBar />
      {layout !== "chat" && <Sidebar open={open} startChat={startChat}>{top}</Sidebar>}
      {layout !== "list" && (open ? <OpenChat key={`${open.id} ${resets}`} conversation={open} />
        : <Placeholder>
          {screen ? <Join key={address.path()} id={target} code={code} />
            : address.path().startsWith("#chat/") ? <Failure reason="conversation" text={t("noSuchChat")} />
              : <Empty reason="chooseChat" text={t(startChat ? "chooseOrStartChat" : "chooseChat")} />}
        </Placeholder>)}
      <Announcer open={open} alert={alert} />
      <Overlays />
    </div>
  );
}

/** A link may name a chat on a page of the list that is not loaded. */
function OpenChat({ conversation }: { conversation: Conversation }) {
  const { list, online } = useSession();
  const { value: searched } = useLoad(async () => {
    if (list.loaded && !conversation.info)
      await list.loadAll();
    return list.loaded;
  }, [list.loaded, online]);
  const [openedAt] = useState(Date.now);
  const { onMissing } = useSurface();
  const isMissing = searched && online && !conversation.info && !conversation.peer;
  useLayoutEffect(() => void (isMissing && onMissing?.(conversation.id)), [isMissing]);
  if (conversation.info ?? (conversation.peer && list.loaded))
    return <ConversationPane key={Math.trunc((Date.now() - openedAt) / reopenMs)} conversation={conversation} />;
  const text = t(online ? "noSuchChat" : "error_offline");
  return <Placeholder>{searched && <Failure reason="conversation" text={text} />}</Placeholder>;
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
