import { h } from "preact";
import { useState } from "preact/hooks";

import type { WritingProps } from "../parts/contract.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { pageError } from "../texts/index.js";
import { Checkbox } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { useClose } from "../ui/overlays.js";
import { t } from "./texts.js";

const [minOptions, maxOptions] = [2, 20];
const maxOptionBytes = 128;

const sizeOf = (text: string) => new TextEncoder().encode(text).length;

/** Typing into the last answer adds another field. The poll goes through the outbox like any message. */
export function NewPoll({ conversation, text, contentOf, done }: WritingProps) {
  const { server } = useSession();
  const close = useClose();
  const [length, setLength] = useState(minOptions);
  const names = Array.from({ length }, (_, at) => `option${at}`);
  const optionsIn = (value: FormValue) => names.map(name => value(name).trim()).filter(Boolean);
  const submit = (value: FormValue) => {
    const [question, options] = [value("question").trim(), optionsIn(value)];
    if (sizeOf(question) > server.max_text_bytes || options.some(option => sizeOf(option) > maxOptionBytes))
      return Promise.reject(pageError("too_large"));
    const poll = { options, votes: value("several") ? options.length : 1 };
    inBackground(conversation.send({ ...contentOf(question), poll }));
    done();
    return Promise.resolve(close());
  };
  return (
    <Dialog title={t("newPoll")}>
      <Form button={t("send")} submit={submit}
        ready={value => value("question").trim() !== "" && optionsIn(value).length >= minOptions}>
        <Field name="question" label={t("question")} defaultValue={text} multiline autofocus />
        {names.map((name, at) => <Field key={name} name={name} label={t("pollOption", at + 1)}
          onInput={() => setLength(Math.min(Math.max(length, at + 2), maxOptions))} />)}
        <Checkbox name="several" label={t("severalVotes")} />
        <small>{t("votesAreOpen")}</small>
      </Form>
    </Dialog>
  );
}
