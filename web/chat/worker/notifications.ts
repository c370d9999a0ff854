// Shows what the node pushes, and opens its conversation.

import { alone, type Subject, type WorkerNews } from "./contract.js";
import { isPage } from "./page.js";

declare const self: ServiceWorkerGlobalScope;

interface Payload extends Subject {
  title: string;
  text: string;
  badge: number;
  silent: boolean;
}

/** Also a push that cannot be read is shown: browsers end a subscription whose pushes show nothing. */
export async function show(message: PushMessageData | null): Promise<void> {
  const { user = "", conversation = "", seq = 0, kind = "test", title, text, badge, silent } = payloadOf(message);
  const data: Subject = { user, conversation, seq, kind };
  const options = { body: text, tag: conversation || kind, icon: "/parley-icon.png", silent, renotify: !silent, data };
  await alone(() => self.registration.showNotification(title || "Parley", options));
  if (badge !== undefined && "setAppBadge" in navigator)
    await navigator.setAppBadge(badge).catch(() => undefined);
  for (const page of await pages())
    page.postMessage({ what: "shown", conversation } satisfies WorkerNews);
}

export async function open(notification: Notification): Promise<void> {
  const { conversation } = notification.data as Subject;
  notification.close();
  const [page] = await pages();
  page?.postMessage({ what: "clicked", conversation } satisfies WorkerNews);
  await (page ? page.focus() : self.clients.openWindow(conversation ? `/#chat/${conversation}` : "/"));
}

function payloadOf(message: PushMessageData | null): Partial<Payload> {
  try {
    return message?.json() as Payload | null ?? {};
  } catch {
    return {};
  }
}

/** The one that last had the focus comes first. */
async function pages(): Promise<WindowClient[]> {
  return (await self.clients.matchAll({ type: "window", includeUncontrolled: true })).filter(isPage);
}
