import { Fragment, h } from "preact";
import { useEffect } from "preact/hooks";

import type { Conversation } from "../client.js";
import { chatItems } from "../list/chat_menu.js";
import { useParts } from "../parts/contract.js";
import { openPart } from "../parts/on_demand.js";
import { ChatAvatar } from "../people/avatar.js";
import { opensCard } from "../people/card.js";
import { deletedName, handleOf } from "../people/names.js";
import { describePresence } from "../people/presence.js";
import { maySeal } from "../sealed/hooks.js";
import type { Room } from "../state/room.js";
import { useRoomData } from "../state/room_data.js";
import { navigate } from "../state/route.js";
import { useSession } from "../state/session.js";
import { duration, secondsOptions } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Icon, IconButton } from "../ui/icon.js";
import { below, openChoice, openMenu, pointOf, type Point } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";
import { Replaceable } from "../ui/replaceable.js";
import { appTakes, useSurface } from "../ui/surface.js";
import { PinBar } from "./pins.js";

/** The panels that can be open beside the messages. */
export type Panel = "search" | "encryption" | "pins" | "threads" | "files";

const [hour, day] = [3600, 86_400];

const isStored = ({ info }: Conversation): boolean => info !== undefined && info.kind !== "live";

export function Header({ room, writable, panel, toggle }:
  { room: Room; writable: boolean; panel: Panel | undefined; toggle: (panel: Panel) => void }) {
  const session = useSession();
  const parts = useParts();
  const { host, layout, parts: replaced, isForVisitor } = useSurface();
  const { conversation, details, announcement, disappearing, viewers } = room;
  const { peer, info, sealed, watching, isOnlyWatched } = conversation;
  const name = peer !== deletedName && peer;
  useEffect(() => name ? session.people.watch(name) : undefined, [name]);
  const isLive = info?.kind === "live";
  const hasDetails = !peer && (isOnlyWatched ? !!details : !info?.last_seq) && !isForVisitor;
  const members = isOnlyWatched ? watching!.members : hasDetails && details?.total;
  const facts = [
    ...peer ? [handleOf(peer), describePresence(session.people.presence.get(peer))]
      : [members && t("memberCount", members), viewers && t("viewerCount", viewers), isLive && t("liveRoom")],
    disappearing > 0 && t("disappearAfter", duration(disappearing)),
  ].filter(Boolean);
  const openDetails = () => appTakes({ type: "details", conversation })
    || openPart(parts.room(), ({ RoomDetails }) => <RoomDetails room={room} />);
  const chooseTimer = (at: Point) => openChoice(at, t(peer ? "disappearingOwn" : "disappearingAll"),
    secondsOptions("off", [hour, day, 7 * day, 30 * day], room.disappearing), room.disappearing,
    seconds => attempt(conversation.setDisappearing(seconds).then(() => room.loadDisappearing())));
  const openOptions = (at: Point) => openMenu(at, () => [
    isStored(conversation) && ["thread", t("threads"), () => toggle("threads")],
    isStored(conversation) && session.hasAdditions && ["file", t("picturesAndFiles"), () => toggle("files")],
    isStored(conversation) && writable && room.may("set_timer")
      && ["timer", t("disappearing"), () => chooseTimer(at)],
    writable && maySeal(room) && panel !== "encryption" && ["lock", t("encryptChat"), () => toggle("encryption")],
    ...chatItems(at, session, conversation),
  ], { conversation });
  const title = session.titleOf(conversation);
  const toggleSearch = !isForVisitor && session.canSearch(conversation) ? () => toggle("search") : undefined;
  const data = useRoomData(conversation, "header");
  const fields = () => ({
    conversation, title, subtitle: facts.join(" · "), data, toggleSearch,
    openDetails: hasDetails ? openDetails : undefined, openMenu: (anchor: Element) => openOptions(below(anchor)),
  });
  const lock = sealed && <IconButton icon="lock" label={t("encrypted")} aria-expanded={panel === "encryption"}
    onClick={() => toggle("encryption")} />;
  return <>
    <header class="bar">
      {layout === "both" && <IconButton icon="back" label={t("back")} onClick={() => navigate("")} />}
      <Replaceable part="header" data={fields}>
        <div class="who">
          <ChatAvatar conversation={conversation} />
          <div class="lines">
            <h2 dir="auto">{title}</h2>
            <small>{facts.map((fact, at) => <>{at > 0 && " · "}<bdi>{fact}</bdi></>)}</small>
          </div>
          {name && !isForVisitor && <button aria-label={t("profileOf", title)} onClick={opensCard(name)} />}
        </div>
        {host && !replaced.header && <slot name="actions" />}
        {toggleSearch
          && <IconButton icon="search" label={t("search")} aria-expanded={panel === "search"} onClick={toggleSearch} />}
        {!replaced.header && lock}
        {hasDetails && <IconButton icon="info" label={t("roomDetails")}
          badge={room.asking.length + Number(room.isOffered)} onClick={openDetails} />}
        {!isForVisitor
          && <IconButton icon="more" label={t("chatOptions")} onClick={event => openOptions(pointOf(event))} />}
      </Replaceable>
      {replaced.header && <>{lock}<slot name="actions" /></>}
    </header>
    {(hasDetails || isOnlyWatched) && announcement
      && <button class="announcement" disabled={isForVisitor} onClick={openDetails}>
        <Icon name="announce" label={t("announcement")} /><span dir="auto">{announcement}</span>
      </button>}
    <PinBar room={room} showAll={() => toggle("pins")} />
  </>;
}
