// Writing without a screen: the text with its mentions and files, replies and edits, and sending.

import type { Attachment, Content, Said, Shown } from "../index.js";
import { asStored, tombstone } from "../wire/messages.js";
import { inBackground } from "./background.js";
import type { ChatState } from "./chat_state.js";
import { draftKey, type Draft } from "./draft.js";
import { fromTime, nextExpiry } from "./expiry.js";
import {
  afterChange, chosenIn, mentionsIn, suggestMentions, withMention, type Chosen, type MentionRules, type Suggestion,
} from "./mentions.js";
import { Observable, type Stop } from "./observable.js";
import type { Room } from "./room.js";
import type { PrepareFile, Staged, Upload } from "./uploads.js";

export interface ComposerOptions extends MentionRules {
  /** The root, if the messages are replies in a thread. */
  thread?: number;
  prepareFile: PrepareFile;
  /** Turns the text of the box into that of the message. */
  expand?: (text: string) => string;
}

const typingEveryMs = 3000;

/** The first of several lines keeps its indentation. */
const trimmed = (text: string) => text.trim().includes("\n") ? text.replace(/^\s*\n/, "").trimEnd() : text.trim();

const editKey = ({ waiting, seq }: Shown) => waiting?.key ?? seq;

/** All composers of one conversation or thread work on the same draft. */
export class Composer extends Observable {
  readonly key: string;
  readonly draft: Draft;
  #typedAt = 0;
  #stopExpiry: Stop | undefined;

  constructor(private readonly state: ChatState, readonly room: Room, private readonly options: ComposerOptions) {
    super();
    this.key = draftKey(room.conversation, options.thread);
    this.draft = state.draft(this.key);
  }

  get editing(): (Shown & Said) | undefined {
    const { task } = this.draft;
    return task?.kind === "edit" ? task.message : undefined;
  }

  get text(): string {
    return this.editing ? this.#chosen.text : this.state.drafts.get(this.key);
  }

  /** The text as it would be sent. */
  get message(): string {
    return trimmed(this.options.expand?.(this.text) ?? this.text);
  }

  get files(): Staged[] {
    return this.editing ? [] : this.state.uploads.staged(this.key);
  }

  get uploads(): Upload[] {
    return this.state.uploads.of(this.room.conversation, this.options.thread);
  }

  get bytesLeft(): number {
    return this.state.limits.max_text_bytes - new TextEncoder().encode(this.message).length;
  }

  get hasContent(): boolean {
    return this.message !== "" || this.files.length > 0 || !!this.editing?.attachments;
  }

  get mayWrite(): boolean {
    return this.room.may(this.options.thread ? "reply" : "write");
  }

  get mayAttach(): boolean {
    return this.mayWrite && this.room.may("attach") && this.room.conversation.info?.kind !== "live";
  }

  get mayAlsoInRoom(): boolean {
    return !!this.options.thread && this.room.threadsApart && !this.editing && this.room.may("write");
  }

  get canSend(): boolean {
    return this.hasContent && this.bytesLeft >= 0 && this.files.every(item => this.mayAttach && !item.maxBytes)
      && (this.editing && !this.editing.waiting ? this.room.may("edit") : this.mayWrite);
  }

  /** The @ and the letters before the caret, if the user is writing a mention. */
  get mentionWord(): string {
    return /(?<![\w/:])@[\p{L}\w.-]*$/u.exec(this.text.slice(0, this.draft.caret).slice(-80))?.[0] ?? "";
  }

  get suggestions(): Suggestion[] {
    const word = this.mentionWord;
    const all = word ? suggestMentions(word.slice(1).toLowerCase(), this.room, this.state.people) : [];
    return all.filter(({ user }) => user ?? (!this.editing || this.editing.waiting)); // An edit keeps `mention_all`.
  }

  /** `caret` is the place at which the change ends. */
  readonly setText = (text: string, caret?: number | null): void => {
    if (typeof text !== "string")
      throw new TypeError(`setText takes a string, not ${typeof text}`);
    const { room } = this;
    if (text && !this.editing && room.chat.state.name === "online" && Date.now() - this.#typedAt > typingEveryMs) {
      this.#typedAt = Date.now();
      void room.conversation.typing();
      if (!this.text)
        inBackground(room.checkMute());
    }
    this.#write(afterChange(this.#chosen, text, caret ?? 0), caret ?? text.length);
    if (this.mentionWord)
      inBackground(room.searchMembers(this.mentionWord.slice(1)));
  };

  /** Puts a suggestion in the place of the word before the caret. Returns the new place of the caret. */
  readonly complete = (suggestion: Suggestion): number => {
    const { text, draft: { caret } } = this;
    const start = `${text.slice(0, caret - this.mentionWord.length)}${suggestion.text} `;
    this.setText(start + text.slice(caret), start.length);
    this.noteCompleted(suggestion);
    return start.length;
  };

  /** For a box that has inserted the suggestion and a space itself. */
  noteCompleted(suggestion: Suggestion): void {
    const { caret } = this.draft;
    if (suggestion.user)
      this.#write(withMention(this.#chosen, suggestion, caret - suggestion.text.length - 1), caret);
  }

  /** An edit takes no files, so it is put aside. */
  attach(files: Attachment[]): void {
    if (this.editing)
      this.draft.setTask(undefined);
    this.state.uploads.stage(this.key, files);
  }

  /** The caption returns to an empty box. */
  cancelUpload(upload: Upload): void {
    inBackground(this.room.chat.cancel(upload.key).then(cancelled =>
      cancelled && !this.text && this.#write(chosenIn(upload.content, this.state.people))));
  }

  /** Ends the reply, or drops the edit. */
  readonly cancel = (): void => {
    if (this.editing)
      this.draft.edits.delete(editKey(this.editing));
    this.draft.setTask(undefined);
  };

  readonly clear = (): void => {
    this.#write({ text: "", mentions: [] });
    this.#typedAt = 0;
    this.draft.alsoInRoom = false;
    this.cancel();
  };

  /** Adds the mentions, the quote and the thread to a text. */
  readonly contentOf = (text = this.message): Content =>
    ({ text, ...mentionsIn(text, this.#chosen.mentions, this.room, this.state.people, this.options), ...this.#place });

  /** Sends files at once, such as a voice note. The text stays in the box. */
  sendFiles(files: Attachment[], content = this.#place): void {
    const { room: { conversation }, draft: { original, setTask }, options: { prepareFile } } = this;
    this.state.uploads.send(conversation, files, content, item => prepareFile(item, { original }));
    setTask(undefined);
  }

  /** Rejects only for a refused edit. A refused message stays in its views, and a failed upload in `uploads`. */
  async send(): Promise<void> {
    if (!this.canSend)
      return;
    const { editing, files, room: { chat, conversation } } = this;
    const content = { ...this.contentOf(), forwarded: editing?.forwarded, data: editing?.data };
    if (editing && !editing.waiting)
      return this.#save(editing, content);
    if (editing?.waiting?.progress !== undefined) { // Only its entry has the files.
      conversation.retry(editing.key, "send",
        asStored({ ...content, attachments: editing.attachments ?? [editing.file!] }));
      return this.clear();
    }
    if (editing?.waiting) // It was refused, and goes out as a new message.
      chat.drop(editing.waiting.key);
    if (files.length > 0) {
      this.sendFiles(files, content);
      this.state.uploads.unstage(this.key);
      this.draft.original = false;
    } else {
      inBackground(conversation.send({ ...content, attachments: editing?.attachments, poll: editing?.poll }));
    }
    this.clear();
  }

  protected override start(): Stop[] {
    const { drafts, uploads, limits, people } = this.state;
    const update = () => {
      this.#watchExpiry();
      this.changed();
    };
    void drafts.load();
    this.#watchExpiry();
    return [
      ...[this.draft, this.room, drafts, uploads, limits, people].map(each => each.subscribe(update)),
      () => this.#stopExpiry?.(),
      () => this.draft.caret = 0,
    ];
  }

  get #chosen(): Chosen {
    const { editing, draft } = this;
    return editing ? draft.edits.get(editKey(editing)) ?? chosenIn(editing, this.state.people) : draft.chosen;
  }

  get #place(): Content {
    const { task, alsoInRoom } = this.draft;
    const { reply_to, thread, also_in_room } = this.editing
      ?? { reply_to: task?.message.seq, thread: this.options.thread, also_in_room: alsoInRoom && this.mayAlsoInRoom };
    return { ...reply_to && { reply_to }, thread, ...also_in_room && { also_in_room } };
  }

  #write(chosen: Chosen, caret = 0): void {
    const { editing, draft } = this;
    if (!editing)
      this.state.drafts.set(this.key, (draft.chosen = chosen).text);
    else if (chosen.text === chosenIn(editing, this.state.people).text)
      draft.edits.delete(editKey(editing));
    else
      draft.edits.set(editKey(editing), chosen);
    draft.set({ caret });
  }

  /** A refused edit is kept, and opens again if the box is empty. */
  async #save(message: Shown & Said, { text, mentions, mention_spans, reply_to, forwarded, data }: Content) {
    const [{ draft }, chosen] = [this, this.#chosen];
    this.cancel();
    try {
      if (text !== chosenIn(message, this.state.people).text)
        await this.room.conversation.edit(message.seq, { text, mentions, mention_spans, reply_to, forwarded, data });
    } catch (error) {
      if ((error as { code?: string }).code === "restored") // Its seq is void, and the outbox keeps its text.
        return;
      const { chat, conversation } = this.room;
      conversation.refused.forEach(x => x.fields.target === message.seq && x.fields.text === text && chat.drop(x.key));
      draft.edits.set(editKey(message), chosen);
      if (!this.hasContent && !draft.task)
        draft.setTask({ kind: "edit", message });
      throw error;
    }
  }

  #watchExpiry(): void {
    const { draft, draft: { task }, room: { chat } } = this;
    this.#stopExpiry?.();
    this.#stopExpiry = task
      && fromTime(chat, nextExpiry([task.message]), () => draft.renew(tombstone(task.message, "recalled")));
  }
}
