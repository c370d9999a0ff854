// marked's lexer, with the rules of a chat. No HTML is made from its tokens, and the HTML in a text stays text.

import { Lexer, Tokenizer, type MarkedToken, type Tokens } from "../../../vendor/marked/marked.js";
import { joined } from "./patterns.js";

export type { MarkedToken as Token, Tokens };

/** The scripts that put no spaces around marks. */
export const han = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;
const hanOrItsPunctuation = joined`${han}|[\u3000-\u303f\uff00-\uff20]`;
const inAddress = /[^\s<>"`“”‘’«»\u3000-\u303f\uff00-\uff20\p{Bidi_Control}]/u;
const inBrackets = joined`\((?:(?![()])${inAddress})*\)|\[(?:(?![[\]])${inAddress})*\]`;
/**
 * Punctuation at the end belongs to the sentence, and brackets count only in pairs. Chinese has no spaces, so its
 * characters end an address unless they begin a part of it.
 */
const addressPart = joined`(?![()[\]]|${han})${inAddress}|(?<=[/=#_%+-])${han}+|${inBrackets}`;
const address = joined`^${/(?:https?:\/\/|www\.)/iu}${addressPart}+(?<![.,;:!?'*~])`;

export const textToken = (raw: string): Tokens.Text => ({ type: "text", raw, text: raw });

/** Leaves out the rules that would change what people type in a chat without meaning Markdown. */
class ChatTokenizer extends Tokenizer {
  override html = () => undefined;
  override tag = () => undefined;
  override def = () => undefined;
  override code = () => undefined;
  override lheading = () => undefined;

  /** In Markdown a quote takes the next line along, which in a chat is the answer. "> 5" compares. */
  override blockquote(text: string): Tokens.Blockquote | undefined {
    const quoted = /^(?! *> +\p{Sc}?\d(?!\d*\. ))(?: {0,3}>(?: .*)?(?:\n|$))+/u.exec(text);
    return quoted ? super.blockquote(quoted[0]) : undefined;
  }

  /** Backticks need no end, because a growing message has none yet. Tildes without an end are an ornament. */
  override fences(text: string): Tokens.Code | undefined {
    return /^ *~(?![^]*\n *~~~+ *(?:\n|$))/.test(text) ? undefined : super.fences(text);
  }

  override emStrong(text: string, masked: string, before?: string): Tokens.Em | Tokens.Strong | undefined {
    const pair = this.pairInHan(/^\*\*(?!\s)[^*\n]+(?<!\s)\*\*/, text, masked);
    return pair ? { type: "strong", ...pair } : super.emStrong(text, masked, before);
  }

  override del(text: string, masked: string, before?: string): Tokens.Del | undefined {
    const pair = this.pairInHan(/^~~(?!\s)[^~\n]+(?<!\s)~~/, text, masked);
    return pair ? { type: "del", ...pair } : super.del(text, masked, before);
  }

  override url(text: string): Tokens.Link | undefined {
    const raw = address.exec(text)?.[0];
    const href = /^www/i.test(text) ? `https://${raw}` : raw!;
    return raw ? { type: "link", raw, href, text: raw, tokens: [textToken(raw)] } : undefined;
  }

  /**
   * Markdown wants a space beside a mark that touches punctuation, which `**注意：**明天` cannot have. `masked` is the
   * paragraph without its code and links, and ends where `rest` ends.
   */
  private pairInHan(pair: RegExp, rest: string, masked: string) {
    const start = masked.length - rest.length;
    const length = pair.exec(masked.slice(start))?.[0].length;
    if (!length || !hanOrItsPunctuation.test(masked.slice(Math.max(0, start - 1), start + length + 1)))
      return undefined;
    const text = rest.slice(2, length - 2);
    return { raw: rest.slice(0, length), text, tokens: this.lexer.inlineTokens(text) };
  }
}

export function lex(text: string): MarkedToken[] {
  try {
    return new Lexer({ gfm: true, tokenizer: new ChatTokenizer() }).lex(text) as MarkedToken[];
  } catch { // Thousands of nested lists overflow the stack.
    return [textToken(text)];
  }
}
