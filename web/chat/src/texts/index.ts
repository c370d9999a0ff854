// Looks texts up in the user's language. To add a language, translate en.ts and list the file here.

import { preferences } from "../state/preferences.js";
import { en, type TextKey, type Texts } from "./en.js";
import { pseudo, pseudoLocale } from "./pseudo.js";
import { zh } from "./zh.js";

export type { TextKey };

type ErrorName = { [Key in TextKey]: Key extends `error_${infer Name}` ? Name : never }[TextKey];

export const languages: Record<string, Texts> = { en, zh };

const languageOf = (tag: string) => tag.split("-")[0]!;

/** Keeps the browser's region where it fits the language, for the formats of dates. */
export function locale(): string {
  const chosen = preferences.language;
  const fits = (tag: string) => chosen ? languageOf(tag) === chosen : languageOf(tag) in languages;
  return navigator.languages.find(tag => /^[a-z\d-]+$/i.test(tag) && fits(tag)) ?? (chosen || "en");
}

export function direction(): "ltr" | "rtl" {
  return /^(ar|fa|he|ur)\b/.test(locale()) ? "rtl" : "ltr";
}

/** Puts the values in the places {0}, {1} and so on. The first value selects the plural form. */
export function t(key: TextKey, ...values: (string | number)[]): string {
  const tag = locale();
  const texts: Texts = languages[languageOf(tag)] ?? en;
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
