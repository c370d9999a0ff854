// The chat's service worker.
