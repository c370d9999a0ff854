// A message as one line of text, in the user's language.

import { contentOf, lineOf } from "../../../client/src/internal.js";
import type { Happened, Message } from "../client.js";
import { previewOf, type NameOf } from "../message/mentions.js";
import { dateAndTime } from "./format.js";
import { locale, t } from "./index.js";

export { isVoiceNote, warningOf } from "../../../client/src/internal.js";

export const summary = (message: Message, nameOf: NameOf): string => lineOf(message, { t, nameOf, locale: locale() });

export const contentText = (message: Message, nameOf: NameOf): string =>
  contentOf(message, { t, nameOf, locale: locale() });

/** The beginning of the summary. Only a message's own text is Markdown, and no name of a file, a place or a room. */
export function preview(message: Message, nameOf: NameOf, length: number): string {
  const isText = (message.type === "message" || message.type === "revision") && (message.summary ?? message.text);
  const shown = isText ? { ...message, text: message.summary ?? previewOf(message, nameOf, length), mention_spans: [] }
    : message;
  return summary(shown, nameOf).slice(0, length);
}

/** An entry of a room's log, with its end and the reason of a ban. */
export function logLine(entry: Message, nameOf: NameOf): string {
  const { until, text, event_kind } = entry as Partial<Happened>;
  const ends = typeof until === "number" && until > 0 && until < Number.MAX_SAFE_INTEGER;
  return [summary(entry, nameOf), ends && t("until", dateAndTime(until)), event_kind === "banned" && text]
    .filter(Boolean).join(" · ");
}
