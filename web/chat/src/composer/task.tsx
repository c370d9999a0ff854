import { h } from "preact";
import { useCallback, useLayoutEffect, useState } from "preact/hooks";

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
export function useTasks(draft: string, messages: readonly Shown[], hasEnd: boolean): Tasks {
  const { chat, tasks } = useSession();
  const [task, setState] = useState(tasks.get(draft));
  const setTask = useCallback((next: Task | undefined) => {
    if (next)
      tasks.set(draft, next);
    else
      tasks.delete(draft);
    setState(next);
  }, []);
  const isGone = messages.some(item => item.type === "tombstone" && item.seq === task?.message.seq);
  useLayoutEffect(() => isGone && task?.kind === "reply" ? setTask(undefined) : undefined, [isGone]);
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
        <small>{shown ? preview(shown, nameOf, 160) : t("earlierMessage")}</small>
      </div>
      <IconButton icon="close" label={t("cancel")} onClick={cancel} />
    </div>
  );
}
