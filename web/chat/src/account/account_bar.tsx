// The top of the page's list: the user, the way to contacts and settings, and logins that are new.

import { Fragment, h } from "preact";

import { NewChatButton } from "../list/new_chat.js";
import { Avatar } from "../people/avatar.js";
import { handleOf } from "../people/names.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { Button } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { openOverlay } from "../ui/overlays.js";
import { Contacts } from "./contact_list.js";
import { Devices, Settings } from "./settings.js";
import { t } from "./texts.js";

export function AccountBar() {
  const session = useSession();
  const { chat: { user }, people, newDevices } = session;
  const review = () => {
    session.dismissNewDevices();
    openOverlay(() => <Dialog title={t("devices")}><Devices /></Dialog>);
  };
  return <>
    <div class="bar">
      <Avatar user={user} />
      <div class="lines">
        <strong dir="auto">{people.nameOf(user)}</strong><small><bdi>{handleOf(user)}</bdi></small>
      </div>
      <IconButton icon="people" label={t("contacts")} badge={people.group("asked").length}
        onClick={() => openOverlay(() => <Contacts />)} />
      <IconButton icon="settings" label={t("settings")} onClick={() => openOverlay(() => <Settings />)} />
      <NewChatButton />
    </div>
    <div role="status">
      {newDevices.size > 0 && <div class="new-login">
        {[...newDevices.values()].slice(-3).map(({ device, label, address, created }) => <p key={device}>
          {t("newLogin", [label || t("unnamedDevice"), address, dateAndTime(created)].filter(Boolean).join(" · "))}
        </p>)}
        <div class="buttons">
          <Button label={t("checkDevices")} action={review} />
          <Button label={t("thatWasMe")} action={() => session.dismissNewDevices()} />
        </div>
      </div>}
    </div>
  </>;
}
