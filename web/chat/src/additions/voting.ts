import type { Conversation, Poll, Said } from "../client.js";
import { dateAndTime } from "../texts/format.js";
import { reworded } from "../texts/index.js";
import { t } from "./texts.js";

/** Adds an option to the user's vote, or takes it out. Returns false if the poll allows no further one. */
export function toggleVote(conversation: Conversation, { seq, poll, tally }: Said, option: number) {
  const [votes, chosen] = [poll!.votes ?? 1, tally?.chosen ?? []];
  const next = chosen.includes(option) ? chosen.filter(x => x !== option) : [...votes > 1 ? chosen : [], option];
  return next.length <= votes && conversation.vote(seq, next).catch(reworded({ too_late: "poll_ended" }));
}

/** The small print of a poll. */
export function pollFacts({ votes = 1, ends }: Poll, hasEnded: boolean): string {
  return hasEnded ? t("pollEnded")
    : [votes > 1 && t("chooseUpTo", votes), ends && t("until", dateAndTime(ends))].filter(Boolean).join(" · ");
}
