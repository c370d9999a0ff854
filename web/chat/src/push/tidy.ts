// Browsers get no push when a notification is out of date, so the open page closes it and corrects the badge.

import { useLayoutEffect } from "preact/hooks";

import type { Subject } from "../../worker/contract.js";
import type { Chat, ConversationInfo, ParleyError } from "../client.js";
import { account } from "../state/account.js";
import { inBackground, throttle } from "../state/background.js";
import { openChat } from "../state/route.js";
import { useSession, type Session } from "../state/session.js";
import { locale } from "../texts/index.js";
import { closeOverlays } from "../ui/overlays.js";
import { onWorkerNews, setBadge, shownNotifications } from "./browser.js";
import type { Push } from "./push.js";

const ringMicros = 45_000_000;
/** Timers stand still while the machine sleeps. */
const longestWaitMs = 60_000;

/** Follows the worker and the chats while push works. */
export function usePush(): void {
  const session = useSession();
  const { online } = session;
  const push = account.push!;
  useLayoutEffect(() => push.refresh(), [locale()]);
  useLayoutEffect(() => onWorkerNews(({ what, conversation }) => {
    if (what === "clicked" && conversation) {
      closeOverlays();
      openChat(session.chat.conversation(conversation));
    }
  }), [session]);
  useLayoutEffect(() => push.works ? keepTidy(session, push) : undefined, [session, push.works, online]);
}

/** Returns the function that stops it. */
function keepTidy({ chat, list }: Session, push: Push): () => void {
  /** By conversation: when its notification ends, by the node's clock. One that is missing has to be looked at. */
  const ends = new Map<string, Promise<number>>();
  let timer = 0;
  let stopped = false;

  const closeEnded = async () => {
    const waits = await Promise.all((await shownNotifications()).map(async notification => {
      const subject = notification.data as Subject;
      if (!ends.has(subject.conversation))
        ends.set(subject.conversation, endOf(chat, subject));
      const end = ends.get(subject.conversation)!;
      const wait = (await end - chat.now()) / 1000;
      if (wait <= 0 && end === ends.get(subject.conversation)) // Else a newer one may have taken its place.
        notification.close();
      return wait > 0 ? wait : Infinity;
    }));
    clearTimeout(timer);
    if (Math.min(...waits) < Infinity)
      timer = window.setTimeout(tidySoon, Math.min(...waits, longestWaitMs));
  };
  const correctBadge = async () => {
    const badge = await chat.badge();
    if (push.works && list.loaded)
      await setBadge(Math.min(badge, list.unread)); // The node counts a moment after the user has read.
  };
  const tidySoon = throttle(500, () => stopped || inBackground(Promise.all([closeEnded(), correctBadge()])));
  const changed = (conversation: string) => {
    ends.delete(conversation);
    tidySoon();
  };

  const stops = [chat.on("change", ({ id }) => changed(id)), onWorkerNews(news => changed(news.conversation))];
  tidySoon();
  return () => {
    stopped = true;
    stops.forEach(stop => stop());
  };
}

/** A call lasts although it is read, until the user has read something later. */
async function endOf(chat: Chat, { user, conversation: id, seq, kind }: Subject): Promise<number> {
  if (user !== chat.user || !id)
    return Infinity;
  const conversation = chat.conversation(id);
  try {
    const { read } = conversation.info ?? await chat.request<ConversationInfo>("read", { conversation: id, seq: 0 });
    if (kind === "ring" ? read > seq : read >= seq)
      return 0;
    const message = conversation.last?.seq === seq ? conversation.last : await conversation.load(seq);
    return message?.type !== "message" ? 0 : kind === "ring" ? message.time + ringMicros : message.expires ?? Infinity;
  } catch (error) {
    return (error as ParleyError).retryable || chat.state.name !== "online" ? Infinity : 0;
  }
}
