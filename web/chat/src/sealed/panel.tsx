// The encryption of the open conversation, beside its messages.

import { Fragment, h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import type { Conversation } from "../client.js";
import type { EncryptionPanelProps } from "../parts/contract.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { ErrorLine, Form } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { isComposing } from "../ui/keyboard.js";
import { toast } from "../ui/overlays.js";
import { OwnFingerprint, Readers } from "./fingerprints.js";
import { Heading, Limits } from "./limits.js";
import { SetUp } from "./recovery.js";
import { OldMessages } from "./settings.js";

export function EncryptionPanel({ conversation, encryption: { status, group, error }, lacksOldKeys, close }:
  EncryptionPanelProps) {
  const panel = useRef<HTMLElement>(null);
  const { sealed } = conversation;
  const ready = status?.state === "ready";
  useLayoutEffect(() => panel.current!.focus(), [sealed, ready]); // Each step takes the focused button with it.
  return (
    <section class="side-panel encryption" ref={panel} tabIndex={-1} aria-label={t("endToEnd")}
      onKeyDown={event => event.key === "Escape" && !isComposing(event) && close()}>
      <div class="bar">
        <Heading />
        <IconButton icon="close" label={t("close")} onClick={close} />
      </div>
      <div class="scroller stack">
        <ErrorLine error={error} />
        {status && <SetUp status={status} />}
        {ready && !sealed && <Seal conversation={conversation} />}
        {ready && group && <>
          <p>{t("sealedLead")}</p>
          {group.outside ? <p class="notice">{t("outside")}</p>
            : <Readers group={group} direct={!!conversation.peer} />}
          <OwnFingerprint status={status} />
        </>}
        <div>
          {ready && lacksOldKeys && <OldMessages open />}
          {group && <details open={group.outside}>
            <summary>{t("repair")}</summary>
            <div class="stack"><p>{t("repairLead")}</p><Repair conversation={conversation} /></div>
          </details>}
          <details open={ready && !sealed}><summary>{t("whatIsProtected")}</summary><Limits /></details>
        </div>
      </div>
    </section>
  );
}

function Seal({ conversation }: { conversation: Conversation }) {
  const { keys } = useSession();
  return <>
    <p>{t("sealLead")}</p>
    {!conversation.peer && <p>{t("sealRoomLead")}</p>}
    <Form button={t("seal")} submit={() => keys.change(sealing => sealing.seal(conversation))} />
  </>;
}

export function Repair({ conversation }: { conversation: Conversation }) {
  const { keys } = useSession();
  return <Form button={t("repair")}
    submit={() => keys.change(sealing => sealing.repair(conversation)).then(() => toast(t("repaired")))} />;
}
