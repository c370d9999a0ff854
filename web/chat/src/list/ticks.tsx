import { h } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Icon } from "../ui/icon.js";

/** The list has no receipts, so only its first rows ask for them. The others get them by push, or when opened. */
const askingRows = 5;

/** Shows how far the user's message with this seq has come. */
export function Ticks({ conversation, seq }: { conversation: Conversation; seq: number }) {
  const { list, online } = useSession();
  const [, invalidate] = useState({});
  useLayoutEffect(() => conversation.on("receipt", invalidate), []);
  const receipts = [...conversation.receipts.values()];
  const asks = online && receipts.length === 0 && list.rows().slice(0, askingRows).includes(conversation);
  useEffect(() => asks ? inBackground(conversation.loadMembers()) : undefined, [asks]);
  const state = (["read", "delivered"] as const).find(step => receipts.some(x => x[step] >= seq)) ?? "sent";
  return (
    <span class={`ticks ticks-${state}`}>
      <Icon name={state === "sent" ? "check" : "checks"} label={t(`state_${state}`)} />
    </span>
  );
}
