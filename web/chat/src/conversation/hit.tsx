import { h, type ComponentChildren } from "preact";

import type { Message } from "../client.js";
import { useSession } from "../state/session.js";
import { shortTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { preview, summary } from "../texts/summary.js";

const charactersBefore = 40;
/** A longer text keeps its Markdown, which could take long to read. */
const maxParsed = 1000;

export function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
}

/** A message in a list of results. `title` names its chat, in a list that has several. */
export function MessageHit({ message, title, words = [], open, children }:
  { message: Message; title?: string; words?: string[]; open: () => void; children?: ComponentChildren }) {
  const { people: { nameOf } } = useSession();
  const author = nameOf(message.sender);
  const text = summary(message, nameOf);
  const found = words.length > 0 && message.text ? { ...message, summary: undefined } : message; // It has the words.
  return (
    <li>
      <button class="row hit" onClick={open}>
        <div class="lines">
          <div>
            <strong>{title && title !== author ? t("authorInRoom", author, title) : author}</strong>
            <time>{shortTime(message.time)}</time>
          </div>
          <Marked text={text.length > maxParsed ? text : preview(found, nameOf, maxParsed)} words={words} />
          {children}
        </div>
      </button>
    </li>
  );
}

/** Removes case and accents, as the node's search does, and keeps each character in its place. */
function fold(text: string): string {
  return text.replace(/\p{L}/gu, letter => {
    const plain = letter.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
    return plain.length === letter.length ? plain : letter;
  });
}

/** The text from shortly before the first match, with the words marked. Words have only letters and digits. */
function Marked({ text, words }: { text: string; words: string[] }) {
  let at = 0;
  const parts = fold(text).split(new RegExp(`(${words.map(fold).join("|") || "$^"})`))
    .map(({ length }) => text.slice(at, at += length));
  const start = [...parts[0]!];
  if (parts.length > 1 && start.length > charactersBefore)
    parts[0] = `…${start.slice(-charactersBefore).join("")}`;
  return <p class="excerpt" dir="auto">{parts.map((part, index) => index % 2 ? <mark>{part}</mark> : part)}</p>;
}
