// Looks texts up in the user's language. To add a language, translate all English files, and list the result here.

import { redraw } from "../state/redraw.js";
import { en, type TextKey, type Texts } from "./en.js";
import { pseudo, pseudoLocale } from "./pseudo.js";

export type { TextKey };

type ErrorName = { [Key in keyof Texts]: Key extends `error_${infer Name}` ? Name : never }[keyof Texts];

/** The texts of a part join these when the part loads. */
const english = en as Texts;

export const languages: Record<string, { name: string; load: () => Promise<Texts> }> = {
  en: { name: "English", load: () => Promise.resolve(english) },
  zh: { name: "中文", load: async () => (await import("./zh.js")).zh },
};

let current: { tag: string; texts: Texts } = { tag: "en", texts: english };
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

/** Adds the English texts of a part that loads on demand. Only the `t` that it returns takes their keys. */
export function withTexts<Key extends keyof Texts>(more: Pick<Texts, Key>) {
  Object.assign(english, more);
  return t as (key: TextKey | Key, ...values: (string | number)[]) => string;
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
  const action = code === "forbidden" && /^you lack the permission '\w+', to (.+)/.exec(message ?? "")?.[1];
  if (action)
    return t("lacksPermission", action);
  if (code === "no_keys" && message?.includes("no device"))
    return t("error_no_device");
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
