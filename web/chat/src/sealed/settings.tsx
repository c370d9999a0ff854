import { Fragment, h } from "preact";

import { t } from "../texts/index.js";
import { ErrorLine } from "../ui/form.js";
import { OwnFingerprint } from "./fingerprints.js";
import { useSealing } from "./hooks.js";
import { Heading, Limits } from "./limits.js";
import { EnterKey, NewKey, SetUp } from "./recovery.js";

export function EncryptionSettings() {
  const { value: status, error } = useSealing(sealing => sealing.keys());
  return <>
    <Heading />
    <ErrorLine error={error} />
    {status && <SetUp status={status} />}
    {status?.state === "ready" && <>
      <p>{t("keys_ready")}</p>
      <OwnFingerprint status={status} />
    </>}
    <div>
      {status?.state === "ready" && <>
        <OldMessages />
        <details><summary>{t("replaceKey")}</summary><div class="stack"><NewKey replace /></div></details>
      </>}
      <details><summary>{t("whatIsProtected")}</summary><Limits /></details>
    </div>
  </>;
}

export function OldMessages({ open = false }) {
  return (
    <details open={open}>
      <summary>{t("oldMessages")}</summary>
      <div class="stack"><p>{t("oldMessagesLead")}</p><EnterKey /></div>
    </details>
  );
}
