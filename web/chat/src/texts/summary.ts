// A message as one line of text.

import type { FileRef, Happened, Message } from "../client.js";
import { previewOf, withNames, type NameOf } from "../message/mentions.js";
import { inPlainOrder } from "../people/names.js";
import { dateAndTime, duration, listOf } from "./format.js";
import { hasText, t } from "./index.js";

const namesShown = 5;

/** For a message of a sealed conversation that is less protected than the lock suggests. */
export function warningOf(message: Message): "plain" | "untrusted" | undefined {
  const protection = "protection" in message && message.protection;
  return protection === "plain" || protection === "untrusted" ? protection : undefined;
}

/** Some texts are labelled, because they stand beside the name of somebody who may not have written them. */
export function summary(message: Message, nameOf: NameOf): string {
  const labels = ["forwarded" in message && message.forwarded ? "forwarded" as const : undefined, warningOf(message)];
  return labels.reduce((text, label) => label ? t("authorAndText", t(label), text) : text,
    contentText(message, nameOf));
}

/** The beginning of the summary. Only a message's own text is Markdown, and no name of a file, a place or a room. */
export function preview(message: Message, nameOf: NameOf, length: number): string {
  const isText = (message.type === "message" || message.type === "revision") && (message.summary ?? message.text);
  const shown = isText ? { ...message, text: message.summary ?? previewOf(message, nameOf, length), mention_spans: [] }
    : message;
  return summary(shown, nameOf).slice(0, length);
}

export function contentText(message: Message, nameOf: NameOf): string {
  if (message.type === "event")
    return describeEvent(message, nameOf);
  if (message.type === "tombstone")
    return message.why === "recalled" && !message.expired ? t("recalled") : "";
  if (message.type === "unknown")
    return t("unknownMessage");
  if (message.type === "revision" && message.change !== "edit")
    return message.change === "react" ? t("reacted", message.reaction!) : t(`revision_${message.change}`);
  if (message.unreadable)
    return t(`unreadable_${message.unreadable.why}`);
  const { file, location, attachments } = message;
  const text = message.text && withNames(message, nameOf);
  if (attachments ?? file)
    return text || describeFiles(attachments ?? [file!]);
  return text ?? (location ? location.label || t("location") : message.summary ?? t("message")); // An app's own kind.
}

export function isVoiceNote({ type, duration_ms }: FileRef): boolean {
  return type.startsWith("audio/") && Boolean(duration_ms);
}

function describeFiles(files: FileRef[]): string {
  if (files.length > 1)
    return t(files.every(({ type }) => type.startsWith("image/")) ? "photoCount" : "fileCount", files.length);
  return isVoiceNote(files[0]!) ? t("voiceNote") : inPlainOrder(files[0]!.name);
}

/** An entry of a room's log, with its end and the reason of a ban. */
export function logLine(entry: Message, nameOf: NameOf): string {
  const { until, text, event_kind } = entry as Partial<Happened>;
  const ends = typeof until === "number" && until > 0 && until < Number.MAX_SAFE_INTEGER;
  return [summary(entry, nameOf), ends && t("until", dateAndTime(until)), event_kind === "banned" && text]
    .filter(Boolean).join(" · ");
}

function keyOf({ event_kind: kind, until, text, members, role, sender }: Happened): string {
  const undoes = (kind === "muted" && !until) || (kind === "announced" && !text) || (kind === "offered" && !members[0]);
  return role === "owner" && members[0] === sender ? "event_claimed" : `event_${undoes ? "un" : ""}${kind}`;
}

function describeEvent(event: Happened, nameOf: NameOf): string {
  const { sender, members } = event;
  const key = keyOf(event);
  const names = members.slice(0, namesShown).map(nameOf);
  if (members.length > namesShown)
    names.push(t("others", members.length - namesShown));
  return t(hasText(key) ? key : "event_other", nameOf(sender) || t("operator"), listOf(names), detailOf(event));
}

function detailOf({ event_kind: kind, role, access_kind, keep, seconds, text = "" }: Happened): string {
  if (kind === "slow_changed" || kind === "newcomers_changed" || kind === "disappearing_changed")
    return seconds ? duration(seconds) : t("off");
  if (kind === "inviters_changed" || kind === "mention_all_changed")
    return t(`inviters_${role!}`);
  if (keep) {
    const limits = [keep.seconds ? duration(keep.seconds) : [], keep.messages ? t("lastMessages", keep.messages) : []];
    return listOf(limits.flat()) || t("noLimit");
  }
  return role ? text || t(`role_${role}`) : access_kind ? t(`access_${access_kind}`) : text;
}
