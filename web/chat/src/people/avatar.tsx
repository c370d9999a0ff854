import { h, type ComponentChildren } from "preact";

import type { Conversation } from "../client.js";
import { useFailedLoads } from "../state/failed_loads.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Replaceable } from "../ui/replaceable.js";
import { useSurface } from "../ui/surface.js";
import { hueFor, initial } from "./initials.js";
import { linkedAvatar } from "./linked_avatar.js";
import { handleOf } from "./names.js";

export const hueOf = (name: string) => ({ "--hue": hueFor(name) });

/** Covers the initial, unless it fails to load. */
function Picture({ url }: { url: string | undefined }) {
  const { chat, pictures } = useSession();
  const [failed, addFailed] = useFailedLoads();
  return url && !failed.includes(url) ? <img key={url} src={chat.link(url)} alt="" referrerPolicy="no-referrer"
    onLoad={() => url.startsWith("/") && pictures.keep(chat.link(url))} onError={() => addFailed(url)} /> : null;
}

function Face({ user, title, url }: { user?: string; title: string; url: string | undefined }) {
  const { chat } = useSession();
  return (
    <Replaceable part="avatar" data={() => ({ user, title, url: url && chat.link(url) })}>
      <span aria-hidden="true" data-initial={initial(title)} />
      <Picture url={url} />
    </Replaceable>
  );
}

export function Avatar({ user, withPresence = false }: { user: string; withPresence?: boolean }) {
  const { people } = useSession();
  const { host } = useSurface();
  const profile = people.profile(user);
  const state = withPresence && people.presence.get(user)?.state;
  // The Content-Security-Policy of the node's own page allows no other hosts.
  const linked = host && linkedAvatar(profile, host.getAttribute("avatar-origins")?.split(","));
  return (
    <span class="avatar" style={hueOf(user)}>
      <Face user={user} title={people.nameOf(user)} url={profile?.avatar_url ?? linked} />
      {state && state !== "offline" && <i class={state} role="img" aria-label={t(state)} />}
    </span>
  );
}

export function ChatAvatar({ conversation: { peer, title, info } }: { conversation: Conversation }) {
  return peer ? <Avatar user={peer} withPresence /> : <RoomAvatar title={title} url={info?.picture_url} />;
}

export function RoomAvatar({ title, url }: { title: string; url?: string }) {
  return (
    <span class="avatar square" style={hueOf(title)} aria-hidden="true">
      <Face title={title} url={url} />
    </span>
  );
}

/** Anybody can choose any display name, so the row has the user name, too. */
export function PersonRow({ user, note, children }: { user: string; note?: string; children?: ComponentChildren }) {
  const { people } = useSession();
  return (
    <li class="person">
      <Avatar user={user} withPresence />
      <div class="lines">
        <strong dir="auto">{people.nameOf(user)}</strong>
        <small><bdi>{handleOf(user)}</bdi>{handleOf(user) && note && " · "}{note}</small>
      </div>
      {children}
    </li>
  );
}
