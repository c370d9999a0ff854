import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { OpenRooms } from "../client.js";
import { RoomAvatar } from "../people/avatar.js";
import { openChat } from "../state/route.js";
import { useSession } from "../state/session.js";
import { errorCode } from "../texts/index.js";
import { Empty, More } from "../ui/controls.js";
import { Dialog } from "../ui/dialog.js";
import { ErrorLine } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { closeOverlays } from "../ui/overlays.js";
import { t } from "./texts.js";

/** The open rooms of the user's directory. A user who is in none is refused. */
export function RoomBrowser() {
  const { chat } = useSession();
  const [page, setPage] = useState<string>();
  const [pages, setPages] = useState<OpenRooms[]>([]);
  const { value, error } = useLoad(() => chat.browseRooms({ page }), [page]);
  useEffect(() => value && setPages([...pages, value]), [value]);
  const rooms = pages.flatMap(x => x.rooms);
  const next = pages.at(-1)?.next;
  const isUnlisted = errorCode(error) === "forbidden";
  const open = (room: string) => {
    closeOverlays();
    openChat(chat.conversation(room));
  };
  return (
    <Dialog title={t("browseRooms")}>
      <ul class="rows">
        {rooms.map(({ room, title, members = 0 }) => <li key={room}>
          <button class="row suggested" onClick={() => open(room)}>
            <RoomAvatar title={title} />
            <span class="lines"><strong dir="auto">{title}</strong><small>{t("memberCount", members)}</small></span>
          </button>
        </li>)}
      </ul>
      {next && <More count={pages.length} load={() => setPage(next)} />}
      {(isUnlisted || (pages[0] && !next && !rooms[0])) && <Empty text={t("noOpenRooms")} />}
      {!isUnlisted && <ErrorLine error={error} />}
    </Dialog>
  );
}
