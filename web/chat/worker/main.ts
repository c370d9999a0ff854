// The chat's service worker. It never logs in, because that would replace the connection of the tabs.

import { open, show } from "./notifications.js";
import { isAsset, isPage, keepPage, loadAsset, loadPage } from "./page.js";

declare const self: ServiceWorkerGlobalScope;

self.addEventListener("install", event => event.waitUntil(Promise.allSettled([self.skipWaiting(), keepPage()])));

self.addEventListener("fetch", event => {
  if (event.request.mode === "navigate" && isPage(event.request))
    event.respondWith(loadPage(event));
  else if (isAsset(event.request))
    event.respondWith(loadAsset(event.request));
});

self.addEventListener("push", event => event.waitUntil(show(event.data)));

self.addEventListener("notificationclick", event => event.waitUntil(open(event.notification)));
