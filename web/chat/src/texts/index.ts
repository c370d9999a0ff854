// Looks texts up in the user's language (docs/build/texts.md).

import { filled, formOf } from "../../../client/src/internal.js";
import { chooseLocale, loadCatalogs, type Catalog } from "./catalogs.js";
import type { AppTexts } from "./contract.js";
import { en, type TextKey, type Texts } from "./en.js";
import { pseudo, pseudoLocale } from "./pseudo.js";

export { languageOf } from "./catalogs.js";
export { languages } from "./languages.js";
export type { TextKey };

type ErrorName = { [Key in keyof Texts]: Key extends `error_${infer Name}` ? Name : never }[keyof Texts];

/** These are called after each load of texts. */
export const textListeners = new Set<() => void>();

const appTexts = new Map<object, AppTexts>();
let current = { tag: "en", catalogs: [{ tag: "en", texts: en }] as Catalog[], version: 0 };
let chosen = "";
let loads = 0;

/** Loads a language, or the browser's if `wanted` has no texts. If the load fails, the present texts stay. */
export async function setLanguage(wanted: string): Promise<void> {
  chosen = wanted;
  const [version, apps] = [++loads, [...appTexts.values()]];
  const tag = chooseLocale(chosen, globalThis.navigator?.languages ?? [], apps);
  const catalogs = await loadCatalogs(tag, apps).catch(() => undefined);
  if (catalogs && version === loads)
    current = { tag, catalogs, version };
  textListeners.forEach(listener => listener());
}

const spelledOut = (texts: AppTexts | undefined) =>
  JSON.stringify(texts ?? {}, (_, value: unknown) => typeof value === "function" ? String(value) : value);

/** Sets or removes the texts of one element. An equal copy changes nothing, as React makes one in each render. */
export function setAppTexts(owner: object, texts: AppTexts | undefined): void {
  const before = appTexts.get(owner);
  if (texts)
    appTexts.set(owner, texts);
  else
    appTexts.delete(owner);
  if (spelledOut(before) !== spelledOut(texts))
    void setLanguage(chosen);
}

export function locale(): string {
  return current.tag;
}

/** Rises when the language or an app's texts change. */
export function textsVersion(): number {
  return current.version;
}

/** React Native may lack `Intl.Locale`. */
export function direction(): "ltr" | "rtl" {
  const isRtl = Intl.Locale
    ? /^(Adlm|Arab|Hebr|Nkoo|Rohg|Syrc|Thaa)$/.test(new Intl.Locale(locale()).maximize().script!)
    : /^(ar|ckb|dv|fa|he|ps|sd|ug|ur|yi)\b/.test(locale());
  return isRtl ? "rtl" : "ltr";
}

/** Puts the values in the places {0}, {1} and so on. The first value selects the plural form. */
export function t(key: TextKey, ...values: (string | number)[]): string {
  const { tag, texts } = current.catalogs.find(({ texts }) => key in texts)!;
  const text = formOf(texts[key]!, Number(values[0]), tag);
  return filled(locale() === pseudoLocale ? pseudo(text) : text, values, locale());
}

/** Adds the English texts of a part that loads on demand. Only the `t` that it returns takes their keys. */
export function withTexts<Key extends keyof Texts>(more: Pick<Texts, Key>) {
  Object.assign(en, more);
  return t as (key: TextKey | Key, ...values: (string | number)[]) => string;
}

export function hasText(key: string): key is TextKey {
  return key in en;
}

export function errorCode(error: unknown): string {
  const code = (error as { code?: unknown } | undefined)?.code;
  return typeof code === "string" ? code : "";
}

const nodesRefusals = ["this is not allowed here", "the text has a word that is not allowed here"];

/** The node's own texts are English, so errors are translated by code. */
export function errorText(error: unknown): string {
  const code = errorCode(error);
  const key = `error_${code}`;
  const { retryAfterMs, retry_after_ms } = (error ?? {}) as { retryAfterMs?: number; retry_after_ms?: number };
  const minutes = Math.ceil((retryAfterMs ?? retry_after_ms ?? 0) / 60_000);
  if (code === "too_fast" && minutes > 1 && Intl.RelativeTimeFormat)
    return t("tryAgainLater", new Intl.RelativeTimeFormat(locale())
      .format(minutes > 90 ? Math.ceil(minutes / 60) : minutes, minutes > 90 ? "hour" : "minute"));
  const { text, message = text } = (error ?? {}) as { text?: string; message?: string };
  if (code === "refused" && message && !nodesRefusals.includes(message)) // The operator's own words.
    return message;
  if (code === "restored" && message) // A revision was refused, and the user is still signed in.
    return t("restored");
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
