import { h } from "preact";
import { useState } from "preact/hooks";

import type { Chat, Conversation, HistoryPage } from "../client.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { attempt } from "../ui/overlays.js";

/** The node counts mentions and does not say where they are, so this reads the history until it finds one. */
async function findMention(chat: Chat, { id }: Conversation, after: number): Promise<number | undefined> {
  for (let from = after + 1; ;) {
    const { messages, more } = await chat.request<HistoryPage>("history", { conversation: id, from, limit: 256 });
    const found = messages.find(item => item.type === "message" && item.sender !== chat.user
      && (item.mention_all || item.mentions?.includes(chat.user)));
    if (found || !more || messages.length === 0)
      return found?.seq;
    from = messages.at(-1)!.seq + 1;
  }
}

/** Leads from one unread mention to the next. */
export function MentionButton({ conversation, go }: { conversation: Conversation; go: (seq: number) => void }) {
  const { chat } = useSession();
  const [visited, setVisited] = useState<number[]>([]);
  const { read = 0, mentions = 0 } = conversation.info ?? {};
  const left = mentions - visited.filter(seq => seq > read).length;
  const jump = async () => {
    const seq = await findMention(chat, conversation, Math.max(read, ...visited));
    setVisited(seq ? [...visited, seq] : Array<number>(mentions).fill(conversation.info!.head));
    if (seq)
      go(seq);
  };
  return left > 0 ? <IconButton icon="at" label={t("toMention")} badge={left} onClick={() => attempt(jump())} /> : null;
}
