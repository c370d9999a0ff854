// The gallery, and the page around each of its scenes.

import { readFileSync } from "node:fs";

const goods = ["🪴 Pilea, 14 €", "🌵 Cactus, 9 €", "🌷 Tulips, 12 €", "🌿 Basil, 4 €", "🌴 Palm, 39 €", "🌹 Rose, 8 €"]
  .map(text => text.replace(/(\S+) (.*)/, "<div><span>$1</span>$2</div>")).join("");
const shop = `<div class="page"><h1>Fern &amp; Pot</h1><p>Plants, brought to your door.</p>
  <div class="goods">${goods}</div></div>`;

export const scenes = [
  { name: "team", title: "Team messenger", lead: "One tag and one colour." },
  { name: "support", title: "Support bubble", lead: "A launcher in the corner of any page.", around: shop },
  { name: "desk", title: "Visitors", lead: "The first message creates a guest and a ticket.", around: shop },
  { name: "market", title: "Marketplace inbox", lead: "The app draws the rows, the header and its offers." },
  { name: "assistant", title: "Assistant", lead: "The app has its own header, button and text. Answers grow." },
];

const read = (name: string) => readFileSync(`examples/gallery/${name}`, "utf8");

const page = (title: string, content: string) => `<!doctype html><html lang="en"><title>${title}</title>
  <meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
  <link rel="icon" href="data:,"><style>${read("style.css")}</style><main aria-label="${title}">${content}</main>`;

/** Returns the pages by path. `rooms` has the ids for the names in capitals that the scenes use. */
export function pages(nodeUrl: string, rooms: Record<string, string>): Record<string, string> {
  const sourceOf = (name: string) => `<script type="module" src="${nodeUrl}/parley-chat-1.js"></script>\n`
    + read(`${name}.html`).replace(/\w+_ROOM/, room => rooms[room]!);
  const sections = scenes.map(({ name, title, lead }) => `<h2>${title}</h2>
    <p>${lead} <a href="/${name}">Open it alone</a></p><iframe src="/${name}" title="${title}"></iframe>
    <pre tabindex="0">${sourceOf(name).replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</pre>`);
  return {
    "/": page("Parley gallery", `<div class="page"><h1>One chat, five apps</h1>
      <p>Each is live, and its source stands below it.</p>${sections.join("")}</div>`),
    ...Object.fromEntries(scenes.map(({ name, title, around = `<h1 class="unseen">${title}</h1>` }) =>
      [`/${name}`, page(title, around + sourceOf(name))])),
  };
}
