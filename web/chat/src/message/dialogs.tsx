// More about one message: its earlier versions and its readers.

import { h } from "preact";

import { PersonRow } from "../people/avatar.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { useChanges } from "./changes.js";
import { useUnexpired } from "./expiry.js";
import type { MessageProps } from "./props.js";
import { RichText } from "./rich_text.js";

export function Versions({ conversation, message: { seq, edited } }: MessageProps) {
  const { people: { nameOf } } = useSession();
  const { value: messages, error, reload } = useLoad(() => conversation.versions(seq));
  useChanges(conversation, changed => changed === seq && reload(), reload);
  const shown = useUnexpired(messages).filter(x => x.type !== "tombstone"); // Late members see only newer ones.
  return (
    <Dialog title={t("versions")}>
      <ErrorLine error={messages && shown.length === 0 ? { code: "unknown_message" } : error} />
      <ol class="stack">
        {shown.map(message => <li key={message.seq} class="version" aria-current={message.seq === edited}>
          <small><bdi>{nameOf(message.sender)}</bdi> · {dateAndTime(message.time)}</small>
          <RichText text={summary(message, nameOf)} />
        </li>)}
      </ol>
    </Dialog>
  );
}

export function Readers({ conversation, message }: MessageProps) {
  const { value, error } = useLoad(() => conversation.readers(message.seq));
  return (
    <Dialog title={t("readers")}>
      <ErrorLine error={error} />
      <p role="status">{value && t("readCount", value.read, value.members, value.delivered)}</p>
      <LongList items={value?.readers ?? []} row={name => <PersonRow key={name} user={name} />} />
    </Dialog>
  );
}
