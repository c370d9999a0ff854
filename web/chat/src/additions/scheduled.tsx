// The dialogs that schedule a message, and that list and cancel such messages.

import { h } from "preact";
import { useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useScheduled } from "../conversation/scheduled.js";
import { useLoadTitles } from "../list/titles.js";
import type { WritingProps } from "../parts/contract.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { errorText, reworded } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine, Field, Form, type FormValue } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { attempt, useClose } from "../ui/overlays.js";
import { t } from "./texts.js";

const hourMs = 3_600_000;
const yearMs = 365 * 24 * hourMs;

/** The value of an input for a local date and time. */
const localValue = (ms: number) => new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toJSON().slice(0, 16);

export function NewScheduled({ conversation, text, contentOf, done }: WritingProps) {
  const close = useClose();
  const [now] = useState(Date.now);
  const submit = async (value: FormValue) => {
    await conversation.schedule(contentOf(value("text").trim()), new Date(value("at")))
      .catch(reworded({ too_many: "too_many_scheduled" }));
    done();
    close();
  };
  return (
    <Dialog title={t("sendLater")}>
      <Form button={t("schedule")} submit={submit}>
        <Field name="text" label={t("message")} defaultValue={text} multiline required autofocus />
        <Field name="at" label={t("sendAt")} type="datetime-local" defaultValue={localValue(now + hourMs)}
          min={localValue(now)} max={localValue(now + yearMs)} required />
      </Form>
    </Dialog>
  );
}

/** Without a conversation it lists those of all. */
export function ScheduledList({ conversation }: { conversation?: Conversation }) {
  const session = useSession();
  const { chat, people } = session;
  const { value, error, reload } = useScheduled(conversation);
  useLoadTitles(value);
  return (
    <Dialog title={t("scheduledMessages")}>
      <ErrorLine error={error} />
      {value?.length === 0 && <Empty text={t("noScheduled")} />}
      <LongList items={[...value ?? []].sort((a, b) => a.at - b.at)} row={item => {
        const { scheduled, at, message, refusal, reason } = item;
        const to = chat.conversation(item.conversation);
        return (
          <li key={`${to.id} ${scheduled}`} class="person scheduled">
            <div class="lines">
              <strong>{[dateAndTime(at), !conversation && session.titleOf(to)].filter(Boolean).join(" · ")}</strong>
              <p dir="auto">{message && summary(message, people.nameOf)}</p>
              {refusal && <p class="error">{t("notSent", errorText({ code: refusal, text: reason }))}</p>}
            </div>
            <IconButton icon="trash" label={t(refusal ? "delete" : "unschedule")}
              onClick={() => attempt(to.unschedule(scheduled).finally(reload))} />
          </li>
        );
      }} />
    </Dialog>
  );
}
