import type { ChatState, Shown } from "../client.js";

const followed = new WeakSet<object>();

/**
 * Ends a reply or an edit whose message has gone without a recall: it has passed its retention, or was deleted with its
 * conversation or its author. Call it when the `messages` of the draft's timeline change.
 */
export function endLostTask(state: ChatState, key: string, messages: readonly Shown[]): void {
  const [draft, conversation] = [state.draft(key), state.chat.conversation(key.split("/")[0]!)];
  const end = () => {
    draft.edits.clear();
    draft.setTask(undefined);
  };
  if (!followed.has(draft)) {
    followed.add(draft);
    state.chat.on("removed", removed => removed === conversation && end());
  }
  const seq = draft.task?.message.seq;
  const now = seq ? messages.find(each => each.seq === seq) : undefined;
  if (now)
    draft.renew(now);
  else if (seq && seq < (conversation.info?.kept_from ?? 0))
    end();
}
