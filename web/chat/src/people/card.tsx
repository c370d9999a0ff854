import { h } from "preact";
import { useEffect } from "preact/hooks";

import type { Presence } from "../client.js";
import { inBackground } from "../state/background.js";
import { useSession } from "../state/session.js";
import { dateAndTime } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Button } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { pointOf, Popover, type Point } from "../ui/menu.js";
import { openOverlay, useClose } from "../ui/overlays.js";
import { appTakes } from "../ui/surface.js";
import { Avatar } from "./avatar.js";
import { contactItems, mayWriteTo, opensChats, writeTo } from "./contacts.js";
import { deletedName, handleOf } from "./names.js";

/** Returns a handler of clicks. */
export const opensCard = (user: string) => (event: Event): void => {
  const at = pointOf(event);
  if (user !== deletedName && !appTakes({ type: "person", user }))
    openOverlay(() => <Card at={at} user={user} />);
};

/** Users who hide their presence look offline without a time, so that case shows nothing. */
export function describePresence(presence: Presence | undefined): string {
  if (presence && presence.state !== "offline")
    return t(presence.state);
  return presence?.last_seen ? t("lastSeen", dateAndTime(presence.last_seen)) : "";
}

function Card({ at, user }: { at: Point; user: string }) {
  const session = useSession();
  const { chat, people } = session;
  const close = useClose();
  useEffect(() => inBackground(people.reloadProfile(user)), []);
  const relation = user === chat.user ? "you" : people.profile(user)?.service ? "service"
    : people.isBlocked(user) ? "group_blocked" : people.isStranger(user) ? "notContact" : "isContact";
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
          {contactItems(session, user).filter(item => item !== false).map(([icon, label, action]) =>
            <button key={label} onClick={() => { close(); action(); }}><Icon name={icon!} />{label}</button>)}
        </div>
      </div>
    </Popover>
  );
}
