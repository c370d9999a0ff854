import { h } from "preact";

const charactersBefore = 40;

/** Removes case and accents, as the node's search does, and keeps each character in its place. */
function fold(text: string): string {
  return text.replace(/\p{L}/gu, letter => {
    const plain = letter.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
    return plain.length === letter.length ? plain : letter;
  });
}

/** The text from shortly before the first match, with the words marked. Words have only letters and digits. */
export function Marked({ text, words }: { text: string; words: string[] }) {
  let at = 0;
  const parts = fold(text).split(new RegExp(`(${words.map(fold).join("|") || "$^"})`))
    .map(({ length }) => text.slice(at, at += length));
  const start = [...parts[0]!];
  if (parts.length > 1 && start.length > charactersBefore)
    parts[0] = `…${start.slice(-charactersBefore).join("")}`;
  return <p class="excerpt" dir="auto">{parts.map((part, index) => index % 2 ? <mark>{part}</mark> : part)}</p>;
}
