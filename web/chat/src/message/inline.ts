// Prepares the text of a message for display: its tokens, and the mentions and addresses in their plain parts.

import { shownText, textParts, type Said } from "../client.js";
import { cutAtAddresses } from "./bare_links.js";
import { targetOf } from "./links.js";
import { parseParts, type NameOf, type Parsed, type Text } from "./mentions.js";

/** A longer text is folded. */
const [maxLines, maxCharacters] = [60, 5000];
/** More than a folded text shows. Some texts take the lexer a time that grows with the square of their length. */
const foldedCharacters = 2000;
const overrides = /[\u202d\u202e]/g;

/** A piece of plain text, a mention or a link. */
export interface Run {
  text: string;
  isMention?: boolean;
  href?: string;
}

export const isLong = (text: string): boolean =>
  text.length > maxCharacters || text.split("\n", maxLines + 1).length > maxLines;

export function parseText(text: Text, folded: boolean): Parsed {
  const parts = textParts(text).map(part => ({ ...part, text: part.text.replace(overrides, "") }));
  return parseParts(parts, folded ? foldedCharacters : undefined);
}

/** The names to highlight behind an @, for a writer that gave no spans. */
export const mentionedNames = ({ mentions = [], mention_all }: Said): string[] =>
  mention_all ? [...mentions, "all"] : mentions;

/** Cuts the text of a token. */
export function runsOf(raw: string, { cut }: Parsed, names: string[], nameOf: NameOf): Run[] {
  const highlighted = (text: string): Run[] => text.split(/(?<![\w/])@([\w.-]*\w)/)
    .map((part, at) => at % 2 ? { text: `@${part}`, isMention: names.includes(part.toLowerCase()) } : { text: part });
  return cut(raw).flatMap(part => part.user ? { text: shownText(part, nameOf), isMention: true }
    : cutAtAddresses(part.text).flatMap(run => run.href && targetOf(run.href) ? run : highlighted(run.text)));
}
