// All emoji, with their names and keywords. Until they are loaded, the common ones stand in.

import { redraw } from "../state/redraw.js";
import { languageOf, locale } from "../texts/index.js";
import { commonEmoji } from "./common.js";

export interface Emoji {
  emoji: string;
  /** As in Unicode's order: 0 are faces, and 9 flags. */
  group?: number;
  /** For :name:. */
  names: string[];
  /** From light to dark. */
  tones: string[];
  /** In English and in the user's language, each behind a space. */
  words: string;
}

const wordTables: Record<string, (() => Promise<{ default: string }>) | undefined> = {
  zh: () => import("../parts/emoji_zh.js"),
};

const byName = new Map(commonEmoji);
const commonNames = (emoji: string) => [...commonEmoji].flatMap(([name, other]) => other === emoji ? name : []);
const common = [...new Set(commonEmoji.values())];
let all: Emoji[] = common.map(emoji => ({ emoji, names: commonNames(emoji), tones: [], words: "" }));
let loadedFor = "";

/** A failure leaves the emoji as they are. */
export async function loadEmoji(): Promise<void> {
  const language = languageOf(locale());
  if (loadedFor === language)
    return;
  loadedFor = language;
  try {
    const [english, own] = await Promise.all([import("../parts/emoji_en.js"), wordTables[language]?.()]);
    const translated = own?.default.split("\n") ?? [];
    const canShow = fontCheck();
    all = english.default.split("\n").map((line, at) => {
      const [emoji = "", group, names = "", tones, words] = line.split("|");
      return {
        emoji, group: Number(group), names: [...commonNames(emoji), ...names.split(" ")],
        tones: tones ? tones.split(" ") : [], words: ` ${words} ${translated[at] ?? ""}`,
      };
    }).filter(({ emoji }) => canShow(emoji));
    all.forEach(({ emoji, names }) => names.forEach(name => byName.has(name) || byName.set(name, emoji)));
    redraw();
  } catch {
    loadedFor = "";
  }
}

/** A font that lacks a recent emoji draws a box or several pictures, which have another width. */
function fontCheck(): (emoji: string) => boolean {
  const context = new OffscreenCanvas(1, 1).getContext("2d")!;
  const { width } = context.measureText("😀");
  return emoji => !/[\u200d\u{1f6d6}-\u{1f6df}\u{1fa70}-\u{1faff}]/u.test(emoji)
    || Math.abs(context.measureText(emoji).width - width) < width / 10;
}

export function emojiNamed(name: string): string | undefined {
  return byName.get(name);
}

/** Without a group it returns the common ones. */
export function emojiIn(group?: number): Emoji[] {
  return group === undefined ? common.flatMap(emoji => all.find(item => item.emoji === emoji) ?? [])
    : all.filter(item => item.group === group);
}

/** Names that begin with the filter come first, the shorter the earlier. Each word must begin a keyword otherwise. */
export function findEmoji(filter: string): Emoji[] {
  const words = filter.toLowerCase().split(/[:\s]+/).filter(Boolean);
  const start = words.join("_");
  const rank = (item: Emoji) => Math.min(...item.names.map(name => name.startsWith(start) ? name.length : Infinity),
    words.every(word => item.words.includes(/^\w/.test(word) ? ` ${word}` : word)) ? 1000 : Infinity);
  return all.map(item => ({ item, rank: rank(item) })).filter(({ rank }) => rank < Infinity)
    .sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** Replaces :name: outside of code. */
export function replaceEmojiNames(text: string): string {
  return text.replace(/```[^]*?```|`[^`]*`|(?<![\w/]):([\w+-]+):(?!\w)/g,
    (found, name: string) => byName.get(name) ?? found);
}
