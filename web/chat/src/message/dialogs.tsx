// More about one message: its earlier versions, and its readers.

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
import type { MessageProps } from "./bubble.js";
import { RichText } from "./rich_text.js";

export function Versions({ conversation, message }: MessageProps) {
  const { people } = useSession();
  const { value: versions, error } = useLoad(() => conversation.versions(message.seq));
  return (
    <Dialog title={t("versions")}>
      <ErrorLine error={error} />
      <ol class="stack">
        {versions?.map((version, at) => <li key={version.seq} class="version">
          <small>{t(at ? "edited" : "original")} · {dateAndTime(version.time)}</small>
          <RichText text={summary(version, people.nameOf)} />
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
