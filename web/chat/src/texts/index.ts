// Looks texts up in the user's language. To add a language, translate en.ts and list the file here.

import { redraw } from "../state/redraw.js";
import { en, type TextKey, type Texts } from "./en.js";
import { pseudo, pseudoLocale } from "./pseudo.js";

export type { TextKey };

type ErrorName = { [Key in TextKey]: Key extends `error_${infer Name}` ? Name : never }[TextKey];

export const languages: Record<string, { name: string; load: () => Promise<Texts> }> = {
  en: { name: "English", load: () => Promise.resolve(en) },
  zh: { name: "中文", load: async () => (await import("./zh.js")).zh },
};

let current: { tag: string; texts: Texts } = { tag: "en", texts: en };
let wanted = "";

export const languageOf = (tag: string): string => tag.split("-")[0]!;

/**
 * Loads a language, or the browser's if `chosen` is empty. It keeps the browser's region where that fits, for the
 * formats of dates. If the texts cannot be loaded, the present ones stay.
 */
export async function setLanguage(chosen: string): Promise<void> {
  const fits = (tag: string) => chosen ? languageOf(tag) === chosen : languageOf(tag) in languages;
  const tag = wanted = navigator.languages.find(tag => /^[a-z\d-]+$/i.test(tag) && fits(tag)) ?? (chosen || "en");
  const texts = await (languages[languageOf(tag)] ?? languages.en!).load().catch(() => undefined);
  if (texts && tag === wanted)
    current = { tag, texts };
  redraw();
}

export function locale(): string {
  return current.tag;
}

export function direction(): "ltr" | "rtl" {
  return /^(ar|fa|he|ur)\b/.test(locale()) ? "rtl" : "ltr";
}

/** Puts the values in the places {0}, {1} and so on. The first value selects the plural form. */
export function t(key: TextKey, ...values: (string | number)[]): string {
  const { tag, texts } = current;
  const entry = texts[key];
  const text = typeof entry === "string" ? entry
    : entry[new Intl.PluralRules(tag).select(Number(values[0]))] ?? entry.other;
  return (tag === pseudoLocale ? pseudo(text) : text).replace(/\{(\d)\}/g, (_, at: number) => String(values[at]));
}

export function hasText(key: string): key is TextKey {
  return key in en;
}

export function errorCode(error: unknown): string {
  const code = (error as { code?: unknown } | undefined)?.code;
  return typeof code === "string" ? code : "";
}

/** The node's own texts are English, so errors are translated by code. */
export function errorText(error: unknown): string {
  const code = errorCode(error);
  const key = `error_${code}`;
  const { retryAfterMs, retry_after_ms } = (error ?? {}) as { retryAfterMs?: number; retry_after_ms?: number };
  const minutes = Math.ceil((retryAfterMs ?? retry_after_ms ?? 0) / 60_000);
  if (code === "too_fast" && minutes > 1)
    return t("tryAgainLater", new Intl.RelativeTimeFormat(locale())
      .format(minutes > 90 ? Math.ceil(minutes / 60) : minutes, minutes > 90 ? "hour" : "minute"));
  const { text, message = text } = (error ?? {}) as { text?: string; message?: string };
  if (code === "refused" && message && message !== "this is not allowed here") // The operator's own words.
    return message;
  return hasText(key) ? t(key) : t("errorOther") + (code && ` (${code})`);
}

/** An error of the page itself, which has a text like those of the node. */
export function pageError(code: ErrorName): Error {
  return Object.assign(new Error(code), { code });
}

/** For `catch`, where a code has another meaning than its usual text. */
export const reworded = (codes: Record<string, ErrorName>) => (error: unknown): never => {
  const code = codes[errorCode(error)];
  throw code ? pageError(code) : error;
};
