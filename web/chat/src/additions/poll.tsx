// The answers of a poll in its message, and the list of its voters.

import { h } from "preact";

import { allowedActions } from "../message/allowed.js";
import { useResponses } from "../message/changes.js";
import { useUnexpired } from "../message/expiry.js";
import type { ActiveProps, MessageProps } from "../message/props.js";
import { PersonRow } from "../people/avatar.js";
import { useSession } from "../state/session.js";
import { listOf, numeral } from "../texts/format.js";
import { LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { Icon } from "../ui/icon.js";
import { attempt, openOverlay, toast } from "../ui/overlays.js";
import { t } from "./texts.js";
import { pollFacts, toggleVote } from "./voting.js";

export function Poll(props: ActiveProps) {
  const mayVote = allowedActions(useSession(), props.room, props.message).react;
  const { conversation, message: { poll, tally }, tabIndex } = props;
  const { options, votes = 1, ends } = poll!;
  const { counts = [], voters = 0, chosen = [] } = tally ?? {};
  const hasEnded = useUnexpired([{ expires: ends }]).length === 0 || Boolean(tally?.ended);
  const isClosed = hasEnded || !mayVote || conversation.sealed;
  const toggle = (option: number) => {
    const sent = toggleVote(conversation, props.message, option);
    return sent ? attempt(sent) : toast(t("chooseUpTo", votes));
  };
  return (
    <div class="poll">
      {options.map((option, at) =>
        <button key={at} class="option" tabIndex={tabIndex} aria-pressed={chosen.includes(at)} disabled={isClosed}
          style={{ "--share": `${100 * (counts[at] ?? 0) / (voters || 1)}%` }} onClick={() => toggle(at)}>
          <Icon name="check" />
          <bdi>{option}</bdi>
          <b role="img" aria-label={t("voteCount", counts[at] ?? 0)}>{numeral(counts[at] ?? 0)}</b>
        </button>)}
      <small>
        {voters > 0 && <button class="link" tabIndex={tabIndex} onClick={() => openOverlay(() => <Votes {...props} />)}>
          {t("voterCount", voters)}
        </button>}
        {pollFacts(poll!, hasEnded)}
      </small>
    </div>
  );
}

function Votes({ conversation, message: { seq, poll } }: MessageProps) {
  const { value = [], error } = useResponses(conversation, seq, () => conversation.votes(seq));
  return (
    <Dialog title={t("votes")}>
      <ErrorLine error={error} />
      <LongList items={value} row={({ user, chosen = [] }) =>
        <PersonRow key={user} user={user} note={listOf(chosen.map(at => poll!.options[at]!))} />} />
    </Dialog>
  );
}
