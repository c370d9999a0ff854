// One thread beside the timeline: its root, its replies, and a composer of its own.

import { h } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import { draftKey, OpenThread } from "../client.js";
import { Composer } from "../composer/composer.js";
import { useTasks } from "../composer/task.js";
import { Gallery } from "../message/attachment.js";
import { useObserved } from "../state/observed.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { moveFocus } from "../ui/keyboard.js";
import { attempt } from "../ui/overlays.js";
import { SidePanel } from "../ui/side_panel.js";
import { useSurface } from "../ui/surface.js";
import { isForPeople } from "./grouping.js";
import { listClass, useRows } from "./rows.js";
import { ScrollKeeper } from "./scroll_keeper.js";

export function ThreadPanel({ room, root, writable, close }:
  { room: Room; root: number; writable: boolean; close: () => void }) {
  const surface = useSurface();
  const { attended } = surface;
  const { conversation } = room;
  const { chat, online } = useSession();
  const thread = useObserved(() => new OpenThread(chat, conversation, root));
  const replies = thread.replies.filter(isForPeople);
  const first = thread.root ? [thread.root] : [];
  const messages = [...first, ...replies];
  const tasks = useTasks(draftKey(conversation, root), messages, true);
  const rows = useRows({ room, messages, inThread: true, begin: writable ? tasks.setTask : undefined });

  const box = useRef<HTMLDivElement>(null);
  const keeper = useMemo(() => new ScrollKeeper(), []);
  const [atEnd, setAtEnd] = useState(true);
  useLayoutEffect(() => keeper.attach(box.current!, () => undefined), []);
  useLayoutEffect(() => keeper.restore());
  const onScroll = () => {
    keeper.scrolled();
    setAtEnd(keeper.follows);
  };

  const { following, hasOlder, older } = thread;
  useEffect(() => attended && atEnd ? thread.markRead() : undefined, [thread.lastUnread, attended, atEnd, online]);

  const follow = following !== undefined && <button class="link" onClick={() => attempt(thread.follow(!following))}>
    {t(following ? "unfollow" : "follow")}
  </button>;
  return (
    <SidePanel kind="thread" title={t("thread")} actions={follow} close={close}>
      <div class="timeline">
        <div class="scroller" ref={box} onScroll={onScroll}>
          <ol aria-label={t("thread")} class={listClass(surface, conversation)}
            onKeyDown={event => moveFocus(event, "[data-seq]")}>
            <Gallery.Provider value={thread.view}>
              {rows.slice(0, first.length)}
              <li class="day">
                {hasOlder ? <button class="link" onClick={() => attempt(older())}>{t("earlierReplies")}</button>
                  : <small>{t("replyCount", replies.filter(item => item.type === "message").length)}</small>}
              </li>
              {rows.slice(first.length)}
            </Gallery.Provider>
          </ol>
        </div>
      </div>
      {writable && <Composer room={room} thread={root} {...tasks} sent={() => keeper.show()} />}
    </SidePanel>
  );
}
