import { h } from "preact";

import type { Reason } from "../client.js";
import { t } from "../texts/index.js";
import { Select } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import type { MenuItem } from "../ui/menu.js";
import { openOverlay, toast, useClose } from "../ui/overlays.js";

type Send = (reason: Reason, text: string) => Promise<void>;

const reasons: Reason[] = ["spam", "abuse", "threat", "sexual", "minor", "illegal", "other"];

export function reportItem(subject: "reportMessage" | "reportRoom" | "reportPerson", send: Send): MenuItem {
  return ["alert", t(subject), () => openOverlay(() => <Report title={t(subject)} send={send} />)];
}

function Report({ title, send }: { title: string; send: Send }) {
  const close = useClose();
  const submit = async (value: FormValue) => {
    await send(value("reason") as Reason, value("text").trim());
    close();
    toast(t("reported"));
  };
  return (
    <Dialog title={title}>
      <p>{t("reportLead")}</p>
      <Form button={t("sendReport")} submit={submit}>
        <Select name="reason" label={t("reason")} options={reasons.map(reason => [reason, t(`reason_${reason}`)])} />
        <Field name="text" label={t("reportText")} multiline />
      </Form>
    </Dialog>
  );
}
