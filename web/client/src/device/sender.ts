// Sends the outbox until each entry is stored or refused for good. Any tab adds entries to the store; only the
// leader gives them counters and removes them.

import { keptResults, longestWait, maxInFlight, maxUploads } from "../limits.js";
import { readOutbox, tableOf, type Entry, type Store } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { getOrAdd, steadyTime } from "../util/basics.js";
import {
  fileProblem, interrupted, ParleyError, rethrowRetryable, toError, toProblem, type Problem,
} from "../wire/errors.js";
import { userId } from "../wire/ids.js";
import type { Answers } from "../wire/json.js";
import { filesOf, lastingOf, pick, referencesOf, storedOf, tallyEvent } from "../wire/messages.js";
import { forNode } from "../wire/older_nodes.js";
import { notEncrypted, plainField } from "../wire/protection.js";
import type { ConversationInfo, HistoryPage, Message } from "../wire/types.js";
import type { Emit, Options, Phase, Upload } from "./contract.js";
import { findSent } from "./find_sent.js";
import { inSendingOrder, Outgoing } from "./outgoing.js";
import type { SealedConversations } from "./sealed_conversations.js";
import type { Session } from "./session.js";

export type Author = Pick<Message, "sender" | "sender_id">;

type OnStored = (message: Message, entry: Entry) => void;

/** The message that an entry of `send` becomes. Only the node has its ordinal. */
export const messageOf = ({ fields, conversation, time }: Entry, author: Author): Message =>
  ({ ...fields, ...author, type: "message", conversation, time, seq: 0, ordinal: 0 });

/** The row of a direct chat until the node has stated it. */
export const emptyChat = (conversation: string, title: string): ConversationInfo => ({
  conversation, kind: "direct", title, head: 0, read: 0, unread: 0, first_seq: 1, last_seq: 0, mentions: 0, active: 0,
  pinned: false, muted_until: 0, hidden: false,
});

/** Whether the entry refers to a message. After a restore, another message may have that seq. */
const namesSeq = ({ fields }: Entry) => fields.target || fields.reply_to || fields.thread;

export const hasContent = ({ member, fields }: Pick<Entry, "member" | "fields">): boolean =>
  member === "send" || fields.change === "edit";

/** The fields that the node gets. It needs the references of a sealed message for threads, mentions and push. */
const outerFields = ({ fields, sealed, named }: Entry): Entry["fields"] => !sealed ? fields : {
  ...pick({ ...fields, ...referencesOf(fields) }, ["target", "change", "reply_to", "mentions", "forwarded"]),
  ...lastingOf(fields), ...named && { mentions: named }, ...{ sealed },
};

export class Sender {
  #session: Session;
  #store: Store;
  #writer: Writer;
  #sealed: SealedConversations;
  #seals: boolean;
  #author: Author;
  #emit: Emit;
  #onStored: OnStored;
  #queues = new Map<string, Outgoing>();
  /** Keys of the entries that were taken from the store, until their outcome is saved. */
  #taken = new Set<string>();
  #inFlight = new Set<Entry>();
  #loads = 0;
  #upload: Upload;
  #uploading = new Map<Entry, AbortController>();
  #uploadedAgain = new WeakSet<Entry>();
  /** An attempt may still be running for an entry that was cancelled. */
  #finished = new WeakSet<Entry>();
  #closed = false;

  constructor(session: Session, store: Store, writer: Writer, sealed: SealedConversations, options: Options, emit: Emit,
    upload: Upload, onStored: OnStored) {
    this.#upload = upload;
    this.#session = session;
    this.#store = store;
    this.#writer = writer;
    this.#sealed = sealed;
    this.#seals = !!options.sealing;
    this.#author = { sender: options.user, sender_id: userId(options.user) };
    this.#emit = emit;
    this.#onStored = onStored;
  }

  /**
   * Takes new entries from the store, or just the one that this tab has `saved`. Calls during a read cause one more
   * read.
   */
  async load(saved?: Entry): Promise<void> {
    if (saved && !this.#loads) {
      this.#add(saved);
      return this.pump();
    }
    if (this.#loads++)
      return;
    do {
      this.#loads = 1;
      await this.#take();
      this.pump();
    } while (--this.#loads);
  }

  /** Ends an entry whose request has not left. With `refused` it stays for its author. */
  async cancel({ key, refused }: { key?: string; refused?: Problem }): Promise<boolean> {
    if (!this.#taken.has(key!))
      await this.#take();
    const entry = [...this.#queues.values()].flatMap(x => [...x.entries]).find(x =>
      x.key === key && !x.device && !(x.fields.options && this.#inFlight.has(x)));
    if (entry) {
      this.#uploading.get(entry)?.abort();
      this.#uploading.delete(entry);
      this.#finish(Object.assign(entry, { refused }));
    }
    this.pump();
    return !!entry && this.#writer.write();
  }

  close(): void {
    this.#closed = true;
    this.#uploading.forEach(x => x.abort());
  }

  pump(): void {
    for (const [id, queue] of this.#queues) {
      if (!queue.entries.size)
        this.#queues.delete(id);
      while (this.#session.online && this.#inFlight.size < maxInFlight) {
        const next = queue.next(this.#inFlight, this.#session.identity.devices[0]!, steadyTime(),
          !this.#sealed.isPlain(id));
        if (!next || (next[0].files === "waiting" && this.#uploading.size >= maxUploads))
          break;
        void this.#attempt(queue, ...next);
      }
    }
  }

  /**
   * A reader that got a sealed body before a restore would take it for a replay under its new seq. The conversations of
   * a new account may have other members, so nothing is sent to them.
   */
  restored(isNewAccount?: boolean): void {
    const refused: Problem = { code: "restored", text: "the node was restored" };
    for (const { entries } of this.#queues.values())
      for (const entry of entries)
        if (isNewAccount || namesSeq(entry))
          this.#finish(Object.assign(entry, { refused }));
        else
          this.#save(Object.assign(entry, { sealed: undefined, unseenFrom: 1 }));
    void readOutbox(this.#store, this.#seals) // A retry must not send these either.
      .then(all => all.forEach(x => x.refused && namesSeq(x) && this.#save({ ...x, refused })));
  }

  async #take(): Promise<void> {
    const taken = new Set(this.#taken);
    inSendingOrder(await readOutbox(this.#store, this.#seals)).forEach(x => taken.has(x.key) || this.#add(x));
  }

  #add(entry: Entry): void {
    if (entry.refused || this.#taken.has(entry.key))
      return;
    this.#taken.add(entry.key);
    getOrAdd(this.#queues, entry.conversation, () => new Outgoing()).entries.add({ ...entry });
    this.#emit("entry", entry);
  }

  async #attempt(queue: Outgoing, entry: Entry, previous: number): Promise<void> {
    this.#inFlight.add(entry);
    try {
      await (entry.files === "waiting" ? this.#uploadFiles(entry)
        : entry.fields.options ? this.#vote(entry) : this.#deliver(entry, previous));
    } catch (error) {
      if (!this.#closed && !this.#finished.has(entry))
        this.#fail(queue, entry, error as ParleyError);
    }
    this.#uploading.delete(entry);
    this.#inFlight.delete(entry);
    this.pump();
  }

  async #uploadFiles(entry: Entry): Promise<void> {
    const { key, conversation, fields } = entry;
    const controller = new AbortController();
    const report = (phase: Phase) => (fraction: number) => this.#emit("progress", [key, phase, fraction]);
    this.#uploading.set(entry, controller);
    const files = await this.#upload(key, await this.#sealed.check(conversation) ? undefined : conversation,
      { signal: controller.signal, onPrepare: report("preparing"), onProgress: report("uploading") })
      .catch((thrown: unknown) => Promise.reject(toError({
        ...fileProblem(thrown), ...(thrown as Problem)?.code === "retry" && { retryable: true, retry_after_ms: 1000 },
      })));
    this.#move(entry,
      { files: "uploaded", fields: { ...fields, ...fields.file ? { file: files[0] } : { attachments: files } } });
  }

  /** A vote needs no counter, because it replaces the user's earlier one. Its event comes as a push. */
  async #vote(entry: Entry): Promise<void> {
    const { conversation, fields: { target, options } } = entry;
    if (await this.#sealed.check(conversation))
      throw notEncrypted("vote");
    const tally = await this.#session.request("vote", { conversation, seq: target!, options: options! });
    this.#finish(entry, tallyEvent(conversation, this.#author.sender, target!, tally));
  }

  async #deliver(entry: Entry, previous: number): Promise<void> {
    const mayBeSealed = hasContent(entry) && !this.#sealed.isPlain(entry.conversation);
    // An attempt from before the sealing can be repeated only sealed. The node may have stored it.
    const canSeal = this.#seals && !plainField(entry.fields);
    const orphaned = entry.device && (entry.device !== this.#session.identity.devices[0]
      || (mayBeSealed && !canSeal && await this.#sealed.check(entry.conversation)));
    if (!orphaned && (mayBeSealed || filesOf(entry.fields).some(x => x.key)))
      await this.#seal(entry);
    if (this.#finished.has(entry))
      return;
    // Later messages can push an entry that waits for its stored form out of the node's window of client ids.
    const findIfTooOld = async (error: ParleyError) =>
      (error.code === "client_id_too_old" && await findSent(this.#session, entry)) || Promise.reject(error);
    const message = await (orphaned ? findSent(this.#session, entry) : this.#send(entry, previous).catch(findIfTooOld));
    if (message)
      this.#finish(entry, entry.sealed ? await this.#sealed.open(message) : message);
    else
      entry.device = entry.counter = undefined;
  }

  #fail(queue: Outgoing, entry: Entry, error: ParleyError): void {
    const { code, retryable, retryAfterMs } = error;
    if (code === "stale_keys") // It is sealed anew, under the same counter.
      entry.sealed = undefined;
    if (code === "sealed_only")
      this.#sealed.add(entry.conversation);
    if (retryable && !(code === "too_fast" && retryAfterMs > longestWait)) {
      entry.delayed = code;
      this.#save(entry);
      queue.notBefore = Math.max(queue.notBefore, steadyTime() + retryAfterMs);
      if (retryAfterMs < 1000) // The device's tick ends longer pauses.
        setTimeout(() => this.pump(), retryAfterMs + 5);
    } else if (entry.files && !this.#uploadedAgain.has(entry)
      && (code === "unknown_file" || (code === "sealed_only" && this.#seals))) {
      // The node has deleted the unused files or was restored, or the conversation was sealed meanwhile.
      this.#uploadedAgain.add(entry);
      if (code === "unknown_file") // The node would repeat its refusal for this counter.
        entry.device = entry.counter = undefined;
      this.#move(entry, { files: "waiting", sealed: undefined });
    } else {
      entry.refused = toProblem(error);
      this.#finish(entry);
    }
  }

  /** Seals an entry if its conversation is sealed. It keeps those bytes until the node has answered them. */
  async #seal(entry: Entry): Promise<void> {
    const { online, features } = this.#session;
    const sealed = await this.#sealed.check(entry.conversation);
    forNode(features, entry.member, entry.fields); // The node does not see what a sealed body has.
    const plain = sealed && plainField(entry.fields);
    if (plain)
      throw notEncrypted(plain);
    if (!sealed && filesOf(entry.fields).some(x => x.key))
      throw new ParleyError("malformed", "the file is encrypted: send it with sendFile");
    if (sealed && this.#seals && !entry.guarded)
      this.#move(entry, { guarded: true });
    if (sealed && !entry.sealed)
      Object.assign(entry, await this.#sealed.seal(entry));
    if (online !== this.#session.online)
      throw interrupted();
  }

  async #send(entry: Entry, previous: number): Promise<Message> {
    const { online, identity, features } = this.#session;
    const { conversation, member, peer } = entry;
    const fields = outerFields(entry);
    const device = entry.device = identity.devices[0]!;
    entry.tried = this.#session.now();
    if (!entry.counter)
      this.#session.update({ counter: entry.counter = Math.max(identity.counter + 1, entry.tried) });
    const { counter } = entry;
    entry.since ??= counter;
    this.#save(entry);
    if (!await this.#writer.write())
      throw interrupted();
    const address = member === "send" ? { to: peer ? `@${peer}` : conversation } : { conversation };
    const { seq, time, repeated, expires, rewritten } = await online!.request<Answers["send"]>(member,
      forNode(features, member, { ...fields, ...address, counter, previous, unseen_from: entry.unseenFrom }));
    // An attempt from before the sealing may be the stored one, and a repeated answer lacks `expires`.
    const isInDoubt = repeated && (entry.sealed || features.includes("rich"));
    // Only the node has a rewritten text, the link to a file, the count of a reaction, and the message of a recalled
    // reaction.
    const hasFiles = filesOf(entry.fields)[0] || entry.sealed?.files;
    // The answer does not show whether a reply, or the edit of one, is apart.
    const mayBeApart = !peer && (fields.target || fields.thread) && features.includes("additions");
    const page = seq
      && (rewritten || hasFiles || fields.reaction || fields.change === "recall" || isInDoubt || mayBeApart)
      ? await online!.request<HistoryPage>("history", { conversation, from: seq, to: seq }).catch(rethrowRetryable)
      : undefined;
    return page?.messages[0] ?? {
      ...messageOf({ ...entry, fields }, this.#author), type: member === "send" ? "message" : "revision",
      seq, time, client_id: { device, counter: `${counter}` }, ...expires && { expires },
      ...page && page.first! > seq && { aside: 1 }, // It was deleted since the first answer, so nothing may show it.
    } as Message;
  }

  #save({ ...entry }: Entry): void {
    void this.#writer.write([tableOf(entry), entry.key, entry]);
    this.#writer.after(() => this.#emit("entry", entry));
  }

  /** Makes changes that may put the entry into another table. */
  #move(entry: Entry, changes: Partial<Entry>): void {
    if (this.#finished.has(entry))
      return;
    void this.#writer.write([tableOf(entry), entry.key]);
    this.#save(Object.assign(entry, changes));
  }

  /** An entry that is neither stored nor refused was cancelled. */
  #finish(entry: Entry, message?: Message): void {
    const { key } = entry;
    this.#finished.add(entry);
    this.#queues.get(entry.conversation)?.entries.delete(entry);
    if (message) {
      const { slot = 0 } = this.#session.identity;
      this.#session.update({ slot: (slot + 1) % keptResults });
      void this.#writer.write(["results", `${slot}`, [key, storedOf(message)]]);
      this.#onStored(message, entry);
    }
    if (entry.refused) { // It stays for its author.
      this.#save(entry);
    } else {
      void this.#writer.write([tableOf(entry), key]);
      this.#writer.after(() => this.#emit("done", [key, message, !message]));
    }
    this.#writer.after(() => this.#taken.delete(key));
  }
}
