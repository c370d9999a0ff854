// Reads the Markdown of a message into tokens. No HTML is made from them, and the HTML in a text stays text.

import { Lexer, Tokenizer, type MarkedToken, type Tokens } from "../../../vendor/marked/marked.js";

export type { MarkedToken as Token, Tokens };

const han = String.raw`\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}`;
const ends = String.raw`\s<>"\x60“”‘’«»\u3000-\u303f\uff00-\uff20\p{Bidi_Control}`;
/**
 * Punctuation at the end belongs to the sentence, and brackets count only in pairs. Chinese has no spaces, so its
 * characters end an address unless they begin a part of it.
 */
const address = new RegExp(String.raw`^(?:https?://|www\.)(?:[^${ends}()[\]${han}]|(?<=[/=#_%+-])[${han}]+`
  + String.raw`|\([^${ends}()]*\)|\[[^${ends}[\]]*\])+(?<![.,;:!?'*~])`, "iu");

/** Leaves out the rules that would change what people type in a chat without meaning Markdown. */
class ChatTokenizer extends Tokenizer {
  override html = () => undefined;
  override tag = () => undefined;
  override def = () => undefined;
  override code = () => undefined;
  override lheading = () => undefined;

  /** In Markdown a quote takes the next line along, which in a chat is the answer. */
  override blockquote(text: string): Tokens.Blockquote | undefined {
    const quoted = /^(?: {0,3}>(?: .*)?(?:\n|$))+/.exec(text);
    return quoted ? super.blockquote(quoted[0]) : undefined;
  }

  override url(text: string): Tokens.Link | undefined {
    const raw = address.exec(text)?.[0];
    const href = /^www/i.test(text) ? `https://${raw}` : raw!;
    return raw ? { type: "link", raw, href, text: raw, tokens: [{ type: "text", raw, text: raw }] } : undefined;
  }
}

export function parse(text: string): MarkedToken[] {
  try {
    return new Lexer({ gfm: true, tokenizer: new ChatTokenizer() }).lex(text) as MarkedToken[];
  } catch { // Thousands of nested lists overflow the stack.
    return [{ type: "text", raw: text, text }];
  }
}

/** Whether the marks of a token are part of the text, as in __init__, ~5 to ~7, 2*3*4 or ¯\_(ツ)_/¯. */
export function isLiteral({ type, raw }: MarkedToken, before: MarkedToken | undefined): boolean {
  switch (type) {
    case "strong": return raw.startsWith("_");
    case "em": return raw.startsWith("_(") || /[a-z\d]$/i.test(before?.raw ?? "");
    case "del": return !raw.startsWith("~~");
    case "escape": return !/[*`~#>|]/.test(raw);
    default: return false;
  }
}

function flatten(tokens: MarkedToken[], withCode: boolean): string {
  return tokens.map((token, at) => {
    const inner = (parts: object[]) => flatten(parts as MarkedToken[], withCode);
    if (isLiteral(token, tokens[at - 1]))
      return token.raw;
    switch (token.type) {
      case "codespan": return withCode ? token.text : " ";
      case "code": return withCode ? `${token.text}\n` : " ";
      case "link": return withCode ? inner(token.tokens) : " ";
      case "escape": return token.text;
      case "list": return token.items.map(item => `${inner(item.tokens)}\n`).join("");
      case "table": return [...token.header, ...token.rows.flat()].map(cell => `${inner(cell.tokens)} `).join("");
      case "paragraph": case "heading": case "blockquote": return `${inner(token.tokens)}\n`;
      default: return "tokens" in token && token.tokens ? inner(token.tokens) : token.raw;
    }
  }).join("");
}

/** Returns the beginning of a text as one line, for previews. */
export function withoutMarkup(text: string, length: number): string {
  return flatten(parse(text.slice(0, 2 * length)), true).trim()
    .replace(/\s+/g, gap => gap.includes("\n") ? " · " : " ").slice(0, length);
}

/** Returns the words of a text that are neither code nor links. */
export function prose(text: string): string {
  return flatten(parse(text), false);
}
