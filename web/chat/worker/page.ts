// Keeps one copy of the page, for a start without the node. Nothing else is cached.

const cacheName = "parley-page";

export const isPage = ({ url }: { url: string }): boolean => new URL(url).pathname === "/";

/** Asks the node first, so that an upgrade brings the new page at once. A proxy answers 5xx for a node that is down. */
export async function loadPage(event: FetchEvent): Promise<Response> {
  const answer = await fetch(event.request).catch(() => Response.error());
  if (answer.type === "error" || answer.status >= 500)
    return await caches.match("/", { cacheName, ignoreVary: true }) ?? answer;
  event.waitUntil(keep(answer.clone()));
  return answer;
}

export async function keepPage(): Promise<void> {
  await keep(await fetch("/", { redirect: "manual" }));
}

/** The copy has no address, which may end with a token or the code of a link. */
async function keep(answer: Response): Promise<void> {
  if (answer.ok)
    await (await caches.open(cacheName)).put("/", new Response(answer.body, answer));
}
