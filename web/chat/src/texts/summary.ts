// A message as one line of text.

import type { Happened, Message } from "../client.js";
import { duration, listOf } from "./format.js";
import { hasText, t } from "./index.js";

type NameOf = (user: string) => string;

const namesShown = 5;

export function summary(message: Message, nameOf: NameOf): string {
  if (message.type === "event")
    return describeEvent(message, nameOf);
  if (message.type === "tombstone")
    return message.why === "recalled" ? t("recalled") : "";
  if (message.type === "unknown")
    return t("unknownMessage");
  if (message.type === "revision" && message.change !== "edit")
    return message.change === "react" ? t("reacted", message.reaction!) : t(`revision_${message.change}`);
  const { text, file, location } = message;
  return text ?? file?.name ?? (location ? location.label || t("location") : t("unknownMessage"));
}

function describeEvent(event: Happened, nameOf: NameOf): string {
  const { event_kind: kind, sender, members } = event;
  const key = kind === "muted" && !event.until ? "event_unmuted"
    : kind === "announced" && !event.text ? "event_unannounced" : `event_${kind}`;
  const names = members.slice(0, namesShown).map(nameOf);
  if (members.length > namesShown)
    names.push(t("others", members.length - namesShown));
  return t(hasText(key) ? key : "event_other", nameOf(sender) || t("operator"), listOf(names), detailOf(event));
}

function detailOf({ role, access_kind, keep, text = "" }: Happened): string {
  if (keep) {
    const limits = [keep.seconds ? duration(keep.seconds) : [], keep.messages ? t("lastMessages", keep.messages) : []];
    return listOf(limits.flat()) || t("noLimit");
  }
  return role ? t(`role_${role}`) : access_kind ? t(`access_${access_kind}`) : text;
}
