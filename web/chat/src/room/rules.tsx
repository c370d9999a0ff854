import { Fragment, h } from "preact";

import type { Retention, Role } from "../client.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { accessOptions, secondsOptions } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Button, Checkbox, Select } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { attempt, closeOverlays, openOverlay, toast } from "../ui/overlays.js";
import { RoomPicture } from "./picture.js";
import { Wave } from "./wave.js";

const roles: Role[] = ["member", "admin", "owner"];

/** The usual limits, and the current one, which another client may have set. */
function limitOptions(current: number): [number, string][] {
  return [...new Set([0, 100, 1000, 10_000, current])]
    .map(limit => [limit, limit ? t("lastMessages", limit) : t("noLimit")]);
}

/** What admins and the owner can change. */
export function Rules({ room }: { room: Room }) {
  const { hasAdditions } = useSession();
  const { conversation } = room;
  const { announcement, quiet, access, inviters, slow, newcomers } = room.details!;
  const save = async (value: FormValue) => {
    const [title, text] = [value("title").trim(), value("announcement").trim()];
    if (title !== conversation.title)
      await conversation.changeRoom({ title });
    if (text !== announcement)
      await conversation.changeRoom({ announcement: text });
    toast(t("saved"));
  };
  return <>
    {hasAdditions && <RoomPicture conversation={conversation} />}
    <Form button={t("save")} submit={save}>
      <Field name="title" label={t("title")} defaultValue={conversation.title} required />
      <Field name="announcement" label={t("announcement")} defaultValue={announcement} multiline />
    </Form>
    <hr />
    <Checkbox label={t("quiet")} checked={quiet} change={on => attempt(room.change({ quiet: on }))} />
    <Select label={t("slow")} value={slow} options={secondsOptions("off", [5, 30, 60, 300, 3600], slow)}
      change={value => attempt(room.change({ slow: value }))} />
    <Select label={t("newcomers")} value={newcomers} options={secondsOptions("off", [60, 600, 3600, 86_400], newcomers)}
      change={value => attempt(room.change({ newcomers: value }))} />
    <Select label={t("inviters")} value={inviters} options={roles.map(role => [role, t(`inviters_${role}`)])}
      change={value => attempt(room.change({ inviters: value }))} />
    <div class="buttons">
      {access !== "closed"
        && <Button label={t("closeEntrance")} action={() => attempt(room.change({ access: "closed" }))} />}
      <Button icon="ban" kind="warning" label={t("endWave")} action={() => openOverlay(() => <Wave room={room} />)} />
    </div>
    {room.isOwner && <OwnerRules room={room} />}
  </>;
}

function OwnerRules({ room }: { room: Room }) {
  const { conversation } = room;
  const { access, keep, history, members_mention_all } = room.details!;
  const limit = (which: keyof Retention) => (value: number) => {
    const action = () => room.change({ keep: { ...keep, [which]: value } });
    if (value > 0 && value < (keep[which] || Infinity))
      confirmAction({ title: t("deleteOld"), text: t("deleteOldWarning"), action });
    else
      attempt(action());
  };
  const dissolve = () => confirmAction({
    title: t("dissolve"), text: t("dissolveWarning"), phrase: conversation.title,
    action: () => conversation.changeRoom({ dissolve: true }).then(closeOverlays),
  });
  return <>
    <Select label={t("access")} value={access} options={accessOptions()}
      change={value => attempt(room.change({ access: value }))} />
    {conversation.info?.kind !== "live" && <>
      {!room.conversation.sealed
        && <Checkbox label={t("shareHistory")} hint={t("shareHistoryHint")}
          checked={history === "shared"} change={on => attempt(room.change({ history: on ? "shared" : "joined" }))} />}
      <Checkbox label={t("membersMentionAll")} checked={members_mention_all ?? false}
        change={on => attempt(room.change({ members_mention_all: on }))} />
      <Select label={t("keepFor")} value={keep.seconds} change={limit("seconds")}
        options={secondsOptions("noLimit", [1, 7, 30, 365].map(days => days * 86_400), keep.seconds)} />
      <Select label={t("keepAtMost")} value={keep.messages} change={limit("messages")}
        options={limitOptions(keep.messages)} />
    </>}
    <hr />
    <Button icon="trash" kind="warning" label={t("dissolve")} action={dissolve} />
  </>;
}
