import { h } from "preact";

import type { Shown } from "../client.js";
import { openAddContact } from "../people/contacts.js";
import { handleOf } from "../people/names.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { attempt } from "../ui/overlays.js";

/** Warns of a person who is no contact, until the user has answered. Services and an app's users cause no warning. */
export function StrangerNotice({ peer, messages }: { peer: string; messages: Shown[] }) {
  const session = useSession();
  const { chat, people } = session;
  const isUnanswered = messages.length > 0 && messages.every(item => item.sender === peer);
  if (!isUnanswered || !handleOf(peer) || !people.isStranger(peer) || people.profile(peer)?.service !== false)
    return null;
  return (
    <div class="stranger" role="note">
      <p>{t("stranger", `\u2066@${peer}\u2069`)}</p>
      {(people.contacts.get(peer)?.state ?? "none") === "none" && session.may("begin_chats")
        && <button class="link" onClick={() => openAddContact(peer)}>{t("addContact")}</button>}
      {session.may("block") && <button class="link warning"
        onClick={() => attempt(chat.changeContact(peer, "block"))}>{t("block")}</button>}
    </div>
  );
}
