import { h, type ComponentChildren } from "preact";
import { useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { ConversationPane } from "../conversation/pane.js";
import { Sidebar } from "../list/sidebar.js";
import { usePush } from "../push/tidy.js";
import { Join } from "../room/join.js";
import { navigate, route } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty } from "../ui/controls.js";
import { useLoad, useWindowEvent } from "../ui/hooks.js";
import { closeOverlays, Overlays } from "../ui/overlays.js";
import { Announcer } from "./announcer.js";
import { ConnectionBar } from "./connection_bar.js";
import { useShortcuts } from "./shortcuts.js";

/** Links to files expire after 12 hours. A chat that stays open is loaded again before that. */
const reopenMs = 11 * 3_600_000;

/** The page of a user who is signed in: the list, and beside it what the address selects. */
export function Shell() {
  const { chat, uploads } = useSession();
  const { screen, target, code } = route();
  const open = screen !== "chat" ? undefined : target.startsWith("@") ? chat.with(target) : chat.conversation(target);
  useShortcuts(open);
  usePush();
  useWindowEvent("popstate", closeOverlays);
  useWindowEvent("beforeunload", event => uploads.all.size > 0 && event.preventDefault());
  return (
    <main class={screen ? "shell shows-pane" : "shell"}>
      <h1 class="offscreen">Parley</h1>
      <ConnectionBar />
      <Sidebar open={open} />
      {open ? <OpenChat key={open.id} conversation={open} />
        : <Placeholder>
          {screen ? <Join key={location.hash} id={target} code={code} /> : <Empty text={t("chooseChat")} />}
        </Placeholder>}
      <Announcer open={open} />
      <Overlays />
    </main>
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
  if (conversation.info ?? (conversation.peer && list.loaded))
    return <ConversationPane key={Math.trunc((Date.now() - openedAt) / reopenMs)} conversation={conversation} />;
  return <Placeholder>{searched && <Empty text={t(online ? "noSuchChat" : "error_offline")} />}</Placeholder>;
}

function Placeholder({ children }: { children: ComponentChildren }) {
  return (
    <div class="pane placeholder">
      {children}
      {children && route().screen && <button class="link" onClick={() => navigate("")}>{t("back")}</button>}
    </div>
  );
}
