// Stands between a device and the node: remembers which conversations are sealed, opens what arrives, and lets no
// plain content leave for them. The module that has the ciphers is loaded when it is first needed.

import type { FallbackStore } from "../store/fallback.js";
import type { Change, Entry } from "../store/store.js";
import type { Writer } from "../store/writer.js";
import { ignore } from "../util/basics.js";
import { interrupted, noModule, ParleyError, rethrowRetryable, toError } from "../wire/errors.js";
import { mentionedIn } from "../wire/mentions.js";
import { isSealed, marked, unreadable } from "../wire/protection.js";
import type { Fields, Happened, Message } from "../wire/types.js";
import type { Address, Port, SealerServices } from "./sealing_contract.js";
import type { Session } from "./session.js";

interface Owner {
  /** The device has learned that a conversation is sealed. */
  sealed(conversation: string): void;
  changed: Port["changed"];
}

export class SealedConversations {
  #session: Session;
  #store: FallbackStore;
  #writer: Writer;
  #owner: Owner;
  #sealed: Set<string>;
  /** The conversations that the node has called not sealed on this connection. */
  #plain = new Set<string>();
  #sealer: Promise<SealerServices> | undefined;

  constructor(session: Session, store: FallbackStore, writer: Writer, owner: Owner) {
    this.#session = session;
    this.#store = store;
    this.#writer = writer;
    this.#owner = owner;
    this.#sealed = new Set(session.identity.sealed);
  }

  has(conversation: string): boolean {
    return this.#sealed.has(conversation);
  }

  /** Nothing takes this back, whatever a node answers later. */
  add(conversation: string): void {
    if (this.has(conversation))
      return;
    this.#session.update({ sealed: [...this.#sealed.add(conversation)] });
    this.#owner.sealed(conversation);
  }

  /**
   * Whether plain content may leave for a conversation without a question to the node. A device without the module
   * asks only a node that lets users seal.
   */
  isPlain(conversation: string): boolean {
    return !this.has(conversation)
      && (!this.#session.features.includes(this.#session.options.sealing ? "sealed" : "sealing")
        || this.#plain.has(conversation));
  }

  /** Whether a conversation is sealed. Its row of the list may be old or missing, so this asks once a connection. */
  async check(conversation: string): Promise<boolean> {
    if (!this.has(conversation) && !this.isPlain(conversation)) {
      // A service may never ask. Other refusals end when the user joins, or the chat begins.
      const log = await this.#session.request("key_log", { conversation, after: 2 ** 53 - 1 })
        .catch((error: ParleyError) => error.code === "forbidden" ? { epoch: 0 } : rethrowRetryable(error));
      if (log?.epoch)
        this.add(conversation);
      else if (log)
        this.#plain.add(conversation);
    }
    return this.has(conversation);
  }

  /** A room that non-members watch is never sealed, and does not show them its key log. */
  markWatched(conversation: string): void {
    this.#plain.add(conversation);
  }

  async seal({ conversation, peer, fields }: Entry): Promise<Pick<Entry, "sealed" | "named">> {
    const sealer = await this.#load();
    const { target = 0 } = fields;
    const content =
      target && this.#session.features.includes("rich") ? await sealer.wholeEdit(conversation, target, fields) : fields;
    return {
      sealed: await sealer.write({ conversation, peer }, content, target),
      named: await sealer.membersAmong({ conversation, peer }, mentionedIn(fields) ?? []),
    };
  }

  /** Marks a record that needs no opening. */
  mark(message: Message, conversation = message.conversation): Message {
    if ((message as Happened).event_kind === "sealed")
      this.add(conversation);
    return marked(message, this.has(conversation));
  }

  /** Rejects only if a later attempt may open the message. */
  async open(message: Message, conversation = message.conversation): Promise<Message> {
    if (!isSealed(message))
      return this.mark(message, conversation);
    this.add(conversation);
    try {
      return await (await this.#load()).read({ ...message, conversation });
    } catch (thrown) {
      const { code, retryable } = thrown as ParleyError;
      if (retryable)
        throw thrown;
      return unreadable(message, code === "store_failed" ? code : code === noModule.code ? "no_module" : "invalid");
    }
  }

  async openAll(messages: Message[], conversation?: string): Promise<Message[]> {
    const opened = [];
    for (const message of messages)
      opened.push(await this.open(message, conversation));
    return opened;
  }

  /** What a report needs beside its own fields. A report without secrets is better than none. */
  async evidence({ conversation, seqs = [] }: { conversation?: string; seqs?: number[] }): Promise<Fields> {
    return conversation && this.has(conversation)
      ? { secrets: await this.#load().then(sealer => sealer.secrets(conversation, seqs)).catch(rethrowRetryable) } : {};
  }

  /** Calls a method of the module for the class `Sealing` of any tab. */
  async call(method: string, values: unknown[]): Promise<unknown> {
    const sealer = await this.#load() as unknown as Record<string, (...values: unknown[]) => Promise<unknown>>;
    if (method !== "seal" && method !== "repair")
      return sealer[method]!(...values);
    const { conversation } = values[0] as Address;
    await sealer[method]!(...values).finally(() => this.#plain.delete(conversation));
    return this.add(conversation);
  }

  /** A logout has deleted the device's key package on the node, so `keys` publishes it again. */
  async connected(): Promise<void> {
    this.#plain.clear();
    if (this.#session.options.sealing && (await this.#store.read("keys", "own"))[0])
      await this.#load().then(sealer => sealer.keys()).catch(ignore);
  }

  upkeep(): void {
    this.#sealer?.then(sealer => sealer.upkeep()).catch(ignore);
  }

  #load(): Promise<SealerServices> {
    return this.#sealer ??= Promise.resolve().then(this.#session.options.sealing).catch(ignore).then(module => {
      if (module)
        return module.openSealer(this.#session.options.user, this.#port());
      this.#sealer = undefined;
      throw toError(noModule);
    });
  }

  #port(): Port {
    const unlessFailed = <T>(result: T): T => {
      if (this.#store.failed) // Keys that are only in memory would be lost with the page.
        throw new ParleyError("store_failed", "the store with the keys has failed");
      return result;
    };
    return {
      request: async (member, fields) => this.#session.request(member, unlessFailed(fields)),
      read: prefix => this.#store.read("keys", prefix).then(unlessFailed),
      save: async rows => {
        if (!unlessFailed(await this.#writer.write(...Object.entries(rows).map((row): Change => ["keys", ...row]))))
          throw interrupted();
      },
      now: () => this.#session.expiryTime() / 1000,
      features: () => this.#session.features,
      changed: this.#owner.changed,
    };
  }
}
