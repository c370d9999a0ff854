import { h } from "preact";

import { useParts } from "../parts/contract.js";
import { openPart } from "../parts/on_demand.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, pointOf, type MenuItem } from "../ui/menu.js";
import { attempt } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";

/** The button for what concerns all chats. Above a part of them it would mislead. */
export function ListMenu() {
  const session = useSession();
  const { chat, hasAdditions } = session;
  const { layout, tagged } = useSurface();
  const parts = useParts();
  const items = (): MenuItem[] => [
    !!chat.state.channels && layout === "both" && session.may("join_rooms")
      && ["search", t("browseRooms"), () => openPart(parts.room(), ({ RoomBrowser }) => <RoomBrowser />)],
    ["thread", t("unreadThreads"), () => openPart(parts.additions(), ({ UnreadThreads }) => <UnreadThreads />)],
    ["clock", t("scheduledMessages"), () => openPart(parts.additions(), ({ ScheduledList }) => <ScheduledList />)],
    ["checks", t("markAllRead"), () => attempt(chat.readAll())],
  ];
  return hasAdditions && !tagged
    ? <IconButton icon="more" label={t("listOptions")} onClick={event => openMenu(pointOf(event), items)} /> : null;
}
