import { Fragment, h } from "preact";

import { QuietHoursSetting } from "../push/quiet_hours.js";
import { PushSetting } from "../push/setting.js";
import { enableNotifications, notificationsEnabled, playSound } from "../shell/notifications.js";
import { ShortcutHelp } from "../shell/shortcuts.js";
import { account } from "../state/account.js";
import { preferences, setPreference } from "../state/preferences.js";
import { languages } from "../texts/index.js";
import { Button, Checkbox, Select } from "../ui/controls.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { t } from "./texts.js";

const bind = (name: keyof typeof preferences) =>
  ({ label: t(name), value: preferences[name], change: (value: string) => setPreference(name, value) });

export function LanguageSelect() {
  const names = Object.entries(languages).map(([tag, { name }]): [string, string] => [tag, name]);
  return <Select {...bind("language")} options={[["", t("automatic")], ...names]} />;
}

export function Preferences() {
  const push = account.push!;
  return <>
    <Select {...bind("theme")} options={[["", t("automatic")], ["light", t("light")], ["dark", t("dark")]]} />
    <LanguageSelect />
    <Select {...bind("textSize")}
      options={[["small", t("small")], ["", t("normal")], ["large", t("large")], ["huge", t("huge")]]} />
    <Checkbox label={t("notifications")} hint={t(push.works ? "notificationsByPush" : "notificationsHint")}
      checked={push.works || notificationsEnabled()} disabled={push.works}
      change={on => on ? attempt(enableNotifications()) : setPreference("notifications", "")} />
    <PushSetting />
    <QuietHoursSetting />
    <Checkbox label={t("sound")} checked={preferences.sound !== ""} change={on => {
      setPreference("sound", on ? "on" : "");
      playSound();
    }} />
    <Button icon="keys" label={t("shortcuts")} action={() => openOverlay(() => <ShortcutHelp />)} />
  </>;
}
