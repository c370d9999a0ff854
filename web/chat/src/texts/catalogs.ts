// Chooses a language, and loads the catalogs in which its texts are looked up.

import type { AppTexts, Texts } from "./contract.js";
import { languages } from "./languages.js";
import { pseudoLocale } from "./pseudo.js";

export interface Catalog {
  /** The language whose plural rules apply. */
  tag: string;
  texts: Partial<Texts>;
}

export const languageOf = (tag: string): string => tag.split("-")[0]!;

/** Returns the tag as `Intl` writes it, or "" if it is malformed. Servers often write `pt_BR`. */
function canonical(tag: string): string {
  try {
    return Intl.getCanonicalLocales(tag.replace(/_/g, "-"))[0]!;
  } catch {
    return "";
  }
}

/** Returns an app's texts for a tag: those of `pt-PT` before those of `pt`. `pt` alone takes any region's last. */
function sourcesFor(tag: string, apps: AppTexts[]) {
  const fit = (other: string) =>
    `${tag}-`.startsWith(`${other}-`) ? other.length : Number(!(tag in languages) && languageOf(other) === tag);
  return apps.flatMap(app => Object.entries(app)).map(([other, source]) => ({ fit: fit(canonical(other)), source }))
    .filter(({ fit }) => fit > 0).sort((a, b) => b.fit - a.fit).map(({ source }) => source);
}

/** Returns `chosen` if there are texts for it, else the browser's first such tag. The browser adds a missing region. */
export function chooseLocale(chosen: string, browser: readonly string[], apps: AppTexts[]): string {
  const [wanted, own] = [canonical(chosen), browser.map(canonical)];
  return [...own.filter(tag => languageOf(tag) === wanted), wanted, ...own]
    .find(tag => tag && (languageOf(tag) in languages || sourcesFor(tag, apps).length > 0)) ?? "en";
}

const isEntry = (entry: unknown) => typeof entry === "string"
  || ("other" in Object(entry) && Object.values(entry as object).every(form => typeof form === "string"));

/** Leaves out what is malformed or fails to load, and tells the app's developer. */
async function loadOfApp(tag: string, source: AppTexts[string]): Promise<Partial<Texts>> {
  try {
    const entries = Object.entries(typeof source === "function" ? await source() : source);
    for (const [key] of entries.filter(([, entry]) => !isEntry(entry)))
      console.error(`parley-chat: the text '${key}' for ${tag} must be a string, or plural forms with 'other'`);
    return Object.fromEntries(entries.filter(([, entry]) => isEntry(entry)));
  } catch (error) {
    console.error(`parley-chat: the texts for ${tag} could not be loaded`, error);
    return {};
  }
}

/** Returns the catalogs in the order of lookup: the app's, the chat's, and then both in English. */
export function loadCatalogs(locale: string, apps: AppTexts[]): Promise<Catalog[]> {
  const tags = locale === pseudoLocale ? ["en"] : languageOf(locale) === "en" ? [locale] : [locale, "en"];
  return Promise.all(tags.flatMap(tag =>
    [...sourcesFor(tag, apps).map(source => loadOfApp(tag, source)), languages[languageOf(tag)]?.load()]
      .map(async texts => ({ tag, texts: await texts ?? {} }))));
}
