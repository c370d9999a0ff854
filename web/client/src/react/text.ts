import { useMemo } from "react";

import type { Message } from "../index.js";
import { enLines, filled, formOf, lineOf, type LineKey, type Plural, type Wording } from "../internal.js";
import { useNames } from "./people.js";

export interface MessageTextOptions {
  /** The language tag of `texts`, for plurals, lists and durations. By default English. */
  lang?: string;
  /** By the keys of docs/reference/texts.md. Missing ones are English. */
  texts?: Partial<Record<LineKey, string | Plural>>;
}

/** Returns a function that words any message as the chat does. A hidden or expired message gives "". */
export function useMessageText({ lang = "en", texts }: MessageTextOptions = {}): (message: Message) => string {
  const { nameOf } = useNames();
  return useMemo(() => {
    const t: Wording["t"] = (key, ...values) =>
      filled(formOf(texts?.[key] ?? enLines[key], Number(values[0]), texts?.[key] ? lang : "en"), values, lang);
    return message => lineOf(message, { t, nameOf, locale: lang });
  }, [nameOf, lang, texts]);
}
