// Mentions and their places in a text. The node's twin is schema/client/mentions.cpp.

import { maxSpanBytes } from "../limits.js";
import { fromUtf8 } from "../util/utf8.js";
import type { Content, MentionSpan } from "./types.js";

/** A piece of a text. With `user` it is a mention: the @ and the name as it was written. */
export interface TextPart {
  text: string;
  user?: string;
}

type Text = Pick<Content, "text" | "mention_spans">;

const bytesOf = (text = "") => new TextEncoder().encode(text);
const derivedMention = /(@u-[a-z2-7]{26})(?![a-z\d])/;
const atSign = 0x40;

/** Returns `mentions`, and then the users of the spans that are not among them. */
export const mentionedIn = ({ mentions, mention_spans }: Content): string[] | undefined =>
  mention_spans?.[0] ? [...new Set([...mentions ?? [], ...mention_spans.map(x => x.user)])] : mentions;

/** Returns the spans that a node would accept at their places in the text. */
export function fittingSpans({ text, mention_spans = [] }: Text): MentionSpan[] {
  const bytes = bytesOf(text);
  let from = 0;
  return mention_spans.filter(({ offset, length }) => {
    const end = offset + length;
    const fits = offset >= from && bytes[offset] === atSign && Number.isInteger(length) && length > 1
      && length <= maxSpanBytes && end <= bytes.length && (bytes[end]! & 0xc0) !== 0x80;
    from = fits ? end : from;
    return fits;
  });
}

/** Cuts a text at its mentions. An @ with a derived name is a mention also without a span, unless a / precedes it. */
export function textParts(x: Text): TextPart[] {
  const bytes = bytesOf(x.text);
  let from = 0;
  const before = (end?: number) => fromUtf8(bytes.subarray(from, end)).split(derivedMention)
    .map((text, i, all) => i % 2 && !all[i - 1]!.endsWith("/") ? { text, user: text.slice(1) } : { text });
  const parts = fittingSpans(x).flatMap(({ user, offset, length }) =>
    [...before(offset), { text: fromUtf8(bytes.subarray(offset, from = offset + length)), user }]);
  return [...parts, ...before()].filter(part => part.text);
}

/** The reverse of `textParts`: returns the text with its spans, for `send` and `edit`. */
export function fromParts(parts: TextPart[]): Text {
  let end = 0;
  const spans = parts.flatMap(({ text, user }) => {
    const offset = end;
    end += bytesOf(text).length;
    return user ? { user, offset, length: end - offset } : [];
  });
  return { text: parts.map(part => part.text).join(""), ...spans[0] && { mention_spans: spans } };
}

/** Returns the text with the display names of mentioned users. Those that `nameOf` lacks stay as written. */
export const withCurrentNames = (x: Text, nameOf: (user: string) => string | undefined): string =>
  textParts(x).map(({ text, user }) => {
    const name = user && nameOf(user);
    return name ? `@${name}` : text;
  }).join("");
