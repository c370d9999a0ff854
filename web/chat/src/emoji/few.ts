import type { Said } from "../client.js";

/** Signs such as © and digits are emoji only with the selector U+FE0F. */
const picture =
  String.raw`(?!\p{RI})(?:\p{EPres}\ufe0f?|\p{Emoji}\ufe0f|\p{EBase}|❤)[\p{EMod}\u20e3\u{e0020}-\u{e007f}]*`;
const few = new RegExp(String.raw`^(?:(?:\p{RI}{2}|${picture}(?:\u200d${picture}){0,3}) ?){1,3}$`, "u");
const maxLength = 50;

/** Whether a text consists of one to three emoji. */
export const isFewEmoji = (text: string): boolean => text.length <= maxLength && few.test(text.trim());

export function isLoneEmoji({ text = "", attachments, reply_to, forwarded, poll, annotations }: Said): boolean {
  return !(attachments ?? reply_to ?? forwarded ?? poll ?? annotations) && isFewEmoji(text);
}
