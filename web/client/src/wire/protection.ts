// How the messages of a sealed conversation are marked, and which requests must not leave for one. Only the library
// sets these marks, never a node.

import { ParleyError } from "./errors.js";
import { conversationId, directId } from "./ids.js";
import { headerOf, pick } from "./messages.js";
import type { Content, Message, Revision, Said, Unreadable } from "./types.js";

/** The reasons for which the core cannot open a message. The module `sealed` has further ones. */
export const unreadableLines = {
  no_module: "This message is encrypted, and this program has no module to open it.",
  invalid: "This message is damaged or forged.",
  store_failed: "This message is encrypted, and the store with the keys has failed.",
};

/** The conversation for which a request shows the node what the user writes, if it does. */
export function plainAddressee(user: string, member: string, fields: object): string | undefined {
  const { conversation, to = conversation, change, name, text, data } = fields as Record<string, string | undefined>;
  if (member === "change_contact" && change === "request" && text)
    return name && directId(user, name);
  if (["send", "grow", "search", "vote", "signal", "schedule"].includes(member)
    || (member === "revise" && change === "edit") || (member === "annotate" && data))
    return to && conversationId(user, to);
}

/** The name of a field that the node would have to read, so that the content cannot be sealed. */
export const plainField = ({ poll, push }: Content): string | undefined => poll ? "poll" : push && "push";

export const notEncrypted = (what: string): ParleyError =>
  new ParleyError("sealed_only", `the conversation is sealed, and '${what}' would not be encrypted`);

export const hasContent = (x: Message): x is Said | Revision =>
  x.type === "message" || (x.type === "revision" && x.change === "edit");

export const isSealed = (x?: Message): x is Said | Revision => !!x && hasContent(x) && !!x.sealed;

/** A record without the content and the references that the node gave. It keeps what only the node knows. */
export const envelopeOf = <T extends Said | Revision>(x: T): T => ({
  ...headerOf(x), ...pick(x as Revision, ["target", "change"]),
  ...pick(x as Said,
    ["type", "edited", "reactions", "reacted", "reaction_records", "expires", "replies", "last_reply", "also_in_room"]),
}) as Message as T;

/** It stays in its thread, where the node counts it. */
export const unreadable = <T extends Said | Revision, Why extends Unreadable["why"]>(x: T, why: Why,
  lines = unreadableLines as Record<Why, string>): T =>
  ({ ...envelopeOf(x), ...pick(x, ["thread"]), protection: "unreadable", unreadable: { why, text: lines[why] } });

/** Marks a message that no module has opened. */
export function marked<T extends Message>(x: T, inSealedConversation: boolean): T {
  if (!hasContent(x) || x.protection)
    return x;
  return x.sealed ? unreadable(x, "no_module") : inSealedConversation ? { ...x, protection: "plain" } : x;
}
