// The recovery key: making one, entering it on another device, and replacing it.

import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import type { KeysStatus } from "../client.js";
import { useSession } from "../state/session.js";
import { reworded, t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { Button, Checkbox, useInitialFocus } from "../ui/controls.js";
import { Field, Form } from "../ui/form.js";
import { toast } from "../ui/overlays.js";
import { Groups } from "./groups.js";

const reword = reworded({ malformed: "wrong_recovery_key", too_many_devices: "too_many_keys" });

/** The next step towards keys on this device. Nothing if it has them. */
export function SetUp({ status: { state } }: { status: KeysStatus }) {
  if (state === "ready")
    return null;
  if (state === "unavailable")
    return <p class="notice">{t("keys_unavailable")}</p>;
  if (state === "none")
    return <NewKey />;
  return <>
    <p>{t(`keys_${state}`)}</p>
    <EnterKey />
    <details><summary>{t("lostKey")}</summary><div class="stack"><NewKey replace /></div></details>
  </>;
}

export function EnterKey() {
  const { keys } = useSession();
  const errorFields = { wrong_recovery_key: "key" };
  return (
    <Form button={t("unlock")} errorFields={errorFields} submit={async (value, form) => {
      await keys.change(sealing => sealing.setUp(value("key"))).catch(reword);
      form.reset();
      toast(t("keysReady"));
    }}>
      <Field name="key" label={t("recoveryKey")} hint={t("recoveryKeyHint")} required />
    </Form>
  );
}

/** The key is shown before it is used, so that a lost answer loses no key. */
export function NewKey({ replace = false }) {
  const { keys } = useSession();
  const [key, setKey] = useState("");
  const shown = useInitialFocus([key]);
  if (!key)
    return <>
      <p>{t(replace ? "replaceKeyWarning" : "createKeyLead")}</p>
      <Form button={t(replace ? "replaceKey" : "createKey")} danger={replace}
        submit={async () => setKey((await keys.module()).newRecoveryKey())} />
    </>;
  const use = async () => {
    await keys.change(sealing => sealing.setUp(key, { replace })).catch(reword);
    setKey("");
    toast(t("keysReady"));
  };
  return (
    <section class="stack" ref={shown} aria-label={t("recoveryKey")}>
      <p>{t("saveKeyLead")}</p>
      <Groups kind="recovery-key" text={key} />
      <Button icon="copy" label={t("copyKey")} action={() => copy(key)} />
      <Form button={t("continue")} ready={value => value("saved") !== ""} submit={use}>
        <Checkbox name="saved" label={t("keySaved")} />
      </Form>
    </section>
  );
}
