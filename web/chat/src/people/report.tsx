import { h } from "preact";

import type { Reason } from "../client.js";
import { t } from "../texts/index.js";
import { Select } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import type { MenuItem } from "../ui/menu.js";
import { openOverlay, toast, useClose } from "../ui/overlays.js";

type Subject = "reportMessage" | "reportRoom" | "reportPerson";
type Send = (reason: Reason, text: string) => Promise<void>;

const reasons: Reason[] = ["spam", "abuse", "threat", "sexual", "minor", "illegal", "other"];

export function reportItem(subject: Subject, send: Send, sealed = false): MenuItem {
  return ["alert", t(subject), () => openOverlay(() => <Report subject={subject} send={send} sealed={sealed} />)];
}

function Report({ subject, send, sealed }: { subject: Subject; send: Send; sealed: boolean }) {
  const close = useClose();
  const submit = async (value: FormValue) => {
    await send(value("reason") as Reason, value("text").trim());
    close();
    toast(t("reported"));
  };
  return (
    <Dialog title={t(subject)}>
      <p>{t("reportLead")}</p>
      {sealed && <p class="notice">{t(subject === "reportMessage" ? "discloses_message" : "discloses_chat")}</p>}
      <Form button={t("sendReport")} submit={submit}>
        <Select name="reason" label={t("reason")} options={reasons.map(reason => [reason, t(`reason_${reason}`)])} />
        <Field name="text" label={t("reportText")} multiline />
      </Form>
    </Dialog>
  );
}
