import { Fragment, h } from "preact";
import { useEffect } from "preact/hooks";

import type { Presence } from "../client.js";
import { openChatMenu } from "../list/chat_menu.js";
import { ChatAvatar } from "../people/avatar.js";
import { deletedName } from "../people/names.js";
import { RoomDetails } from "../room/details.js";
import { maySeal } from "../sealed/hooks.js";
import type { Room } from "../state/room.js";
import { navigate } from "../state/route.js";
import { server } from "../state/server.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { chooseFiles } from "../ui/file_chooser.js";
import { Icon, IconButton } from "../ui/icon.js";
import { pointOf, type MenuItem } from "../ui/menu.js";
import { openOverlay } from "../ui/overlays.js";

/** The panels that can be open beside the messages. */
export type Panel = "search" | "encryption";

export function Header({ room, writable, panel, toggle }:
  { room: Room; writable: boolean; panel: Panel | undefined; toggle: (panel: Panel) => void }) {
  const session = useSession();
  const { conversation, details } = room;
  const { peer, info, sealed } = conversation;
  const name = peer !== deletedName && peer;
  useEffect(() => name ? session.people.watch(name) : undefined, [name]);
  const isLive = info?.kind === "live";
  const isMember = !peer && !info?.last_seq;
  const facts = peer ? [name && `@${name}`, describePresence(session.people.presence.get(peer))]
    : [isMember && details && t("memberCount", details.total), isLive && t("liveRoom")];
  const openDetails = () => openOverlay(() => <RoomDetails room={room} />);
  const sendOriginals: MenuItem = writable && !isLive && ["file", t("sendOriginals"), () =>
    chooseFiles({ multiple: true }, files => session.uploads.add(conversation, files, { original: true }))];
  const seal: MenuItem = writable && maySeal(room) && panel !== "encryption"
    && ["lock", t("encryptChat"), () => toggle("encryption")];
  return <>
    <header class="bar">
      <IconButton icon="back" label={t("back")} onClick={() => navigate("")} />
      <ChatAvatar conversation={conversation} />
      <div class="lines">
        <h2>{session.titleOf(conversation)}</h2>
        <small><bdi>{facts.filter(Boolean).join(" · ")}</bdi></small>
      </div>
      {server.features.includes("search") && info && !isLive && !sealed && <IconButton icon="search"
        label={t("search")} aria-expanded={panel === "search"} onClick={() => toggle("search")} />}
      {sealed && <IconButton icon="lock" label={t("encrypted")} aria-expanded={panel === "encryption"}
        onClick={() => toggle("encryption")} />}
      {isMember && <IconButton icon="info" label={t("roomDetails")} badge={room.asking.length + Number(room.isOffered)}
        onClick={openDetails} />}
      <IconButton icon="more" label={t("chatOptions")}
        onClick={event => openChatMenu(pointOf(event), session, conversation, [seal, sendOriginals])} />
    </header>
    {isMember && details?.announcement && <button class="announcement" onClick={openDetails}>
      <Icon name="announce" label={t("announcement")} /><span dir="auto">{details.announcement}</span>
    </button>}
  </>;
}

/** Users who hide their presence look offline without a time, so that case shows nothing. */
function describePresence(presence: Presence | undefined): string {
  if (presence && presence.state !== "offline")
    return t(presence.state);
  return presence?.last_seen ? t("lastSeen", dateAndTime(presence.last_seen)) : "";
}
