// The words that `labels` overrides. By default they come from the chat's texts.

import { listOf, t } from "../shared.js";

export interface Labels {
  attach: string;
  cancel: string;
  delivered: string;
  discard: string;
  edit: string;
  edited: string;
  latest: string;
  message: string;
  noConversations: string;
  notSent: (reason: string) => string;
  offline: string;
  read: string;
  readOnly: string;
  recall: string;
  recallForAll: string;
  replies: (count: number) => string;
  reply: string;
  retry: string;
  sealed: string;
  send: string;
  sent: string;
  thread: string;
  tooLarge: (name: string) => string;
  tooLong: string;
  typing: (names: string[]) => string;
  unread: (count: number) => string;
  waiting: string;
}

export const defaultLabels = (): Labels => ({
  attach: t("attach"),
  cancel: t("cancel"),
  delivered: t("state_delivered"),
  discard: t("delete"),
  edit: t("edit"),
  edited: t("edited"),
  latest: t("toLatest"),
  message: t("message"),
  noConversations: t("noChats"),
  notSent: reason => t("notSent", reason),
  offline: t("offline"),
  read: t("state_read"),
  readOnly: t("mayNotWrite"),
  recall: t("delete"),
  recallForAll: t("recall"),
  replies: count => t("replyCount", count),
  reply: t("reply"),
  retry: t("retry"),
  sealed: t("encrypted"),
  send: t("send"),
  sent: t("state_sent"),
  thread: t("replyInThread"),
  tooLarge: name => t("authorAndText", name, t("error_too_large")),
  tooLong: t("error_too_large"),
  typing: names => t("typing", names.length, listOf(names)),
  unread: count => t("unreadCount", count),
  waiting: t("state_waiting"),
});
