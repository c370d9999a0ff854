import type { ChatState, Conversation } from "../client.js";
import { firstMedium } from "../message/files.js";
import { t } from "../texts/index.js";
import { preview } from "../texts/summary.js";

export const previewLength = 120;

/** The author stands apart from the text, because each has its own direction. */
export function lastLine({ chat, people }: Pick<ChatState, "chat" | "people">, { latest: last, peer }: Conversation) {
  if (!last || (!peer && people.awaitsBlocks))
    return { text: "" };
  if (!peer && last.type === "message" && people.isBlocked(last.sender))
    return { text: t("folded") };
  const text = preview(last, people.nameOf, previewLength);
  const author = last.sender === chat.user ? t("you") : people.nameOf(last.sender);
  const by = last.sender === peer || !text ? "" : t("authorAndText", author, "");
  return { by, text, medium: firstMedium(last) };
}
