import type { Texts } from "./en.js";

export type { Texts };

/** An app's own texts by language tag, such as `sv` or `pt-PT`. A function loads them when they are needed. */
export type AppTexts = Record<string, Partial<Texts> | (() => Promise<Partial<Texts>>)>;
