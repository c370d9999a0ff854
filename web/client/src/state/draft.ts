import type { Chat, Conversation, Message, Said, Shown } from "../index.js";
import { inBackground } from "./background.js";
import { onChange, onOnline } from "./changes.js";
import type { Chosen } from "./mentions.js";
import { Observable } from "./observable.js";

/** The message that the user is answering or editing. */
export interface Task {
  kind: "reply" | "edit";
  message: Shown & Said;
}

export const draftKey = ({ id }: Conversation, thread?: number): string => thread ? `${id}/${thread}` : id;

/** The unfinished work in a conversation or a thread, beside its stored text. It outlasts its composers. */
export class Draft extends Observable {
  task: Task | undefined;
  /** Rises with `setTask`, and not when the message of the task changes. */
  tasksSet = 0;
  /** The members whom the user has picked for the text. */
  chosen: Chosen = { text: "", mentions: [] };
  /** The edits that are neither saved nor cancelled, by the key of their message. */
  readonly edits = new Map<string | number, Chosen>();
  /** The place at which the last change ended. */
  caret = 0;
  /** Photos keep their metadata. */
  original = false;
  alsoInRoom = false;

  constructor(chat: Chat, key: string) {
    super();
    const conversation = chat.conversation(key.split("/")[0]!);
    onChange(chat, conversation,
      ({ seq, apply }) => this.task?.message.seq === seq && this.renew(apply(this.task.message)));
    onOnline(chat, () => this.task?.message.seq
      && inBackground(conversation.load(this.task.message.seq).then(now => now && this.renew(now))));
    chat.on("removed", removed => removed === conversation && this.endTasks());
    conversation.on("change", ({ info }) => {
      const seq = this.task?.message.seq;
      if (seq && seq < (info?.kept_from ?? 0)) // The message has passed its retention.
        this.endTasks();
    });
  }

  readonly set = (changes: Partial<Pick<Draft, "task" | "caret" | "original" | "alsoInRoom">>): void => {
    Object.assign(this, changes).changed();
  };

  readonly setTask = (task: Task | undefined): void => {
    ++this.tasksSet;
    this.set({ task, caret: 0 });
  };

  /** Ends the reply or the edit, and drops the edits that were put aside. */
  endTasks(): void {
    this.edits.clear();
    this.setTask(undefined);
  }

  /** Takes the messages of a view. Only a view shows that a message was deleted with its author. */
  renewFrom(messages: readonly Message[]): void {
    const now = this.task && messages.find(({ seq }) => seq === this.task!.message.seq);
    if (now)
      this.renew(now);
  }

  /** Takes a later form of the task's message. If that is gone the task ends, but an edit keeps the user's changes. */
  renew(now: Message): void {
    if (!now.seq || now.seq !== this.task?.message.seq)
      return;
    const { kind, message } = this.task;
    if (now.type === "message") {
      if ((now.edited ?? 0) > (message.edited ?? 0))
        this.set({ task: { kind, message: { ...now, key: message.key } } });
    } else if (kind === "reply" || !this.edits.has(now.seq)) {
      this.setTask(undefined);
    } else if (message.text) {
      this.set({ task: { kind, message: { ...message, text: "", mention_spans: [], summary: undefined } } });
    }
  }
}
