import { pageCache } from "../../worker/contract.js";
import { ignore } from "../client.js";

/**
 * Adds each language that the page loads to the service worker's copy, which has none by itself. The worker cannot
 * do that: it does not see the requests of a first visit.
 */
export function keepLoadedLanguages(): void {
  const paths = document.querySelector<HTMLMetaElement>("meta[name=parley-languages]")!.content.split(" ");
  const missing = new Set(paths.map(path => location.origin + path));
  if ("caches" in window)
    new PerformanceObserver(list => {
      for (const { name } of list.getEntries())
        if (missing.delete(name))
          caches.open(pageCache).then(cache => cache.add(name)).catch(ignore);
    }).observe({ type: "resource", buffered: true });
}
