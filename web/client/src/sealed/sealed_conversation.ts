// One sealed conversation on one device: it seals content, and opens records.

import { toBase64 } from "../capnp/base64.js";
import { ParleyError, rethrowRetryable } from "../wire/errors.js";
import { deletedName, filesOf, pick } from "../wire/messages.js";
import { envelopeOf, unreadable, unreadableLines } from "../wire/protection.js";
import type { Content, Revision, Said, SealedBody, Unreadable } from "../wire/types.js";
import { bytesOf, unlessRefused } from "./bad_input.js";
import { fromFrame, toFrame } from "./content.js";
import { GroupKeeper, type Context } from "./group_keeper.js";
import { KeyLog } from "./key_log.js";
import { open, seal, type Opened } from "./mls/body.js";
import { hex, need, refusing, unhex, type Bytes } from "./mls/bytes.js";
import { pause } from "./mls/pace.js";
import { Repeats } from "./repeats.js";
import { Turns } from "./turns.js";

const lines: Record<Unreadable["why"], string> = {
  ...unreadableLines,
  not_set_up: "This message is encrypted. Enter your recovery key to read it on this device.",
  no_key: "This message was not encrypted for this device. Your recovery key may open it.",
  outside: "This device has lost the keys of the conversation. Repair it to read new messages.",
  duplicate: "This message repeats another one.",
};

/** In history an edited message has the body of its last edit. */
export const seqOfBody = (x: Said | Revision): number => (x as Said).edited ?? x.seq;

export class SealedConversation {
  /** For `log` and `keeper`. */
  readonly turns = new Turns();
  readonly keeper: GroupKeeper;
  #context: Context;
  #repeats: Repeats;

  private constructor(context: Context, readonly log: KeyLog, repeats: Repeats) {
    this.#context = context;
    this.#repeats = repeats;
    this.keeper = new GroupKeeper(context, log);
  }

  static async load(context: Context, id: string): Promise<SealedConversation> {
    const { port, own } = context;
    return new SealedConversation(context, await KeyLog.load(id, port, own), await Repeats.load(id, port));
  }

  async write(peer: string | undefined, content: Content, target: number): Promise<SealedBody> {
    if (filesOf(content).some(x => !x.key))
      throw new ParleyError("malformed", "the file is not encrypted: send it with sendFile");
    const frame = toFrame(content);
    const disappears = target ? await this.#disappears(target) : undefined;
    return this.turns.take(async () => {
      const { epoch, key } = await this.keeper.prepare(peer, { disappears });
      const place = { conversation: unhex(this.log.conversation), target };
      const body = toBase64(seal(key, this.#context.own.device!, place, frame));
      const files = filesOf(content).map(x => pick(x, ["sha256", "size"]));
      return { epoch, body, ...files[0] && { files } };
    });
  }

  /**
   * Rejects only with an error of the network or the store. A record that is not `shown` is not remembered, for it
   * would displace a recent one among those whose repeats are recognised.
   */
  async read<T extends Said | Revision>(record: T, shown = true): Promise<T> {
    const opened = await this.open(record);
    if (typeof opened === "string")
      return unreadable(record, opened, lines);
    const content = await unlessRefused(() => contentOf(opened.content, record));
    if (!content)
      return unreadable(record, "invalid");
    if (shown && this.#repeats.isRepeat(hex(opened.check), seqOfBody(record)))
      return unreadable(record, "duplicate", lines);
    const trusted = await this.#context.people.accepts(record, toBase64(opened.author.identity));
    return { ...envelopeOf(record), ...content, protection: trusted ? "sealed" : "untrusted" };
  }

  /** Decrypts a record, and verifies what it says about its sender and its target. */
  async open(record: Said | Revision): Promise<Opened | Unreadable["why"]> {
    const { sender, sender_id, seq } = record;
    const { epoch, body } = record.sealed!;
    const key = this.log.keyOf(epoch) ?? await this.#fetchKey(epoch);
    if (typeof key === "string")
      return key;
    await pause();
    const target = record.type === "revision" ? record.target : record.edited ? seq : 0;
    return await unlessRefused(() => refusing(() => {
      need(sender === deletedName || this.#context.people.idOf(sender) === sender_id, "the name is another user's");
      return open(key, bytesOf(body), { conversation: unhex(this.log.conversation), target, sender: unhex(sender_id) });
    })) ?? "invalid";
  }

  /** An edit disappears with its message, whatever the timer is now. */
  async #disappears(seq: number): Promise<boolean | undefined> {
    const { messages: [message] } =
      await this.#context.port.request("history", { conversation: this.log.conversation, from: seq, to: seq });
    return message && !!(message as Said).expires;
  }

  #fetchKey(epoch: number): Promise<Bytes | Unreadable["why"]> {
    return this.turns.take(async () => {
      const { own, port } = this.#context;
      await own.settled;
      if (!own.device)
        return "not_set_up";
      if (!this.log.keyOf(epoch) && epoch > this.log.state.after)
        await this.log.follow().catch(rethrowRetryable);
      const { joined, after } = this.log.state;
      const key = this.log.keyOf(epoch);
      if (!key && epoch <= after && own.isLaterThanSetup(epoch) && !own.hasMissed) {
        own.hasMissed = true;
        port.changed(false);
      }
      return key ?? (epoch === after && joined?.epoch !== epoch ? "outside" : "no_key");
    });
  }
}

/**
 * The record must list the files in their order, because the node guards only those, and a link names a place in that
 * list. Only the sender forwards.
 */
function contentOf(frame: Bytes, { sealed, sender }: Said | Revision): Content {
  const { forwarded, ...rest } = fromFrame(frame);
  for (const [i, file] of filesOf(rest).entries()) {
    const listed = sealed!.files?.[i];
    need(listed?.sha256 === file.sha256 && listed.size === file.size, "the record does not list the file");
    file.url = listed.url;
  }
  return { ...rest, ...forwarded === sender && { forwarded } };
}
