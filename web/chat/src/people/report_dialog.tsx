import { h } from "preact";

import type { Reason } from "../client.js";
import { reportReasons } from "../message/requests.js";
import type { ReportProps } from "../parts/contract.js";
import { t } from "../texts/index.js";
import { Select } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { toast, useClose } from "../ui/overlays.js";

export function Report({ subject, send, sealed }: ReportProps) {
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
        <Select name="reason" label={t("reason")}
          options={reportReasons.map(reason => [reason, t(`reason_${reason}`)])} />
        <Field name="text" label={t("reportText")} multiline />
      </Form>
    </Dialog>
  );
}
