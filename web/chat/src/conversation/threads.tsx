// The threads of a conversation that the user follows.

import { h } from "preact";
import { useEffect } from "preact/hooks";

import type { Conversation, Thread } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { openThread } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad, useSettled } from "../ui/hooks.js";
import { closeOverlays } from "../ui/overlays.js";
import { SidePanel } from "../ui/side_panel.js";
import { MessageHit } from "./hit.js";

/** Loads them again after new messages, and when another device has changed one. */
export function useFollowedThreads(conversation: Conversation) {
  const { chat, online } = useSession();
  const loaded = useLoad(() => conversation.threads(), [online, useSettled(conversation.info?.head)]);
  useEffect(() => chat.on("thread", thread => thread.conversation === conversation.id && loaded.reload()), []);
  return loaded;
}

export function ThreadsPanel({ conversation, close }: { conversation: Conversation; close: () => void }) {
  const { value: threads, error } = useFollowedThreads(conversation);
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
  const { value } = useLoad(() => conversation.load(root), [replies]);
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
