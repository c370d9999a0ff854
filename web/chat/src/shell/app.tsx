import { h } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { SignIn } from "../account/sign_in.js";
import { account } from "../state/account.js";
import { preferences } from "../state/preferences.js";
import { useRedraw } from "../state/redraw.js";
import { SessionContext } from "../state/session.js";
import { direction, locale } from "../texts/index.js";
import { showUnreadInIcon, showUnreadInTitle } from "./notifications.js";
import { Shell } from "./shell.js";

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
  return session ? <SessionContext.Provider value={session}><Shell /></SessionContext.Provider> : <SignIn />;
}
