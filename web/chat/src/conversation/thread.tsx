// One thread beside the timeline: its root, its replies, and a composer of its own.

import { h } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";

import { Composer, draftKey } from "../composer/composer.js";
import { useTasks } from "../composer/task.js";
import { Gallery } from "../message/attachment.js";
import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { t } from "../texts/index.js";
import { useStore } from "../ui/hooks.js";
import { moveFocus } from "../ui/keyboard.js";
import { attempt } from "../ui/overlays.js";
import { SidePanel } from "../ui/side_panel.js";
import { useSurface } from "../ui/surface.js";
import { isForPeople, useRows } from "./rows.js";
import { ScrollKeeper } from "./scroll_keeper.js";
import { useFollowedThreads } from "./threads.js";

export function ThreadPanel({ room, root, writable, close }:
  { room: Room; root: number; writable: boolean; close: () => void }) {
  const { attended } = useSurface();
  const { conversation } = room;
  const view = useMemo(() => conversation.view({ thread: root, with: ["people"] }), []);
  const replies = useStore(view).filter(isForPeople);
  // A view of the root alone keeps its edits and reactions current.
  const rootView = useMemo(() => conversation.view({ last: 1 }), []);
  useEffect(() => void rootView.jump(root).then(() => rootView.narrow(root, root), () => undefined), []);
  useEffect(() => () => [view, rootView].forEach(each => conversation.leave(each)), []);
  const first = useStore(rootView).filter(item => item.seq === root);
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

  const followed = useFollowedThreads(conversation);
  const state = followed.value?.find(thread => thread.root === root);
  const change = (what: { following: boolean } | { read: number }) =>
    conversation.changeThread(root, what).then(followed.reload);
  const last = Math.max(0, ...replies.map(item => item.seq));
  useEffect(() => {
    if (state && last > state.read && attended && atEnd)
      inBackground(change({ read: last }));
  }, [state?.read, last, attended, atEnd]);

  const follow = followed.value && <button class="link" onClick={() => attempt(change({ following: !state }))}>
    {t(state ? "unfollow" : "follow")}
  </button>;
  const hasEarlier = (view.range?.[0] ?? 0) > 1;
  return (
    <SidePanel kind="thread" title={t("thread")} actions={follow} close={close}>
      <div class="timeline">
        <div class="scroller" ref={box} onScroll={onScroll}>
          <ol aria-label={t("thread")} class={conversation.peer ? "" : "with-authors"}
            onKeyDown={event => moveFocus(event, "[data-seq]")}>
            <Gallery.Provider value={view}>
              {rows.slice(0, first.length)}
              <li class="day">
                {hasEarlier ? <button class="link" onClick={() => attempt(view.older())}>{t("earlierReplies")}</button>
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
