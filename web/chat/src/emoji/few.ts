import type { Said } from "../client.js";
import { joined } from "../message/patterns.js";

/** Signs such as © and digits are emoji only with the selector U+FE0F. */
const picture = /(?!\p{RI})(?:\p{EPres}\ufe0f?|\p{Emoji}\ufe0f|\p{EBase}|❤)[\u20e3\p{EMod}\u{e0020}-\u{e007f}]*/u;
const few = joined`^(?:(?:${/\p{RI}{2}/u}|${picture}(?:\u200d${picture}){0,3}) ?){1,3}$`;
const maxLength = 50;

/** Whether a text consists of one to three emoji. */
export const isFewEmoji = (text: string): boolean => text.length <= maxLength && few.test(text.trim());

export function isLoneEmoji({ text = "", attachments, reply_to, forwarded, poll, annotations }: Said): boolean {
  return !(attachments ?? reply_to ?? forwarded ?? poll ?? annotations) && isFewEmoji(text);
}
