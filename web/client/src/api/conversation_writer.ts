// What a user writes in a conversation. It goes through the outbox, and so needs no connection.

import { hasContent } from "../device/sender.js";
import type { NamedBlob } from "../files/source.js";
import type { Attachment, UploadOptions } from "../files/upload.js";
import { describe } from "../store/copies.js";
import type { Entry } from "../store/store.js";
import { throwIfAborted } from "../util/abort.js";
import { ignore } from "../util/basics.js";
import { noModule, toProblem } from "../wire/errors.js";
import { normalize } from "../wire/ids.js";
import { asStored, bodyOf, lastingOf, referencesOf } from "../wire/messages.js";
import { notEncrypted, plainField } from "../wire/protection.js";
import type { Content, Said, Stored, Tally } from "../wire/types.js";
import { takeOver } from "./attachments.js";
import { ConversationState } from "./conversation_state.js";
import type { FileHandling } from "./outbox.js";

/** The options of a message with files. */
export type FilesOptions = FileHandling & Omit<Content, "file" | "attachments" | "location" | "kind" | "body">;

export const toContent = (what: string | Content): Content => typeof what === "string" ? { text: what } : what;

export class ConversationWriter<Self> extends ConversationState<Self> {
  /** The message is in the views at once, and is sent until it is stored. Rejects if it is refused for good. */
  send(what: string | Content): Promise<Stored> {
    return this.#enqueue("send", asStored(toContent(what)));
  }

  sendFile(file: NamedBlob, options: UploadOptions & FilesOptions = {}): Promise<Stored> {
    return this.sendFiles([{ ...options, file }], options);
  }

  /** Sends up to 10 files as one message, which may have a `text`. Like `send`, it takes its place at once. */
  async sendFiles(files: (NamedBlob | Attachment)[], options: FilesOptions = {}): Promise<Stored> {
    throwIfAborted(options.signal);
    const all = files.map(file => "file" in file ? file : { file });
    if (!all.every(({ file }) => Number.isSafeInteger(file?.size) && "slice" in file))
      throw new TypeError("a file must be a Blob; in React Native, make it with fileFrom");
    const { text, poll } = options;
    const content = { ...referencesOf(options), ...lastingOf(options), text, poll, attachments: all.map(describe) };
    return this.#enqueue("send", asStored(content), all, options);
  }

  /** Sends a message to another conversation, without its `data` and `poll`. `forwarded` has this user's name. */
  async forward(message: Said, to: ConversationWriter<Self>): Promise<Stored> {
    const { file, ...body } = bodyOf(message);
    const files = file ? [file] : message.attachments;
    const attachments = files && await takeOver(this.chat, message, files, await to.#idUnlessSealed());
    return to.send({ ...body, attachments, summary: message.summary, forwarded: this.chat.user });
  }

  /**
   * Keeps `mentions` and `data` of a message that is in a view, unless `what` has them or `mention_spans`. Any message
   * keeps its files, its quote, `forwarded`, its thread, `mention_all`, `alert` and annotations, but not its `summary`.
   */
  edit(seq: number, what: string | Content): Promise<Stored> {
    const original = [...this.views().flatMap(view => view.get()), this.last].find(x => x?.seq === seq);
    const content = toContent(what);
    // A node takes an empty text only beside attachments.
    const attachments = content.text === "" ? (original as Said | undefined)?.attachments : undefined;
    const kept = { ...referencesOf(original ?? {}), ...content.mention_spans && { mentions: undefined } };
    return this.#enqueue("revise", {
      target: seq, change: "edit", attachments, ...kept, mention_spans: undefined, summary: undefined, push: undefined,
      ...content,
    });
  }

  /** Deletes a message for everybody, also after leaving or blocking. The `seq` of the result is 0 then. */
  recall(seq: number): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "recall" });
  }

  react(seq: number, reaction: string): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "react", reaction });
  }

  unreact(seq: number, reaction: string): Promise<Stored> {
    return this.#enqueue("revise", { target: seq, change: "unreact", reaction });
  }

  /** Marks everything as read, or everything up to a message. Resolves when the node has that; nobody need wait. */
  read(seq = this.info?.head): Promise<void> {
    const done = this.#read(seq);
    done.catch(ignore);
    return done;
  }

  /** Replaces the user's vote in a poll by these positions of options. An empty list takes it back. */
  async vote(seq: number, options: number[]): Promise<Tally> {
    return (await this.#enqueue("revise", { target: seq, options }) as Said).tally!;
  }

  /** @internal The conversation may have been sealed since the refusal. */
  retry(key: string, member: Entry["member"], fields: Entry["fields"]): void {
    this.chat.outbox.retry(key, this.#draftOf(member, fields));
  }

  /** A mark without a seq is not stored, because it would cover the messages that come until it leaves. */
  async #read(seq: number | undefined): Promise<void> {
    if (!Number.isSafeInteger(seq))
      return void await this.chat.request("read", { conversation: this.id, seq: seq ?? 2 ** 50 });
    if (seq! > (this.row?.read ?? 0) || (seq! >= 0 && this.row?.unread_from))
      await this.chat.outbox.markRead(this.id, seq!);
  }

  #enqueue(member: Entry["member"], fields: Entry["fields"], files?: Attachment[], handling?: FileHandling):
    Promise<Stored> {
    if (normalize(fields.forwarded ?? "") !== this.chat.user) // The node drops it, so the views must not show it.
      fields = { ...fields, forwarded: undefined };
    if (member === "send")
      this.views().forEach(view => view.stay());
    return this.chat.outbox.add(this.#draftOf(member, fields), files, handling);
  }

  #draftOf(member: Entry["member"], fields: Entry["fields"]): Omit<Entry, "key" | "time"> {
    const { sealing } = this.chat;
    const plain = this.sealed && plainField(fields); // A leading tab of an earlier release would drop the field.
    return {
      conversation: this.id, peer: this.peer, member, fields, unseenFrom: (this.row?.head ?? 0) + 1,
      ...this.isOnlyWatched && { asWatcher: true },
      ...sealing && (this.sealed || !this.row) && { guarded: true },
      ...!sealing && this.sealed && hasContent({ member, fields }) && { refused: noModule },
      ...plain && { refused: toProblem(notEncrypted(plain)) },
    };
  }

  /** Without the module, the upload asks the node. It waits for a connection as long as that takes. */
  async #idUnlessSealed(): Promise<string | undefined> {
    return this.sealed || (this.chat.sealing && await this.chat.isSealed(this.id)) ? undefined : this.id;
  }
}
