import { h } from "preact";
import { useEffect, useState } from "preact/hooks";

import type { Conversation } from "../client.js";
import { useSession } from "../state/session.js";
import { listOf } from "../texts/format.js";
import { t } from "../texts/index.js";

const shownForMs = 6000;

export function Typing({ conversation }: { conversation: Conversation }) {
  const { chat, people } = useSession();
  const [names, setNames] = useState<string[]>([]);
  useEffect(() => {
    const timers = new Map<string, number>();
    const update = (name: string, isTyping: boolean) => {
      clearTimeout(timers.get(name));
      if (isTyping)
        timers.set(name, window.setTimeout(() => update(name, false), shownForMs));
      else
        timers.delete(name);
      setNames([...timers.keys()]);
    };
    const stops = [
      conversation.on("typing", name => update(name, true)),
      chat.on("message", message => message.conversation === conversation.id && update(message.sender, false)),
    ];
    return () => stops.forEach(stop => stop());
  }, []);
  return <p class="typing">{names.length > 0 && t("typing", names.length, listOf(names.map(people.nameOf)))}</p>;
}
