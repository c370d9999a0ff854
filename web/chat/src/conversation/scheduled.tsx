// The line above the composer that leads to the user's scheduled messages.

import { h } from "preact";
import { useEffect } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useParts } from "../parts/contract.js";
import { openPart } from "../parts/on_demand.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { useLoad } from "../ui/hooks.js";
import { Icon } from "../ui/icon.js";

/** Loads those of one conversation or of all, and again when one has a new state. */
export function useScheduled(conversation?: Conversation) {
  const { chat, online } = useSession();
  const loaded = useLoad(() => (conversation ?? chat).scheduled(), [online]);
  useEffect(() => chat.on("scheduled", loaded.reload), []);
  return loaded;
}

export function ScheduledLink({ conversation }: { conversation: Conversation }) {
  const parts = useParts();
  const { value = [] } = useScheduled(conversation);
  const isRefused = value.some(item => item.refusal);
  return value.length === 0 ? null : (
    <button class={isRefused ? "link scheduled-link refused" : "link scheduled-link"}
      onClick={() => openPart(parts.additions(), ({ ScheduledList }) => <ScheduledList conversation={conversation} />)}>
      <Icon name={isRefused ? "alert" : "clock"} />{t(isRefused ? "scheduledRefused" : "scheduledCount", value.length)}
    </button>
  );
}
