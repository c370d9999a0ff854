// Reads the Markdown of a message. Only deliberate marks are hidden: `parse` turns all others back into text, so a
// bubble and a preview show the same characters (docs/decisions/0066-what-people-wrote.md).

import { han, lex, textToken, type Token, type Tokens } from "./lexer.js";
import { namesAnotherSite, targetOf } from "./links.js";
import { joined } from "./patterns.js";

export type { Token, Tokens };

/** A list with bullets hides its signs. In any other list each item begins with its sign or number as text. */
export type List = Tokens.List & { bullets: boolean };

/** The source on both sides of a token, within its paragraph. */
interface Around {
  before: string;
  after: string;
}

const maxDepth = 12;
/** Enough for a part of a host's name. */
const charactersAround = 64;
const nothingAround = { before: "", after: "" };
const letterOrDigit = joined`(?!${han})${/[\p{L}\p{N}]/u}`;
/** Any other first line of a fence is code. */
const languages = new Set(("bash c c# c++ console cpp cs csharp css csv dart diff dockerfile elixir go graphql haskell "
  + "html http ini java javascript js json jsx kotlin latex lua makefile markdown md mermaid objc perl php plaintext "
  + "powershell py python r rb ruby rust scala scss sh shell sql swift text toml ts tsx txt typescript xml yaml yml "
  + "zsh").split(" "));

export function parse(text: string): Token[] {
  return settle(lex(text), nothingAround, 0);
}

/** Settles each token, and joins neighbouring texts, so that a mention stays in one piece. */
function settle(parts: object[], outer: Around, depth: number): Token[] {
  const tokens = parts as Token[];
  const source = outer.before + tokens.map(({ raw }) => raw).join("") + outer.after;
  const result: Token[] = [];
  let end = outer.before.length;
  for (const token of tokens) {
    const before = source.slice(Math.max(0, end - charactersAround), end);
    end += token.raw.length;
    const around = { before, after: source.slice(end, end + charactersAround) };
    for (const part of depth > maxDepth ? [token.raw] : settleOne(token, around, depth)) {
      const next = typeof part === "string" ? textToken(part) : part;
      const last = result.at(-1);
      if (next.type === "text" && last?.type === "text")
        result[result.length - 1] = textToken(last.raw + next.raw);
      else
        result.push(next);
    }
  }
  return result;
}

/** Returns the token with settled content, or the text and tokens that take its place. */
function settleOne(token: Token, around: Around, depth: number): (Token | string)[] {
  const inner = (tokens: object[], outer = nothingAround) => settle(tokens, outer, depth + 1);
  const paragraph = (...tokens: object[]): Token => ({ type: "paragraph", raw, text: raw, tokens: tokens as Token[] });
  const { raw } = token;
  const asWritten = () => paragraph(textToken(raw.trim()));
  const isAlone = depth === 0 && !(around.before + around.after).trim();
  switch (token.type) {
    case "strong": case "em": case "del": {
      const mark = raw.slice(0, (raw.length - token.text.length) / 2);
      const tokens = inner(token.tokens, around);
      return isEmphasis(mark, token.text, around) ? [{ ...token, tokens }] : [mark, ...tokens, mark];
    }
    case "codespan": { // Some people type it`s and don`t.
      const isInWords = [around.before.slice(-1), around.after.slice(0, 1)].every(x => letterOrDigit.test(x));
      return [isInWords || !token.text.trim() ? raw : token];
    }
    case "escape": return [isEscape(raw, around.before) ? token.text : raw];
    case "br": return [raw];
    case "link": case "image": return settleLink(token, flatten(inner(token.tokens), true), around);
    case "text": return token.tokens ? [...inner(token.tokens), raw.endsWith("\n") ? "\n" : ""] : [raw];
    case "paragraph": return [paragraph(...inner(token.tokens))];
    case "heading": { // "# of users" is no heading.
      const isHeading = token.depth > 1 || (around.after.trim() && /^(?!\p{Ll})\p{L}/u.test(token.text));
      if (!token.text || !raw.trimEnd().endsWith(token.text))
        return [asWritten()];
      const tokens = inner(token.tokens);
      return [isHeading ? { ...token, tokens } : paragraph(textToken("# "), ...tokens)];
    }
    case "blockquote": return [token.text.trim() ? { ...token, tokens: inner(token.tokens) } : asWritten()];
    case "hr": return [isAlone ? asWritten() : token];
    case "code": {
      const first = /^ *(?:`+|~+)(.*)/.exec(raw)![1]!.trim();
      const isLanguage = token.text.trim() && languages.has(first.toLowerCase());
      const text = [isLanguage ? "" : first, token.text].filter(Boolean).join("\n");
      return [text.trim() ? { ...token, text } : asWritten()];
    }
    case "list": {
      if (!token.items.some(({ text }) => text))
        return [asWritten()];
      const bullets = hasBullets(token, depth > 0);
      const items = token.items.map(item => ({
        ...item, tokens: [...bullets ? [] : [textToken(`${/\S+/.exec(item.raw)![0]} `)], ...inner(item.tokens)],
      }));
      return [{ ...token, items, bullets } as List];
    }
    case "table": {
      const lines = raw.split("\n").slice(2);
      const cells = (row: Tokens.TableCell[], surplus = "") => row.map((cell, at) =>
        ({ ...cell, tokens: [...inner(cell.tokens), textToken(at === row.length - 1 ? surplus : "")] }));
      const rows = token.rows.map((row, at) => cells(row, cellsBeyond(row.length, lines[at]!)));
      return [{ ...token, header: cells(token.header), rows }];
    }
    default: return [token];
  }
}

/** Not the marks of __init__, ~5 to ~7, 2*3*4, x**2 + y**2, a pattern of file names, or ¯\_(ツ)_/¯. */
function isEmphasis(mark: string, text: string, around: Around): boolean {
  const before = /([^*_~]?)[*_~]*$/.exec(around.before)![1]!;
  const after = /^[*_~]*(.?\w?)/.exec(around.after)![1]!;
  const touchesWord = letterOrDigit.test(before + after.slice(0, 1));
  if (mark === "__" || mark === "~" || !/[\p{L}\p{N}\p{So}]/u.test(text) || /[/\\]$/.test(text))
    return false;
  if (mark.length === 2)
    return touchesWord ? /^\p{L}+$/u.test(text) : !(before === "/" && text.startsWith("/"));
  return !touchesWord && !/[/\\.=)\]]/.test(before) && !/^([/\\(]|\.\w)/.test(after) && !/^(\.\w|[/)])/.test(text)
    && !(/^\d/.test(text) && han.test(before));
}

/** A backslash hides at the beginning of a word, and before the mark that closes such a word. C:\*.txt keeps it. */
function isEscape(raw: string, before: string): boolean {
  return /[*`~#>]/.test(raw) && (!/\S$/.test(before) || ` ${before}`.split(/\s/).some(word => word.startsWith(raw)));
}

/** A single dash, a plus and the dash before a number may be signs. */
function hasBullets({ ordered, items }: Tokens.List, isNested: boolean): boolean {
  return !ordered && (items.length > 1 || isNested || items[0]!.task)
    && items.every(({ raw, text }) => text.trim() && !/^\s*(\+|-\s+\p{Sc}?\.?\d)/u.test(raw));
}

/** The lexer cuts a row to the width of the header. Returns the rest of the line, with its bars. */
function cellsBeyond(width: number, line: string): string {
  const rest = line.trim().replace(/^\||(?<!\\)\|$/g, "").split(/(?<=(?:^|[^\\])(?:\\\\)*)\|/).slice(width).join("|");
  return rest.trim() && ` | ${rest.trim()}`;
}

/** The `text` of a settled link is its label. A label that names another site stands as text before the address. */
function settleLink(link: Tokens.Link | Tokens.Image, label: string, { before, after }: Around): (Token | string)[] {
  const { raw, href, text, title } = link;
  const target = targetOf(href);
  const labelled = (shown: string): Token => ({ type: "link", raw, href, text: shown, tokens: [] });
  if (!target || title || !raw.includes(text))
    return [raw];
  if (raw === text)
    return [labelled(raw)];
  if (raw.startsWith("<"))
    return ["<", labelled(text), ">"];
  const bang = link.type === "image" && /\S$/.test(before) ? "!" : ""; // It ends the sentence before the link.
  const unmarked = (source: string) => source.replace(/\]\([^)]*\)|[*_~`[\]]/g, "");
  const read = /[\w.-]*$/.exec(unmarked(before))![0] + label + /^[\w.-]*/.exec(unmarked(after))![0];
  return namesAnotherSite(label, target) || namesAnotherSite(read, target) ? [`${bang}${label} (`, labelled(href), ")"]
    : [bang, labelled(label.trim() ? label : href)];
}

/** Returns the shown characters. Without `withCode`, a space stands for each piece of code and each link. */
export function flatten(tokens: Token[], withCode: boolean): string {
  const inner = (parts: object[]) => flatten(parts as Token[], withCode);
  return tokens.map(token => {
    switch (token.type) {
      case "codespan": case "link": return withCode ? token.text : " ";
      case "code": return withCode ? `${token.text}\n` : " ";
      case "list": return token.items.map(item => `\n${inner(item.tokens)}\n`).join("");
      case "table": return `${[...token.header, ...token.rows.flat()].map(cell => inner(cell.tokens)).join(" ")}\n`;
      case "paragraph": case "heading": case "blockquote": return `${inner(token.tokens)}\n`;
      case "strong": case "em": case "del": return inner(token.tokens);
      default: return token.raw;
    }
  }).join("");
}

export const oneLine = (text: string): string => text.trim().replace(/\s+/g, gap => gap.includes("\n") ? " · " : " ");

/** Returns the words of a text that are neither code nor links. */
export function prose(text: string): string {
  return flatten(parse(text), false);
}
