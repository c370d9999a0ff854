import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Shown } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { useSession, type Task } from "../state/session.js";
import { t } from "../texts/index.js";
import { preview } from "../texts/summary.js";
import { Icon, IconButton } from "../ui/icon.js";

export interface Tasks {
  task: Task | undefined;
  setTask: (task: Task | undefined) => void;
  editLast: () => void;
}

/** A reply or an edit stays when the user opens another chat. `hasEnd`: the messages include the last one. */
export function useTasks(key: string, messages: readonly Shown[], hasEnd: boolean): Tasks {
  const { chat, state } = useSession();
  const draft = state.draft(key);
  const { task, setTask } = draft;
  const [, show] = useState(task);
  useLayoutEffect(() => draft.subscribe(() => show(draft.task)), []);
  useLayoutEffect(() => draft.renewFrom(messages), [messages]);
  const editLast = () => {
    const message = messages.filter(item => item.type === "message")
      .filter(({ sender, text, seq, poll }) => sender === chat.user && text && !poll && seq > 0).at(-1);
    if (message && hasEnd)
      setTask({ kind: "edit", message });
  };
  return { task, setTask, editLast };
}

export function TaskLine({ task: { kind, message }, cancel }: { task: Task; cancel: () => void }) {
  const { people: { nameOf } } = useSession();
  const [shown] = useUnexpired([message]);
  return (
    <div class="task">
      <Icon name={kind} />
      <div class="lines" role="status">
        <strong>{kind === "edit" ? t("editing") : t("replyingTo", nameOf(message.sender))}</strong>
        <small dir="auto">{shown ? preview(shown, nameOf, 160) : t("earlierMessage")}</small>
      </div>
      <IconButton icon="close" label={t("cancel")} onClick={cancel} />
    </div>
  );
}
