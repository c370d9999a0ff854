import { Fragment, h } from "preact";

import { RichText } from "../message/rich_text.js";
import { onDemand } from "../parts/on_demand.js";
import type { Room } from "../state/room.js";
import { linkTo } from "../state/route.js";
import { useSession } from "../state/session.js";
import { copy } from "../ui/clipboard.js";
import { Button, Tabs } from "../ui/controls.js";
import { confirmAction, Dialog } from "../ui/dialog.js";
import { attempt, closeOverlays } from "../ui/overlays.js";
import { Links } from "./links.js";
import { Log } from "./log.js";
import { Bans, Invitations, Members, Requests } from "./members.js";
import { mayManage, Rules } from "./rules.js";
import { t } from "./texts.js";

const SharedMedia = onDemand(async parts => (await parts.additions()).SharedMedia);

export function RoomDetails({ room }: { room: Room }) {
  const { hasAdditions } = useSession();
  const { conversation } = room;
  const seesLog = room.may("see_log");
  return (
    <Dialog title={conversation.title}>
      <Tabs panels={{
        [room.may("see_members") ? "members" : "room"]: <Overview room={room} />,
        sharedMedia: hasAdditions && conversation.info?.kind !== "live"
          && <SharedMedia conversation={conversation} close={closeOverlays} />,
        links: (room.may("invite") || seesLog) && <Links room={room} />,
        banned: (room.may("ban") || seesLog) && <Bans room={room} />,
        log: seesLog && <Log room={room} />,
        manage: mayManage(room) && <Rules room={room} />,
      }} />
    </Dialog>
  );
}

function Overview({ room }: { room: Room }) {
  const { conversation, details, announcement } = room;
  const leave = () => confirmAction({
    title: t("leaveRoom"), text: t(room.isOwner ? "ownerLeaveWarning" : "leaveWarning"),
    action: () => conversation.leaveRoom().then(closeOverlays),
  });
  return <>
    {announcement && <div class="notice"><RichText text={announcement} /></div>}
    {details && <Ownership room={room} />}
    {details && details.access !== "closed" && <Button icon="link" label={t("copyLink")}
      action={() => copy(linkTo(room.chat, { type: "room", conversation })!)} />}
    {room.asking.length > 0 && <Requests room={room} />}
    <Invitations room={room} />
    {details && <Members room={room} />}
    {!room.may("see_members") && <small>{t("membersHidden")}</small>}
    {room.may("leave") && <><hr /><Button icon="leave" kind="warning" label={t("leaveRoom")} action={leave} /></>}
  </>;
}

/** A room changes hands only when the next owner takes it. */
function Ownership({ room }: { room: Room }) {
  const { conversation, details, me } = room;
  if (room.isOffered || room.isVacant)
    return <>
      <p class="notice">{t(room.isOffered ? "offeredToYou" : "noOwner")}</p>
      <Button icon="shield" label={t("claim")} action={() => attempt(conversation.changeRoom({ claim: true }))} />
    </>;
  return room.may("transfer") && details!.offered_to ? <>
    <p class="notice">{t("offeredTo", details!.offered_to)}</p>
    <Button label={t("withdrawOffer")} action={() => attempt(conversation.changeRoom({ owner: me!.name }))} />
  </> : null;
}
