import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { inPlainOrder } from "../people/names.js";
import { useSession } from "../state/session.js";
import { listOf } from "../texts/format.js";
import { t } from "../texts/index.js";

const shownForMs = 6000;

/** Shows who is typing, and the `text` of each member's last signal. */
export function Typing({ conversation }: { conversation: Conversation }) {
  const { chat, people: { nameOf } } = useSession();
  /** A member who is typing has an empty text. */
  const [active, setActive] = useState<{ name: string; text: string }[]>([]);
  useEffect(() => {
    const members = new Map<string, { name: string; text: string; timer: number }>();
    const update = (name: string, text?: string) => {
      clearTimeout(members.get(name)?.timer);
      if (text === undefined)
        members.delete(name);
      else
        members.set(name, { name, text, timer: window.setTimeout(() => update(name), shownForMs) });
      setActive([...members.values()]);
    };
    const stops = [
      conversation.on("typing", name => update(name, "")),
      conversation.on("signal", ({ sender, data }) =>
        typeof data?.text === "string" && !conversation.sealed && update(sender, data.text || undefined)),
      chat.on("message", message => message.conversation === conversation.id && update(message.sender)),
    ];
    return () => stops.forEach(stop => stop());
  }, []);
  const names = active.flatMap(({ name, text }) => text ? [] : nameOf(name));
  const signals = active.flatMap(({ name, text }) => text ? t("authorAndText", nameOf(name), inPlainOrder(text)) : []);
  return <p class="typing">{signals.concat(names[0] ? t("typing", names.length, listOf(names)) : []).join(" · ")}</p>;
}
