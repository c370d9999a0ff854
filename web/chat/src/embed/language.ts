// All elements of a page have one language: the first that one of them names, or else the page's.

import { setLanguage } from "../texts/index.js";

const elements = new Set<HTMLElement>();

function choose(): void {
  void setLanguage(([...elements].find(({ lang }) => lang) ?? document.documentElement).lang);
}

/** Follows the attribute `lang` of the element and of the page, until `signal` aborts. */
export function followLanguage(element: HTMLElement, signal: AbortSignal): void {
  const observer = new MutationObserver(choose);
  for (const each of [element, document.documentElement])
    observer.observe(each, { attributeFilter: ["lang"] });
  signal.addEventListener("abort", () => {
    observer.disconnect();
    elements.delete(element);
    choose();
  });
  elements.add(element);
  choose();
}
