import { h } from "preact";

import { ThreadRow } from "../conversation/threads.js";
import { useLoadTitles } from "../list/titles.js";
import { useSession } from "../state/session.js";
import { Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { t } from "./texts.js";

export function UnreadThreads() {
  const session = useSession();
  const { chat, online } = session;
  const { value, error } = useLoad(() => chat.unreadThreads(), [online]);
  useLoadTitles(value);
  return (
    <Dialog title={t("unreadThreads")}>
      <ErrorLine error={error} />
      {value?.length === 0 && <Empty text={t("noUnreadThreads")} />}
      <LongList items={value ?? []} row={thread => {
        const conversation = chat.conversation(thread.conversation);
        return <ThreadRow key={`${conversation.id} ${thread.root}`} conversation={conversation} thread={thread}
          title={session.titleOf(conversation)} />;
      }} />
    </Dialog>
  );
}
