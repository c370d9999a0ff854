import { h } from "preact";

import { PersonRow } from "../people/avatar.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty, LongList } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { attempt, closeOverlays, openOverlay } from "../ui/overlays.js";

export function InvitationsLink() {
  const { length } = useSession().state.invitations.value ?? [];
  const open = () => openOverlay(() => <InvitationList />);
  return length === 0 ? null : <button class="link" onClick={open}>{t("invitationCount", length)}</button>;
}

function InvitationList() {
  const { chat, state } = useSession();
  const all = state.invitations.value ?? [];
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
