import { h } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { AccountBar } from "../account/account_bar.js";
import { SignIn } from "../account/sign_in.js";
import { mayStartChat, openNewChat } from "../list/new_chat.js";
import { usePush } from "../push/tidy.js";
import { account } from "../state/account.js";
import { preferences } from "../state/preferences.js";
import { useRedraw } from "../state/redraw.js";
import { conversationAt, openChat, useRoute } from "../state/route.js";
import { SessionContext, useSession } from "../state/session.js";
import { direction, locale } from "../texts/index.js";
import { useWindowEvent } from "../ui/hooks.js";
import { closeOverlays } from "../ui/overlays.js";
import type { Alert } from "./announcer.js";
import { notify, playSound, showUnreadInIcon, showUnreadInTitle } from "./notifications.js";
import { Shell } from "./shell.js";
import { useShortcuts } from "./shortcuts.js";

export function App() {
  useRedraw();
  const { session } = account;
  const { theme, textSize } = preferences;
  const unread = session?.list.unread ?? 0;
  const counted = session?.list.loaded ?? true;
  useLayoutEffect(() => showUnreadInTitle(unread), [unread]);
  useLayoutEffect(() => {
    if (counted) // The browser draws each new icon in the page's thread, which would delay the list.
      showUnreadInIcon(unread);
  }, [counted, unread]);
  useLayoutEffect(() => {
    Object.assign(document.documentElement, { lang: locale(), dir: direction() });
    Object.assign(document.documentElement.dataset, { theme, textSize });
  }, [locale(), theme, textSize]);
  return session ? <SessionContext.Provider value={session}><SignedIn /></SessionContext.Provider> : <SignIn />;
}

const alert: Alert = ({ author, text, conversation, seq, inSight }) => {
  if (!inSight)
    playSound();
  if (!account.push?.works)
    notify(author, { body: text, tag: conversation.id }, () => openChat(conversation, seq));
};

/** Adds to the shell all that only the owner of a whole page may do. */
function SignedIn() {
  const session = useSession();
  useShortcuts(conversationAt(session.chat, useRoute()));
  usePush();
  useWindowEvent("popstate", closeOverlays);
  useWindowEvent("beforeunload", event => session.hasUnsavedWork && event.preventDefault());
  // The browser would show a file that misses the conversation in place of the chat.
  const keepPage = (event: DragEvent) => event.dataTransfer?.types.includes("Files") && event.preventDefault();
  useWindowEvent("dragover", keepPage);
  useWindowEvent("drop", keepPage);
  return (
    <main class="surface">
      <h1 class="offscreen">Parley</h1>
      <Shell top={<AccountBar />} alert={alert} startChat={mayStartChat(session) ? openNewChat : undefined} />
    </main>
  );
}
