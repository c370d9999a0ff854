import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Conversation, ConversationInfo, Said } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { isAttended } from "../state/attention.js";
import { isMuted } from "../state/chat_list.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { notify, playSound } from "./notifications.js";

const linesKept = 5;

function alerts({ alert, mentions, mention_all }: Said, info: ConversationInfo | undefined, user: string): boolean {
  const level = info?.notify ?? "all";
  return !isMuted(info) && alert !== "none"
    && (level === "all" || (level === "mentions" && Boolean(mention_all || mentions?.includes(user))));
}

/** Reports the messages of others: to screen readers, by notification and by sound. */
export function Announcer({ open }: { open: Conversation | undefined }) {
  const session = useSession();
  const { chat, people: { nameOf } } = session;
  const [lines, setLines] = useState<{ text: string; expires?: number }[]>([]);
  const shown = useUnexpired(lines);
  useLayoutEffect(() => chat.on("message", message => {
    const { sender, seq, expires } = message;
    const conversation = chat.conversation(message.conversation);
    const { info, peer, title } = conversation;
    const inSight = conversation === open && isAttended();
    const wanted = alerts(message, info, chat.user) && seq > (info?.read ?? 0); // Live messages have no seq.
    if (sender === chat.user || session.people.isBlocked(sender) || !(inSight || wanted))
      return;
    const author = peer || inSight || !title ? nameOf(sender) : t("authorInRoom", nameOf(sender), title);
    const text = summary(message, nameOf) + (message.interrupted ? ` (${t("interrupted")})` : "");
    setLines(before => [...before, { text: t("authorAndText", author, text), expires }].slice(-linesKept));
    if (!inSight)
      playSound();
    if (!session.push.works)
      notify(author, { body: text, tag: conversation.id }, () => openChat(conversation, seq));
  }), [open]);
  return (
    <div class="offscreen" role="log" aria-live="polite">{shown.map(line => <p key={line}>{line.text}</p>)}</div>
  );
}
