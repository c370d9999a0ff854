// A message as plain text.

import { textParts, type FileRef, type Happened, type Message, type TextPart } from "../index.js";
import { inPlainOrder, isDerived } from "../state/names.js";
import { enLines } from "./en_lines.js";
import { durationIn, listIn } from "./format.js";

export type LineKey = keyof typeof enLines;

export interface Wording {
  locale: string;
  t: (key: LineKey, ...values: (string | number)[]) => string;
  nameOf: (user: string) => string;
}

const namesShown = 5;

/** For a message of a sealed conversation that is less protected than the lock suggests. */
export function warningOf(message: Message): "plain" | "untrusted" | undefined {
  const protection = "protection" in message && message.protection;
  return protection === "plain" || protection === "untrusted" ? protection : undefined;
}

/** Some texts are labelled, because they stand beside the name of somebody who may not have written them. */
export function lineOf(message: Message, wording: Wording): string {
  const labels = ["forwarded" in message && message.forwarded ? "forwarded" as const : undefined, warningOf(message)];
  return labels.reduce((text, label) => label ? wording.t("authorAndText", wording.t(label), text) : text,
    contentOf(message, wording));
}

/** Returns a mention with the user's current name. While that is unknown, a readable name stays as written. */
export function shownText({ text, user }: TextPart, nameOf: Wording["nameOf"]): string {
  const name = user && nameOf(user);
  return name && name !== user ? `@${name}` : user && isDerived(text.slice(1)) ? "@…" : text;
}

export function contentOf(message: Message, wording: Wording): string {
  const { t, nameOf } = wording;
  if (message.type === "event")
    return describeEvent(message, wording);
  if (message.type === "tombstone")
    return message.why === "recalled" && !message.expired ? t("recalled") : "";
  if (message.type === "unknown")
    return t("unknownMessage");
  if (message.type === "revision" && message.change !== "edit")
    return message.change === "react" ? t("reacted", message.reaction!) : t(`revision_${message.change}`);
  if (message.unreadable)
    return t(`unreadable_${message.unreadable.why}`);
  const { file, location, attachments } = message;
  const text = message.text && textParts(message).map(part => shownText(part, nameOf)).join("");
  if (attachments ?? file)
    return text || describeFiles(attachments ?? [file!], wording);
  return text ?? (location ? location.label || t("location") : message.summary ?? t("message")); // An app's own kind.
}

export function isVoiceNote({ type, duration_ms }: FileRef): boolean {
  return type.startsWith("audio/") && Boolean(duration_ms);
}

function describeFiles(files: FileRef[], { t }: Wording): string {
  if (files.length > 1)
    return t(files.every(({ type }) => type.startsWith("image/")) ? "photoCount" : "fileCount", files.length);
  return isVoiceNote(files[0]!) ? t("voiceNote") : inPlainOrder(files[0]!.name);
}

function keyOf({ event_kind: kind, until, text, members, role, sender }: Happened): string {
  const undoes = (kind === "muted" && !until) || (kind === "announced" && !text) || (kind === "offered" && !members[0]);
  return role === "owner" && members[0] === sender ? "event_claimed" : `event_${undoes ? "un" : ""}${kind}`;
}

function describeEvent(event: Happened, wording: Wording): string {
  const { t, nameOf, locale } = wording;
  const { sender, members } = event;
  const key = keyOf(event);
  const names = members.slice(0, namesShown).map(nameOf);
  if (members.length > namesShown)
    names.push(t("others", members.length - namesShown));
  return t(key in enLines ? key as LineKey : "event_other", nameOf(sender) || t("operator"), listIn(locale, names),
    detailOf(event, wording));
}

function detailOf({ event_kind: kind, role, access_kind, keep, seconds, text = "" }: Happened,
  { t, locale }: Wording): string {
  if (kind === "slow_changed" || kind === "newcomers_changed" || kind === "disappearing_changed")
    return seconds ? durationIn(locale, seconds) : t("off");
  if (kind === "inviters_changed" || kind === "mention_all_changed")
    return t(`inviters_${role!}`);
  if (keep) {
    const limits = [keep.seconds ? durationIn(locale, keep.seconds) : [],
      keep.messages ? t("lastMessages", keep.messages) : []];
    return listIn(locale, limits.flat()) || t("noLimit");
  }
  return role ? text || t(`role_${role}`) : access_kind ? t(`access_${access_kind}`) : text;
}
