// Markdown with mentions. A mention passes the lexer as a placeholder, so no character of a name is taken for a mark.

import { shownText, textParts, type Content, type TextPart } from "../client.js";
import { flatten, oneLine, parse, prose, type Token } from "./markdown.js";

export type NameOf = (user: string) => string;
export type Text = Pick<Content, "text" | "mention_spans">;

export interface Parsed {
  tokens: Token[];
  /** Cuts the text of a token at its mentions. */
  cut: (raw: string) => TextPart[];
  /** The parts of the whole text. One that stands in code or in a link is no mention any more. */
  parts: TextPart[];
}

/** Reads the first `length` characters. */
export function parseParts(given: TextPart[], length = Infinity): Parsed {
  let end = "\uf8ff";
  while (given.some(({ text }) => text.includes(end)))
    end += "\uf8fe";
  const placeholder = (at: number) => `@m${at}${end}`;
  const read = (parts: TextPart[]) => {
    let source = "";
    for (const [at, { text, user }] of parts.entries())
      if (source.length < length)
        source += user ? placeholder(at) : text.slice(0, length - source.length);
    const tokens = parse(source);
    const prose = parts.some(({ user }) => user) ? flatten(tokens, false) : "";
    const isHidden = (at: number) => source.includes(placeholder(at)) && !prose.includes(placeholder(at));
    return { tokens, parts, inProse: parts.map((part, at) => isHidden(at) ? { text: part.text } : part) };
  };
  const isSettled = ({ parts, inProse }: ReturnType<typeof read>) => parts.every((part, at) => part === inProse[at]);
  let found = read(given);
  if (!isSettled(found))
    found = read(found.inProse);
  if (!isSettled(found)) // Only a text that was built for it gets here.
    found = read(given.map(({ text }) => ({ text })));
  const { tokens, parts } = found;
  const cut = (raw: string) =>
    raw.split(new RegExp(String.raw`@m(\d+)${end}`)).map((text, at) => at % 2 ? parts[Number(text)]! : { text });
  return { tokens, cut, parts };
}

/** Tells a composer that an @ in code or in a link is no mention. */
export const markup = { prose, withoutHidden: (parts: TextPart[]) => parseParts(parts).parts };

/** Returns the beginning of a text as one line, without its marks, and with current names. */
export function previewOf(x: Text, nameOf: NameOf, length: number): string {
  const { tokens, cut } = parseParts(textParts(x), 2 * length);
  return oneLine(cut(flatten(tokens, true)).map(part => shownText(part, nameOf)).join("")).slice(0, length);
}
