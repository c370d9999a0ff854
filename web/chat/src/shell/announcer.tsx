import { h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

import { isMuted, onChange, unexpired, type Conversation, type ConversationInfo, type Said } from "../client.js";
import { useUnexpired } from "../message/expiry.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { useSurface } from "../ui/surface.js";

const linesKept = 5;

export type Alert =
  (news: { author: string; text: string; conversation: Conversation; seq: number; inSight: boolean }) => void;

/** A reply that stands only in its thread alerts only those whom it mentions. */
function alerts({ alert, apart, mentions, mention_all }: Said, info: ConversationInfo | undefined, user: string) {
  const level = info?.notify ?? "all";
  return !isMuted(info) && alert !== "none"
    && ((level === "all" && !apart) || (level !== "none" && Boolean(mention_all || mentions?.includes(user))));
}

/** Reports the messages of others to screen readers, and to `alert`. */
export function Announcer({ open, alert }: { open: Conversation | undefined; alert?: Alert }) {
  const surface = useSurface();
  const session = useSession();
  const { chat, people: { nameOf } } = session;
  const [lines, setLines] = useState<{ text: string; expires?: number }[]>([]);
  const shown = useUnexpired(lines);
  const announced = useRef<unknown>(undefined);
  const announce = (message: Said) => {
    const { sender, seq, expires } = message;
    const conversation = chat.conversation(message.conversation);
    const { info, peer, title } = conversation;
    const inSight = conversation === open && surface.attended;
    const wanted = alerts(message, info, chat.user) && seq > (info?.read ?? 0); // Live messages have no seq.
    if (sender === chat.user || session.people.isBlocked(sender) || !(inSight || wanted))
      return;
    if (surface.layout === "chat" ? conversation !== open : surface.layout === "list") // Another element has it.
      return;
    const people = [session.people.awaitProfile(sender), session.people.awaitBlocks()];
    const stopFollowing = onChange(chat, conversation, change => {
      if (change.seq === seq)
        message = change.apply(message) as Said;
    });
    announced.current = Promise.allSettled([announced.current, ...people]).then(() => { // In the order of arrival.
      stopFollowing();
      if (message.type !== "message" || session.people.isBlocked(sender) || !unexpired(chat, [message])[0])
        return;
      const author = peer || inSight || !title ? nameOf(sender) : t("authorInRoom", nameOf(sender), title);
      const text = summary(message, nameOf) + (message.interrupted ? ` (${t("interrupted")})` : "");
      setLines(before => [...before, { text: t("authorAndText", author, text), expires }].slice(-linesKept));
      alert?.({ author, text, conversation, seq, inSight });
    });
  };
  useLayoutEffect(() => chat.on("message", announce), [open]);
  useLayoutEffect(() => open?.on("watched", messages =>
    surface.attended && messages.slice(-linesKept).forEach(x => x.type === "message" && announce(x))), [open]);
  useLayoutEffect(() => chat.on("removed", () => setLines([])), []); // A line may be of that conversation.
  return (
    <div class="offscreen" role="log" aria-live="polite">{shown.map(line => <p key={line}>{line.text}</p>)}</div>
  );
}
