import { h, type ComponentChild } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";

import { ChatList, type Chat } from "../client.js";
import { PartsContext } from "../parts/contract.js";
import { parts } from "../parts/loaders.js";
import { Shell } from "../shell/shell.js";
import { redraw, useRedraw } from "../state/redraw.js";
import { Session, SessionContext } from "../state/session.js";
import { direction, locale, t } from "../texts/index.js";
import { Empty, Failure } from "../ui/controls.js";
import { passed } from "../ui/flat_tree.js";
import { IconButton } from "../ui/icon.js";
import { appTakes, SurfaceContext, type Surface } from "../ui/surface.js";
import { AppSecret } from "./app_secret.js";
import type { SealingSecret } from "./contract.js";
import { Launcher, type Bubble } from "./launcher.js";
import { useRoomKey } from "./room_keys.js";
import { styles } from "./sheet.js";

const sessions = new WeakMap<Chat, Session>();

function sessionOf(chat: Chat): Session {
  let session = sessions.get(chat);
  if (!session) {
    session = new Session(chat, !chat.temporary);
    sessions.set(chat, session);
  }
  return session;
}

interface Props {
  surface: Surface;
  bubble: Bubble | undefined;
  content: (() => ComponentChild) | undefined;
  chat: Chat | undefined;
  /** The cause of a failed login, for the app's developer. */
  failure: string;
  retry: () => void;
  secret: SealingSecret | undefined;
  /** Tells the page of an error. */
  report: (error: unknown) => void;
}

/** A link to a screen must not change the address of the page. The links in an app's own boxes are left alone. */
function followLink(event: MouseEvent, surface: Surface): void {
  const link = passed<HTMLAnchorElement>(event, "a[href]:not([download])");
  if (!link || event.defaultPrevented || !isChatsOwn(link))
    return;
  const href = link.getAttribute("href")!;
  if (href.startsWith("#"))
    surface.navigate(href);
  if (href.startsWith("#") || appTakes({ type: "link", url: link.href }))
    event.preventDefault();
}

const isChatsOwn = (element: Element) => (element.getRootNode() as ShadowRoot).adoptedStyleSheets?.includes(styles());

function useTagged(chat: Chat | undefined, attribute: string | null): ChatList | undefined {
  const tags = attribute?.split(",").map(tag => tag.trim()).filter(Boolean);
  const list = useMemo(() => chat && tags?.[0] ? new ChatList(chat, tags) : undefined, [chat, attribute]);
  useLayoutEffect(() => list?.subscribe(redraw), [list]);
  return list;
}

/** The content of an element's shadow root. */
export function Root({ surface, bubble, content, chat, failure, retry, secret, report }: Props) {
  useRedraw();
  const hasEnded = chat?.state.code === "logged_out";
  const session = chat && !hasEnded && !surface.welcome ? sessionOf(chat) : undefined;
  surface.tagged = useTagged(session?.chat, surface.host!.getAttribute("tags"));
  surface.awaitsRoom = useRoomKey(session?.chat, surface.address.path(), report);
  const inside = (
    <div class={`surface ${surface.messageStyle}${content ? " standalone" : ""}`} lang={locale()} dir={direction()}
      onClick={event => followLink(event, surface)}>
      {bubble && <IconButton icon="down" label={t("closeChat")} onClick={() => bubble.open = false} />}
      {session ? <SessionContext.Provider key={chat} value={session}>
        <PartsContext.Provider value={parts}>{content ? content() : <Shell />}</PartsContext.Provider>
      </SessionContext.Provider>
        : content && !failure ? null : surface.welcome?.() ?? <div class="placeholder" role="status">
          {hasEnded ? <Failure reason="loggedOut" text={t("error_logged_out")} />
            : failure ? <Failure reason="login" text={t("notConnected")} retry={retry}>
              <small lang="en" dir="ltr">{failure}</small>
            </Failure> : <Empty reason="connecting" text={t("connecting")} />}
        </div>}
    </div>
  );
  return (
    <SurfaceContext.Provider value={surface}>
      {session && secret && <SessionContext.Provider key={chat} value={session}>
        <AppSecret secret={secret} failed={report} />
      </SessionContext.Provider>}
      {bubble ? <Launcher bubble={bubble} session={session}>{inside}</Launcher> : inside}
    </SurfaceContext.Provider>
  );
}
