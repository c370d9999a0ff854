import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { logLine } from "../texts/summary.js";
import { More } from "../ui/controls.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { t } from "./texts.js";

/** What was done to people in a room, newest first. */
export function Log({ room }: { room: Room }) {
  const { people: { nameOf } } = useSession();
  const [pages, setPages] = useState(1);
  const { value, error } = useLoad(async () => {
    let all = await room.conversation.log();
    for (let count = 1; count < pages && all.next; ++count) {
      const { messages, next } = await room.conversation.log(all.next);
      all = { messages: [...all.messages, ...messages], next };
    }
    return all;
  }, [pages, room.version]);
  return <>
    <small>{t("logHint")}</small>
    <ErrorLine error={error} />
    <ol class="stack" tabIndex={0} aria-label={t("log")}>
      {value?.messages.map(entry => <li key={entry.seq} class="version">
        <small>{dateAndTime(entry.time)}</small>{logLine(entry, nameOf)}
      </li>)}
    </ol>
    {value?.next && <More count={value.messages.length} load={() => setPages(pages + 1)} />}
  </>;
}
