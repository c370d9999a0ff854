// Keeps one copy of the page and its modules, for a start without the node. Nothing else is cached.

import { pageCache as cacheName } from "./contract.js";

export const isPage = ({ url }: { url: string }): boolean => new URL(url).pathname === "/";

export const isAsset = ({ url }: { url: string }): boolean => url.startsWith(`${location.origin}/assets/`);

/** Asks the node first, so that an upgrade brings the new page at once. A proxy answers 5xx for a node that is down. */
export async function loadPage(event: FetchEvent): Promise<Response> {
  const answer = await fetch(event.request).catch(() => Response.error());
  if (answer.type === "error" || answer.status >= 500)
    return await caches.match("/", { cacheName, ignoreVary: true }) ?? answer;
  event.waitUntil(keep(answer.clone()));
  return answer;
}

/** The name of an asset has a hash of its content, so a copy is never out of date. */
export async function loadAsset(request: Request): Promise<Response> {
  return await caches.match(request.url, { cacheName, ignoreVary: true }) ?? fetch(request);
}

export async function keepPage(): Promise<void> {
  await keep(await fetch("/", { redirect: "manual" }));
}

/** The copy has no address, which may end with a token or the code of a link. It replaces the old one when whole. */
async function keep(answer: Response): Promise<void> {
  if (!answer.ok)
    return;
  const html = await answer.text();
  const listed = (name: string) => new RegExp(`name="${name}" content="(.*?)"`).exec(html)?.[1]!.split(" ") ?? [];
  const cache = await caches.open(cacheName);
  const kept = (await cache.keys()).filter(isAsset).map(({ url }) => new URL(url).pathname);
  // The page adds the languages that it uses. Those are renewed with it.
  const isUsed = (language: string) => kept.some(path => path.split("-")[0] === language.split("-")[0]);
  const assets = [...listed("parley-offline"), ...listed("parley-languages").filter(isUsed)];
  await cache.addAll(assets.filter(path => !kept.includes(path)));
  await cache.put("/", new Response(html, answer));
  await Promise.all(kept.filter(path => !assets.includes(path)).map(path => cache.delete(path, { ignoreVary: true })));
}
