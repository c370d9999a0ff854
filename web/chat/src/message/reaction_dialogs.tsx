import { h } from "preact";

import { PersonRow } from "../people/avatar.js";
import { t } from "../texts/index.js";
import { Button, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { attempt, useClose } from "../ui/overlays.js";
import { useResponses } from "./changes.js";
import type { MessageProps } from "./props.js";
import { signOf } from "./reactions.js";

export function Reactors({ conversation, message: { seq } }: MessageProps) {
  const { value = [], error } = useResponses(conversation, seq, () => conversation.reactions(seq));
  return (
    <Dialog title={t("reactors")}>
      <ErrorLine error={error} />
      <LongList items={value} row={reactor =>
        <PersonRow key={reactor.user} user={reactor.user}>
          <span class="signs">{reactor.with.map(signOf).join(" ")}</span>
        </PersonRow>} />
    </Dialog>
  );
}

/** A click removes the latest reaction of its kind. */
export function ReactionRemover({ conversation, message: { seq, reactions = {} } }: MessageProps) {
  const close = useClose();
  return (
    <Dialog title={t("removeReaction")}>
      <div class="buttons">
        {Object.keys(reactions).map(reaction => <Button key={reaction} label={signOf(reaction)}
          action={() => attempt(conversation.recallReaction(seq, reaction).then(close))} />)}
      </div>
    </Dialog>
  );
}
