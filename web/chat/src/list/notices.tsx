// What waits for the user above the list of chats: a new login, and invitations to rooms.

import { Fragment, h } from "preact";

import { Devices } from "../account/settings.js";
import { PersonRow } from "../people/avatar.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Button, Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { attempt, closeOverlays, openOverlay } from "../ui/overlays.js";

export function Notices() {
  const session = useSession();
  const { newDevices, invitations } = session;
  const review = () => {
    session.dismissNewDevices();
    openOverlay(() => <Dialog title={t("devices")}><Devices /></Dialog>);
  };
  return <>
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
    {invitations.all.length > 0 && <button class="link" onClick={() => openOverlay(() => <InvitationList />)}>
      {t("invitationCount", invitations.all.length)}
    </button>}
  </>;
}

function InvitationList() {
  const { chat, invitations: { all } } = useSession();
  const accept = async (id: string) => {
    const room = chat.conversation(id);
    await room.join();
    closeOverlays();
    openChat(room);
  };
  return (
    <Dialog title={t("invitations")}>
      {all.length === 0 && <Empty text={t("noInvitations")} />}
      <LongList items={all} row={({ room, title, by }) =>
        <PersonRow key={room} user={by} note={t("invitesYou", title)}>
          <IconButton icon="check" label={t("accept")} onClick={() => attempt(accept(room))} />
          <IconButton icon="close" label={t("refuse")} onClick={() => attempt(chat.conversation(room).leaveRoom())} />
        </PersonRow>} />
    </Dialog>
  );
}
