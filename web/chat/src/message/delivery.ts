// The state of an own message on its way to the readers.

import type { Entry, Said, Shown } from "../client.js";
import { clock } from "../texts/format.js";
import { t } from "../texts/index.js";

export const stateIcons =
  { refused: "alert", waiting: "clock", sent: "check", delivered: "checks", read: "checks" } as const;

/** Undefined for the messages of others. */
export function stateOf({ waiting, revising, receipt }: Shown): keyof typeof stateIcons | undefined {
  return waiting ? waiting.refused ? "refused" : "waiting" : receipt && revising ? "waiting" : receipt;
}

/** The small print of a message, for screen readers. */
export function stateText(message: Shown): string {
  const state = stateOf(message);
  const marks = (["edited", "interrupted"] as const).map(mark => mark in message && t(mark));
  return [clock(message.time), ...marks, state && t(`state_${state}`)].filter(Boolean).join(", ");
}

/** What an edit, a recall, a reaction or a vote of the outbox would have changed. */
export function changeText({ fields }: Entry, of: Shown): string {
  return fields.text ?? fields.reaction ?? fields.options?.map(at => (of as Said).poll?.options[at]).join(", ")
    ?? t("recall");
}
