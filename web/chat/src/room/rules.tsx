import { Fragment, h } from "preact";

import type { Permission, Retention, Role } from "../client.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { accessOptions, secondsOptions } from "../texts/format.js";
import { Button, Checkbox, Select } from "../ui/controls.js";
import { confirmAction } from "../ui/dialog.js";
import { Field, Form, type FormValue } from "../ui/form.js";
import { attempt, closeOverlays, openOverlay, toast } from "../ui/overlays.js";
import { RoomPicture } from "./picture.js";
import { t } from "./texts.js";
import { Wave } from "./wave.js";

const roles: Role[] = ["member", "admin", "owner"];

/** The usual limits, and the current one, which another client may have set. */
function limitOptions(current: number): [number, string][] {
  return [...new Set([0, 100, 1000, 10_000, current])]
    .map(limit => [limit, limit ? t("lastMessages", limit) : t("noLimit")]);
}

/** The node sends the values of these rules only with the list of members. */
const rulePermissions: Permission[] = ["quiet", "pace", "close", "set_access", "share_history", "set_retention"];

export function mayManage(room: Room): boolean {
  return room.may("rename") || room.may("announce") || room.may("dissolve")
    || (!!room.details && (mayEndWave(room) || rulePermissions.some(permission => room.may(permission))));
}

function mayEndWave(room: Room): boolean {
  return room.may("ban") && room.may("see_log") && (room.details!.access === "closed" || room.may("close"));
}

/** The settings of a room that the user can change. */
export function Rules({ room }: { room: Room }) {
  const { hasAdditions } = useSession();
  const { conversation, announcement, details } = room;
  const [mayRename, mayAnnounce] = [room.may("rename"), room.may("announce")];
  const save = async (value: FormValue) => {
    const [title, text] = [value("title").trim(), value("announcement").trim()];
    if (mayRename && title !== conversation.title)
      await conversation.changeRoom({ title });
    if (mayAnnounce && text !== announcement)
      await conversation.changeRoom({ announcement: text });
    toast(t("saved"));
  };
  const dissolve = () => confirmAction({
    title: t("dissolve"), text: t("dissolveWarning"), phrase: conversation.title,
    action: () => conversation.changeRoom({ dissolve: true }).then(closeOverlays),
  });
  return <>
    {hasAdditions && mayRename && <RoomPicture conversation={conversation} />}
    {(mayRename || mayAnnounce) && <Form button={t("save")} submit={save}>
      {mayRename && <Field name="title" label={t("title")} defaultValue={conversation.title} required />}
      {mayAnnounce && <Field name="announcement" label={t("announcement")} defaultValue={announcement} multiline />}
    </Form>}
    <hr />
    {details && <Moderation room={room} />}
    {details && conversation.info?.kind !== "live" && <StoredMessages room={room} />}
    {room.may("dissolve") && <><hr /><Button icon="trash" kind="warning" label={t("dissolve")} action={dissolve} /></>}
  </>;
}

function Moderation({ room }: { room: Room }) {
  const { quiet, access, inviters, slow, newcomers, type } = room.details!;
  return <>
    {room.may("quiet")
      && <Checkbox label={t("quiet")} checked={quiet} change={on => attempt(room.change({ quiet: on }))} />}
    {room.may("pace") && <>
      <Select label={t("slow")} value={slow} options={secondsOptions("off", [5, 30, 60, 300, 3600], slow)}
        change={value => attempt(room.change({ slow: value }))} />
      <Select label={t("newcomers")} value={newcomers} change={value => attempt(room.change({ newcomers: value }))}
        options={secondsOptions("off", [60, 600, 3600, 86_400], newcomers)} />
      {!type && <Select label={t("inviters")} value={inviters} change={role => attempt(room.change({ inviters: role }))}
        options={roles.map(role => [role, t(`inviters_${role}`)])} />}
    </>}
    <div class="buttons">
      {access !== "closed" && room.may("close")
        && <Button label={t("closeEntrance")} action={() => attempt(room.change({ access: "closed" }))} />}
      {mayEndWave(room) && <Button icon="ban" kind="warning" label={t("endWave")}
        action={() => openOverlay(() => <Wave room={room} />)} />}
    </div>
    {room.may("set_access") && <Select label={t("access")} value={access}
      options={accessOptions().filter(([value]) => value !== "closed" || value === access || room.may("close"))}
      change={value => attempt(room.change({ access: value }))} />}
  </>;
}

function StoredMessages({ room }: { room: Room }) {
  const { keep, history, members_mention_all, type } = room.details!;
  const limit = (which: keyof Retention) => (value: number) => {
    const action = () => room.change({ keep: { ...keep, [which]: value } });
    if (value > 0 && value < (keep[which] || Infinity))
      confirmAction({ title: t("deleteOld"), text: t("deleteOldWarning"), action });
    else
      attempt(action());
  };
  return <>
    {room.may("share_history") && !room.conversation.sealed
      && <Checkbox label={t("shareHistory")} hint={t("shareHistoryHint")}
        checked={history === "shared"} change={on => attempt(room.change({ history: on ? "shared" : "joined" }))} />}
    {room.may("open_mention_all") && !type
      && <Checkbox label={t("membersMentionAll")} checked={members_mention_all ?? false}
        change={on => attempt(room.change({ members_mention_all: on }))} />}
    {room.may("set_retention") && <>
      <Select label={t("keepFor")} value={keep.seconds} change={limit("seconds")}
        options={secondsOptions("noLimit", [1, 7, 30, 365].map(days => days * 86_400), keep.seconds)} />
      <Select label={t("keepAtMost")} value={keep.messages} change={limit("messages")}
        options={limitOptions(keep.messages)} />
    </>}
  </>;
}
