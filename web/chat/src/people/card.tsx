import { h } from "preact";
import { useEffect } from "preact/hooks";

import { inBackground } from "../state/background.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Button } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { pointOf, Popover, type Point } from "../ui/menu.js";
import { openOverlay, useClose } from "../ui/overlays.js";
import { appTakes } from "../ui/surface.js";
import { Avatar } from "./avatar.js";
import { contactItems, mayWriteTo, opensChats, writeTo } from "./contacts.js";
import { moderationItems } from "./moderation.js";
import { deletedName, handleOf } from "./names.js";
import { describePresence } from "./presence.js";

/** Returns a handler of clicks. `room` is the one in which the user has written. */
export const opensCard = (user: string, room?: Room) => (event: Event): void => {
  const at = pointOf(event);
  if (user !== deletedName && !appTakes({ type: "person", user }))
    openOverlay(() => <Card at={at} user={user} room={room} />);
};

function Card({ at, user, room }: { at: Point; user: string; room?: Room }) {
  const session = useSession();
  const { chat, people } = session;
  const close = useClose();
  useEffect(() => inBackground(people.reloadProfile(user)), []);
  const relation = user === chat.user ? "you" : people.profile(user)?.service ? "service"
    : people.isBlocked(user) ? "group_blocked" : people.isStranger(user) ? "notContact" : "isContact";
  const items = [...contactItems(session, user), ...room ? moderationItems(at, room, user) : []];
  return (
    <Popover at={at} kind="profile-card" label={people.nameOf(user)}>
      <div class="stack">
        <div class="portrait">
          <Avatar user={user} withPresence />
          <div>
            <h2><bdi>{people.nameOf(user)}</bdi></h2>
            <small><bdi>{handleOf(user)}</bdi></small>
            <small>{[t(relation), describePresence(people.presence.get(user))].filter(Boolean).join(" · ")}</small>
          </div>
        </div>
        {user !== chat.user && opensChats() && mayWriteTo(session, user)
          && <Button kind="primary" icon="chat" label={t("sendMessage")} action={() => writeTo(chat, user)} />}
        <div class="actions">
          {items.filter(item => item !== false).map(([icon, label, action]) =>
            <button key={label} onClick={() => { close(); action(); }}><Icon name={icon!} />{label}</button>)}
        </div>
      </div>
    </Popover>
  );
}
