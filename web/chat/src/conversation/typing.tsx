import { h } from "preact";

import { Activity, type Conversation } from "../client.js";
import { useObserved } from "../state/observed.js";
import { useSession } from "../state/session.js";
import { listOf } from "../texts/format.js";
import { t } from "../texts/index.js";

/** Shows who is typing, and the `text` of each member's last signal. */
export function Typing({ conversation }: { conversation: Conversation }) {
  const { chat, people: { nameOf } } = useSession();
  const activity = useObserved(() => new Activity(chat, conversation));
  const names = activity.typing.map(nameOf);
  const signals = activity.signals.map(({ user, text }) => t("authorAndText", nameOf(user), text));
  return <p class="typing">{signals.concat(names[0] ? t("typing", names.length, listOf(names)) : []).join(" · ")}</p>;
}
