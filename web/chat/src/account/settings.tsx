import { Fragment, h } from "preact";

import type { Profile } from "../client.js";
import { Avatar } from "../people/avatar.js";
import { EncryptionSettings } from "../sealed/on_demand.js";
import { account } from "../state/account.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { Button, Tabs } from "../ui/controls.js";
import { confirmAction, Dialog } from "../ui/dialog.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { ErrorLine, Field, Form } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { IconButton } from "../ui/icon.js";
import { attempt, toast } from "../ui/overlays.js";
import { cropAvatar } from "../ui/pictures.js";
import { logOut } from "./log_out.js";
import { Preferences } from "./preferences.js";
import { PrivacySettings } from "./privacy.js";
import { t } from "./texts.js";

export function Settings() {
  const session = useSession();
  const { list, server } = session;
  const encrypts = server.features.includes("sealing") || list.rows().some(row => row.sealed);
  return (
    <Dialog title={t("settings")}>
      <Tabs panels={{
        profile: <OwnProfile />, privacy: <PrivacySettings />, encryption: encrypts && <EncryptionSettings />,
        general: <Preferences />, devices: <Devices />,
        account: (!server.sign_in_url || session.may("close_account")) && <Account />,
      }} />
    </Dialog>
  );
}

function OwnProfile() {
  const session = useSession();
  const { chat, people } = session;
  const profile = people.profile(chat.user);
  const mayChange = session.may("change_profile");
  const save = async (change: Partial<Profile>) => {
    await chat.setProfile(change);
    await people.reloadProfile(chat.user);
    toast(t("saved"));
  };
  const setPicture = async (file: File) => {
    const { sha256 } = await chat.upload(await cropAvatar(file));
    await save({ avatar: `file:${sha256}` });
  };
  return <>
    <div class="portrait">
      <Avatar user={chat.user} />
      {!mayChange && <strong dir="auto">{people.nameOf(chat.user)}</strong>}
      {mayChange && <Button label={t("choosePicture")}
        action={() => chooseFiles({ accept: "image/*" }, ([file]) => file && attempt(setPicture(file)))} />}
      {mayChange && profile?.avatar
        && <IconButton icon="trash" label={t("removePicture")} onClick={() => attempt(save({ avatar: "" }))} />}
    </div>
    {mayChange && <Form inline button={t("save")} submit={value => save({ display_name: value("displayName").trim() })}>
      <Field name="displayName" label={t("displayName")} defaultValue={profile?.display_name} />
    </Form>}
    <hr />
    <Button icon="leave" label={t("logOut")} action={() => attempt(logOut(session))} />
  </>;
}

export function Devices() {
  const session = useSession();
  const { chat } = session;
  const { value: devices = [], error, reload } = useLoad(() => chat.devices());
  const revoke = (which: { devices: string[] } | { others: true }) => chat.request("revoke", which).then(reload);
  return <>
    <ErrorLine error={error} />
    <ul>
      {devices.map(({ device, label, current, online, last_used, address, has_keys }) =>
        <li key={device} class="person">
          <div class="lines">
            <strong>{label || t("unnamedDevice")}</strong>
            <small>{current ? t("thisDevice") : online ? t("online") : t("lastSeen", dateAndTime(last_used))}</small>
            {has_keys && <small>{t("hasKeys")}</small>}
            {address && <small><bdi>{address}</bdi></small>}
          </div>
          <Button label={t("logOut")}
            action={() => attempt(current ? logOut(session) : revoke({ devices: [device] }))} />
        </li>)}
    </ul>
    {devices.length > 2 && <Button label={t("logOutOthers")} action={() => attempt(revoke({ others: true }))} />}
  </>;
}

function Account() {
  const session = useSession();
  const { chat, server } = session;
  const deleteAccount = () => confirmAction({
    title: t("deleteAccount"), text: t("deleteAccountWarning"), phrase: chat.user,
    action: () => account.delete(),
  });
  return <>
    {!server.sign_in_url && <>
      <Form button={t("changePassword")} errorFields={{ wrong_credentials: "old", bad_password: "new" }}
        submit={async (value, form) => {
          await chat.request("change_password", { old: value("old"), new: value("new") });
          form.reset();
          toast(t("passwordChanged"));
        }}>
        <input hidden autocomplete="username" value={chat.user} />
        <Field name="old" label={t("oldPassword")} autocomplete="current-password" required />
        <Field name="new" label={t("newPassword")} hint={t("passwordHint")} autocomplete="new-password" required />
      </Form>
      {session.may("close_account") && <hr />}
    </>}
    {session.may("close_account")
      && <Button icon="trash" kind="warning" label={t("deleteAccount")} action={deleteAccount} />}
  </>;
}
