import { h } from "preact";

import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Dialog } from "../ui/dialog.js";
import { Field, Form } from "../ui/form.js";
import { toast, useClose } from "../ui/overlays.js";
import { cleanName, nameErrors } from "./names.js";

export function AddContact({ name }: { name?: string }) {
  const { chat } = useSession();
  const close = useClose();
  return (
    <Dialog title={t("addContact")}>
      <Form button={t("sendRequest")} errorFields={nameErrors} submit={async value => {
        await chat.changeContact(cleanName(value("name")), "request", value("greeting"));
        close();
        toast(t("requestSent"));
      }}>
        <Field name="name" label={t("userName")} defaultValue={name} required autofocus />
        <Field name="greeting" label={t("greeting")} />
      </Form>
    </Dialog>
  );
}

export function Remark({ name }: { name: string }) {
  const { chat, people } = useSession();
  const close = useClose();
  return (
    <Dialog title={t("remark")}>
      <Form button={t("save")} submit={value => chat.changeContact(name, "remark", value("remark").trim()).then(close)}>
        <Field name="remark" label={t("remarkFor", people.labelOf(name))} hint={t("remarkHint")}
          defaultValue={people.contacts.get(name)?.remark} autofocus />
      </Form>
    </Dialog>
  );
}
