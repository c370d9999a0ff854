// The layout of generated files.

import { basename } from "node:path";

const lineLength = 120;

export const heading = (source: string): string =>
  `// Generated from ${basename(source)} by \`npm run generate\`. Do not edit.\n`;

/** Fills lines with the items. Each line begins with `prefix`. */
function fill(prefix: string, items: string[]): string[] {
  const lines: string[] = [];
  for (const item of items)
    if (lines.length && lines.at(-1)!.length + item.length < lineLength)
      lines[lines.length - 1] += ` ${item}`;
    else
      lines.push(prefix + item);
  return lines;
}

export const block = (head: string, items: string[], tail: string, indent = 2): string =>
  [head, ...fill(" ".repeat(indent), items), tail, ""].join("\n");

/** Each paragraph begins a line. Without paragraphs there is no comment. */
export function docComment(paragraphs: string[], indent = ""): string {
  const texts = paragraphs.flatMap(x => x.replaceAll("*/", "*\\/").split("\n")).filter(x => x);
  const short = `${indent}/** ${texts[0]} */\n`;
  if (texts.length < 2 && short.length <= lineLength)
    return texts.length ? short : "";
  return [`${indent}/**`, ...texts.flatMap(x => fill(`${indent} * `, x.split(" "))), `${indent} */\n`].join("\n");
}
