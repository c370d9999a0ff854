// Finds the addresses that people write without a scheme: bob@example.org and example.org/docs.

import { joined } from "./patterns.js";

/** A site needs one of these endings and a path, because Node.js/Deno and README.md look like sites too. */
const endings = /com|org|net|edu|gov|info|io|dev|app|ai|co|me|eu|uk|de|fr|es|pt|br|it|nl|be|ch|at|ca|au|jp|cn/;
const host = /(?:[a-z\d-]+\.)+/u;
const mailbox = joined`\w[\w.+'-]{0,63}@${host}[a-z]{2,}(?![\w@-]|[.:][\w/~])`;
const page = joined`${host}${endings}/${/[\p{sc=Latin}\w/.,:;~%+=&?#@-]|\(\w*\)/u}*(?<![.,:;?])`;
const address = joined`(?<!${/[\p{sc=Latin}\p{sc=Cyrillic}\w.+@:/\\-]/u})(${mailbox}|${page})`;

/** Cuts a text at its addresses, which get an `href`. */
export function cutAtAddresses(text: string): { text: string; href?: string }[] {
  return text.split(address).map((part, at) =>
    at % 2 ? { text: part, href: (part.includes("/") ? "https://" : "mailto:") + part } : { text: part });
}
