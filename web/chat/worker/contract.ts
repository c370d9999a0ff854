// What the service worker and the page know of each other.

/** The `data` of a notification. A test notification has an empty `conversation`. */
export interface Subject {
  user: string;
  conversation: string;
  seq: number;
  kind: "message" | "mention" | "ring" | "deleted" | "test";
}

/** The worker tells pages that it has shown the notification of a conversation, or that the user has clicked it. */
export interface WorkerNews {
  what: "shown" | "clicked";
  conversation: string;
}
