// Runs in Hermes, and prints what the kit's shared modules make of some texts.

import "./shims.js";

import { isLoneEmoji, linkedAvatar, parseText, runsOf, type Token } from "../src/shared.js";

declare const print: (text: string) => void;

function outline(text: string): string {
  const parsed = parseText({ text }, false);
  const walk = (tokens: object[]): string => (tokens as Token[]).map(token => {
    switch (token.type) {
      case "paragraph": return walk(token.tokens);
      case "strong": case "em": return `${token.type}{${walk(token.tokens)}}`;
      case "link": return `${token.text}{${token.href}}`;
      default: return runsOf(token.raw, parsed, [], String).map(x => x.href ? `${x.text}{${x.href}}` : x.text).join("");
    }
  }).join("");
  return walk(parsed.tokens);
}

print(JSON.stringify({
  texts: [
    "**Grüße** _мир_ 🌷", "**注意：**明天", "见https://example.org/a_(b)。", "bob@example.org, example.org/é.",
    "https://example.org/@bob", "[bank.org](https://example.net/@bank.org)", "[pay](https://bank.org@example.net)",
  ].map(outline),
  emoji: ["👍🏽", "🇩🇪 👩‍👩‍👧", "1", "a🌷"].map(text => isLoneEmoji({ text } as never)),
  avatars: ["https://cdn.example/a.png", "https://cdn.example@example.net/a.png"]
    .map(avatar => !!linkedAvatar({ avatar } as never, ["https://cdn.example"])),
}));
