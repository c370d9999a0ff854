// The threads of a conversation that the user follows.

import { h } from "preact";

import { followedThreads, type Conversation, type Thread } from "../client.js";
import { useChanges } from "../message/changes.js";
import { useUnexpired } from "../message/expiry.js";
import { useObserved } from "../state/observed.js";
import { openThread } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { closeOverlays } from "../ui/overlays.js";
import { SidePanel } from "../ui/side_panel.js";
import { MessageHit } from "./hit.js";

export function ThreadsPanel({ conversation, close }: { conversation: Conversation; close: () => void }) {
  const { chat } = useSession();
  const { value: threads, error } = useObserved(() => followedThreads(chat, conversation));
  return (
    <SidePanel kind="threads" title={t("threads")} close={close}>
      <div class="scroller">
        <ErrorLine error={error} />
        <LongList items={threads ?? []}
          row={thread => <ThreadRow key={thread.root} conversation={conversation} thread={thread} />} />
        {threads?.length === 0 && <Empty text={t("noThreads")} />}
      </div>
    </SidePanel>
  );
}

export function ThreadRow({ conversation, thread: { root, replies, unread }, title }:
  { conversation: Conversation; thread: Thread; title?: string }) {
  const { value, reload } = useLoad(() => conversation.load(root), [replies]);
  useChanges(conversation, seq => seq === root && reload(), reload);
  const [message] = useUnexpired(value && [value]);
  return message ? (
    <MessageHit message={message} title={title} open={() => { closeOverlays(); openThread(conversation, root); }}>
      <div>
        <small>{t("replyCount", replies)}</small>
        {unread > 0 && <b class="badge" role="img" aria-label={t("unreadCount", unread)}>{unread}</b>}
      </div>
    </MessageHit>
  ) : null;
}
