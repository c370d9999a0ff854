// All screens of an app have one language, as all elements of a page do.

import { useLayoutEffect, useState, useSyncExternalStore } from "react";

import type { Texts } from "../../../chat/src/texts/contract.js";
import { setAppTexts, setLanguage, textListeners, textsVersion } from "../shared.js";

/** English with the phone's region, which decides how times and numbers are written. */
const english = `en${/-[A-Z]{2}\b/.exec(new Intl.DateTimeFormat().resolvedOptions().locale)?.[0] ?? ""}`;

void setLanguage(english); // The screens also work without a <ChatLook>.

function followTexts(listener: () => void): () => void {
  textListeners.add(listener);
  return () => void textListeners.delete(listener);
}

/** Loads the language, and returns a number that rises when its texts have changed. */
export function useLanguage(lang: string | undefined, texts: Partial<Texts> | undefined): number {
  const [owner] = useState({});
  // With an empty catalog, a language that the chat lacks still decides the formats and the direction.
  useLayoutEffect(() => setAppTexts(owner, (lang ?? texts) ? { [lang ?? "en"]: texts ?? {} } : undefined),
    [lang, texts]);
  useLayoutEffect(() => () => setAppTexts(owner, undefined), []);
  useLayoutEffect(() => {
    if (!lang)
      return;
    void setLanguage(lang);
    return () => void setLanguage(english);
  }, [lang]);
  return useSyncExternalStore(followTexts, textsVersion);
}
