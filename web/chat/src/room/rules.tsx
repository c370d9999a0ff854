import { Fragment, h } from "preact";

import type { Access, Retention } from "../client.js";
import type { Room } from "../state/room.js";
import { duration } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Button, Checkbox, Select } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { attempt, closeOverlays, toast } from "../ui/overlays.js";

export function accessOptions(): [Access, string][] {
  return (["closed", "by_request", "open"] as const).map(access => [access, t(`access_${access}`)]);
}

/** The usual limits, and the current one, which another client may have set. */
function limitOptions(usual: number[], current: number, label: (limit: number) => string): [number, string][] {
  return [...new Set([0, ...usual, current])].map(limit => [limit, limit ? label(limit) : t("noLimit")]);
}

/** What admins and the owner can change. */
export function Rules({ room }: { room: Room }) {
  const { conversation } = room;
  const { announcement, quiet } = room.details!;
  const save = async (value: FormValue) => {
    const [title, text] = [value("title").trim(), value("announcement").trim()];
    if (title !== conversation.title)
      await conversation.changeRoom({ title });
    if (text !== announcement)
      await conversation.changeRoom({ announcement: text });
    toast(t("saved"));
  };
  return <>
    <Form button={t("save")} submit={save}>
      <Field name="title" label={t("title")} defaultValue={conversation.title} required />
      <Field name="announcement" label={t("announcement")} defaultValue={announcement} multiline />
    </Form>
    <hr />
    <Checkbox label={t("quiet")} checked={quiet} change={on => attempt(room.change({ quiet: on }))} />
    {room.isOwner && <OwnerRules room={room} />}
  </>;
}

function OwnerRules({ room }: { room: Room }) {
  const { conversation } = room;
  const { access, keep } = room.details!;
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
      <Select label={t("keepFor")} value={keep.seconds} change={limit("seconds")}
        options={limitOptions([1, 7, 30, 365].map(days => days * 86_400), keep.seconds, duration)} />
      <Select label={t("keepAtMost")} value={keep.messages} change={limit("messages")}
        options={limitOptions([100, 1000, 10_000], keep.messages, count => t("lastMessages", count))} />
    </>}
    <hr />
    <Button icon="trash" kind="warning" label={t("dissolve")} action={dissolve} />
  </>;
}
