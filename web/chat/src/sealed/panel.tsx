// The encryption of the open conversation, beside its messages.

import { Fragment, h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import type { Conversation } from "../client.js";
import type { EncryptionPanelProps } from "../parts/contract.js";
import { useSession } from "../state/session.js";
import { ErrorLine, Form } from "../ui/form.js";
import { IconButton } from "../ui/icon.js";
import { onEscape } from "../ui/keyboard.js";
import { toast } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { OwnFingerprint, Readers } from "./fingerprints.js";
import { Heading, Limits } from "./limits.js";
import { Passkeys } from "./passkeys.js";
import { OldMessages, SetUp } from "./setup.js";
import { t } from "./texts.js";

export function EncryptionPanel({ conversation, encryption: { status, group, error }, lacksOldKeys, close }:
  EncryptionPanelProps) {
  const panel = useRef<HTMLElement>(null);
  const { keys } = useSession();
  const { host } = useSurface();
  const { sealed } = conversation;
  const ready = status?.state === "ready";
  const outside = group?.outside && !status?.missed; // Unlocking comes first, and mostly ends both.
  // Each step takes the focused button with it.
  useLayoutEffect(() => panel.current!.focus(), [sealed, ready, status?.missed]);
  return (
    <section class="side-panel encryption" ref={panel} tabIndex={-1} aria-label={t("endToEnd")}
      onKeyDown={event => onEscape(event, close)}>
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
          {outside ? <p class="notice">{t("outside")}</p>
            : <Readers group={group} direct={!!conversation.peer} />}
          <OwnFingerprint status={status} />
        </>}
        <div>
          {ready && lacksOldKeys && !status.missed && keys.appSecrets === 0 && <OldMessages open />}
          {ready && host && keys.appSecrets === 0 && <Passkeys /> /* An element has no settings. */}
          {group && <details open={outside}>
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
