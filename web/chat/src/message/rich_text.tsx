import { h } from "preact";

const code = /```[^]+?```|`[^`\n]+`/;
/** Punctuation at the end belongs to the sentence. Parentheses count only in pairs. */
const link = /https?:\/\/(?:[^\s<>"`()\u3000-\u303f\uff00-\uff20]|\([^\s()]*\))+(?<![.,;:!?'])/;
const mention = /@[\w.-]*\w/;
const token = new RegExp(`(${code.source}|${link.source}|${mention.source})`);

/** Text with links, `code`, mentions and line breaks. */
export function RichText({ text, mentions, tabIndex }: { text: string; mentions?: string[]; tabIndex?: number }) {
  const render = (part: string) => {
    if (part.startsWith("```"))
      return <code class="block">{part.slice(3, -3).replace(/^\n/, "")}</code>;
    if (part.startsWith("`"))
      return <code>{part.slice(1, -1)}</code>;
    if (part.startsWith("@"))
      return mentions?.includes(part.slice(1).toLowerCase()) ? <b>{part}</b> : part;
    return <a href={part} target="_blank" rel="noopener noreferrer" tabIndex={tabIndex}>{part}</a>;
  };
  return <span class="text" dir="auto">{text.split(token).map((part, at) => at % 2 ? render(part) : part)}</span>;
}
