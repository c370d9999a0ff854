// Pure functions on messages.

import { eventKinds } from "./json.js";
import type { Content, Gone, Message, Revision, Said, Stored } from "./types.js";

/** Gives the type "unknown" to a message of a later release, and removes the marks that only the library may set. */
export function markUnknown(x: Message | undefined): void {
  delete (x as Said | undefined)?.protection;
  delete (x as Said | undefined)?.unreadable;
  if (x?.type && !(x.type === "event" ? eventKinds.includes(x.event_kind)
    : x.type === "revision" ? ["edit", "recall", "react", "unreact"].includes(x.change)
      : x.type === "message" || x.type === "tombstone"))
    x.type = "unknown";
}

export const pick = <T, K extends keyof T>(x: T, keys: K[]): Pick<T, K> =>
  Object.fromEntries(keys.filter(key => x[key] !== undefined).map(key => [key, x[key]])) as Pick<T, K>;

export const headerOf = (x: Message) =>
  pick(x, ["conversation", "seq", "ordinal", "time", "sender", "sender_id", "client_id"]);

export const storedOf = (x: Stored): Stored => pick(x, ["conversation", "seq", "time"]);

export const bodyOf = (x: Content): Content => pick(x, ["text", "file", "location", "kind", "body"]);

/** What a message has beside its body. */
export const referencesOf = (x: Content): Content => pick(x, ["reply_to", "mentions", "forwarded", "data"]);

export const tombstone = (x: Message, why: Gone["why"]): Gone => ({ ...headerOf(x), type: "tombstone", why });

export const clientId = (x?: { device?: string; counter?: string | number }): string => `${x?.device} ${x?.counter}`;

/** Whether a stay of the user in a room begins with this message. */
export const beginsStay = (x: Message, user: string): boolean =>
  x.type === "event" && ["joined", "added"].includes(x.event_kind) && x.members.includes(user);

/** Whether the user may read more or less of a room's past after this message. */
export const changesPast = (x: Message, user: string): boolean => beginsStay(x, user)
  || x.type === "event" && (["past_shared", "history_closed"].includes(x.event_kind)
    || ["left", "removed"].includes(x.event_kind) && x.members.includes(user));

/** Whether this is an event that concerns programs, and tells people nothing. */
export const isSilent = (x?: Message): boolean =>
  x?.type === "event" && ["data_changed", "tags_changed", "directory_changed"].includes(x.event_kind);

/** The message after a revision. Applying a revision again changes nothing. */
export function revised(target: Message, x: Revision): Message {
  if (target.type !== "message" || target.seq !== x.target)
    return target;
  if (x.change === "recall")
    return tombstone(target, "recalled");
  if (x.change === "edit")
    // A sealed edit proves its own sender, and must not speak for another one.
    return target.edited! >= x.seq || (x.protection && x.sender_id !== target.sender_id) ? target : {
      ...headerOf(target), ...pick(target, ["type", "reactions"]), ...bodyOf(x), ...referencesOf(x),
      ...pick(x, ["protection", "unreadable"]), edited: x.seq,
    };
  const reactions = { ...target.reactions, [x.reaction!]: x.count! };
  if (!x.count)
    delete reactions[x.reaction!];
  return { ...target, reactions };
}
