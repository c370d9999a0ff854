import type { Conversation, Said, Shown } from "../index.js";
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
  /** The members whom the user has picked for the text. */
  chosen: Chosen = { text: "", mentions: [] };
  /** The edits that are neither saved nor cancelled, by the key of their message. */
  readonly edits = new Map<string | number, Chosen>();
  /** The place at which the last change ended. */
  caret = 0;
  /** Photos keep their metadata. */
  original = false;
  alsoInRoom = false;

  readonly set = (changes: Partial<Pick<Draft, "task" | "caret" | "original" | "alsoInRoom">>): void => {
    Object.assign(this, changes).changed();
  };

  readonly setTask = (task: Task | undefined): void => this.set({ task, caret: 0 });
}
