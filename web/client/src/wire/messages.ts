// Pure functions on messages.

import { eventKinds } from "./json.js";
import { mentionedIn } from "./mentions.js";
import type {
  Content, Gone, Happened, HistoryPage, ListPage, ListRow, Message, Revision, Said, Stored, Tally, Thumbnail,
} from "./types.js";

/** The objects of an answer or a push that may be messages. */
export function recordsIn(value: object): Message[] {
  const { messages, conversations = [value as ListRow] } = value as Partial<HistoryPage & ListPage>;
  return [value as Message, ...messages?.length ? messages : [], // In `usage` it is a number.
    ...conversations.flatMap(x => x.last ?? []), ...conversations.flatMap(x => x.preview ?? [])];
}

/** Removes the last line of a text, which stands for the attachments in clients that cannot show them. */
export function cutFallback(x: Pick<Said, "text" | "attachments" | "fallback">): void {
  if (x.fallback && x.attachments)
    x.text = x.text?.slice(0, -x.fallback);
  delete x.fallback;
}

/**
 * Gives the type "unknown" to a message of a later release, and removes the marks that only the library may set. A room
 * has a `type` too, but no `conversation`.
 */
export function markUnknown(x: Message): void {
  delete (x as Said).protection;
  delete (x as Said).unreadable;
  if (x.conversation && x.type && !(x.type === "event" ? eventKinds.includes(x.event_kind)
    : x.type === "revision" ? ["edit", "recall", "react", "unreact"].includes(x.change)
      : x.type === "message" || x.type === "tombstone"))
    x.type = "unknown";
}

export const pick = <T, K extends keyof T>(x: T, keys: K[]): Pick<T, K> =>
  Object.fromEntries(keys.filter(key => x[key] !== undefined).map(key => [key, x[key]])) as Pick<T, K>;

export const headerOf = (x: Message) =>
  pick(x, ["conversation", "seq", "ordinal", "time", "sender", "sender_id", "client_id", "apart"]);

/** The result of a vote also has the poll's `tally`. */
export const storedOf = (x: Stored & Pick<Said, "tally">): Stored =>
  pick(x, ["conversation", "seq", "time", "expires", "tally"]);

export const bodyOf = (x: Content): Content => pick(x, ["text", "file", "location", "kind", "body"]);

/** Returns the fields beside the body that an edit replaces. */
export const referencesOf = (x: Content): Content =>
  pick({ ...x, mentions: mentionedIn(x) },
    ["reply_to", "mentions", "mention_spans", "forwarded", "data", "summary", "push"]);

/** Returns the fields beside the body that no edit changes. */
export const lastingOf = (x: Content): Content => pick(x, ["thread", "mention_all", "alert", "also_in_room"]);

/** Returns the attachments that a message keeps in an edit. A caption makes one of its `file`. */
export const attachmentsAfter = ({ file, attachments }: Content, edit: Content): Content["attachments"] =>
  file && (edit.text !== undefined || edit.attachments) ? [file] : attachments;

/** The `file` of a message or its attachments, and then their thumbnails. A sealed message lists them in this order. */
export function filesOf({ file, attachments = [] }: Content): Thumbnail[] {
  const shown = file ? [file] : attachments;
  return [...shown, ...shown.flatMap(x => x.thumbnail ?? [])];
}

/** A new message as a node stores it: a lone attachment without text is its `file`, and a reply answers its root. */
export function asStored({ attachments = [], ...x }: Content): Content {
  const [file, second] = attachments;
  const isLone = !second && !(x.text || x.file || x.location || x.kind);
  return {
    ...x, ...referencesOf(x),
    ...x.thread && { reply_to: x.reply_to || x.thread }, ...x.alert === "normal" && { alert: undefined },
    ...file && (isLone ? { text: undefined, file } : { text: x.text ?? "", attachments }),
  };
}

/** Whether a room with threads apart keeps this content out of its timeline. */
export const isOnlyForThread = (x: Content): boolean => !!x.thread && !x.also_in_room && !x.mention_all;

/** Stands for the event of the user's own vote, which may come after the answer. */
export const tallyEvent = (conversation: string, sender: string, target: number, tally: Tally): Message => ({
  type: "event", aside: 1, seq: tally.seq, members: [] as string[], conversation, sender, target, tally,
}) as Message;

/** A thread outlasts its root. */
export const tombstone = (x: Message, why: Gone["why"]): Gone =>
  ({ ...headerOf(x), ...pick(x as Said, ["replies", "last_reply"]), type: "tombstone", why });

/** When a message or an edit disappears; Infinity if it stays. */
export const expiryOf = (x?: Message): number => (x?.type && (x as Said).expires) || Infinity;

/** The record as it is at a time of the node's clock. */
export const atTime = (x: Message, now: number): Message =>
  expiryOf(x) > now ? x : { ...tombstone(x, "recalled"), expired: true };

export const clientId = (x?: { device?: string; counter?: string | number }): string => `${x?.device} ${x?.counter}`;

/** Stands for the name of an account that was deleted, and for the title of such a room. No request takes it. */
export const deletedName = "(deleted)";

const allNamesIn = (x: Message) => [x.sender, ...x.type === "event" ? x.members : []];

/** The users whom a record names, without deleted accounts. */
export const namesIn = (x: Message): string[] => allNamesIn(x).filter(name => name && name !== deletedName);

export const namesDeleted = (x: Message): boolean => allNamesIn(x).includes(deletedName);

/** Whether a stay of the user in a room begins with this message. */
export const beginsStay = (x: Message, user: string): boolean =>
  x.type === "event" && ["joined", "added"].includes(x.event_kind) && x.members.includes(user);

/** The users whose stays in a room end with this message. */
export const leaversIn = (x?: Message): string[] =>
  x?.type === "event" && ["left", "removed"].includes(x.event_kind) ? x.members : [];

export const endsStay = (x: Message | undefined, user: string): boolean => leaversIn(x).includes(user);

/** Whether the user may read more or less of a room's past after this message. */
export const changesPast = (x: Message, user: string): boolean => beginsStay(x, user) || endsStay(x, user)
  || x.type === "event" && ["past_shared", "history_closed"].includes(x.event_kind);

/** Whether the user may do more or less after this message, although no `can` is pushed. */
export const changesPermissions = (x: Message, user: string): boolean =>
  x.seq === 1 || x.type === "event" && (x.event_kind === "dissolved" || x.members.includes(user));

/** Whether this is an event that concerns programs, and tells people nothing. */
export const isSilent = (x?: Message): boolean =>
  x?.type === "event" && /^(data|tags|directory|type|members)_changed$/.test(x.event_kind);

/** Whether this is the event that stands for changes of members that it does not name. It is never shown. */
export const hidesMembers = (x?: Message): boolean => x?.type === "event" && x.event_kind === "members_changed";

/** The seq of the message that a record changes, if it is a revision or a hidden event. */
export const targetOf = (x: Message): number | undefined =>
  x.type === "revision" ? x.message ?? x.target : x.aside && (x as Happened).target;

/** The seq of a message whose new state only the node has: its annotations, or a count after a recall. */
export const outdatedBy = (x: Message): number | undefined =>
  (x as Happened).annotation ? targetOf(x)
    : x.type === "revision" && x.change === "recall" ? x.message ?? x.thread : undefined;

/** The message after a revision. Applying a revision again changes nothing. */
export function revised(target: Message, x: Revision): Message {
  if (target.type !== "message" || target.seq !== x.target)
    return target;
  if (x.change === "recall")
    return tombstone(target, "recalled");
  if (x.change === "edit")
    // A sealed edit proves its own sender, and must not speak for another one.
    return target.edited! >= x.seq || (x.protection && x.sender_id !== target.sender_id) ? target : {
      ...headerOf(target),
      ...pick(target, ["type", "reactions", "reacted", "expires", "replies", "last_reply", "reply_to", "forwarded"]),
      // A sealed edit repeats the attachments, and must not vouch for annotations.
      ...pick(x.protection && x.protection !== "plain" ? { attachments: x.attachments }
        : { attachments: attachmentsAfter(target, x), annotations: target.annotations },
      ["attachments", "annotations"]),
      ...lastingOf(target), ...bodyOf(x), ...referencesOf(x),
      ...pick(x, ["protection", "unreadable"]), edited: x.seq,
    };
  const reactions = { ...target.reactions, [x.reaction!]: x.count! };
  if (!x.count)
    delete reactions[x.reaction!];
  return { ...target, reactions };
}
