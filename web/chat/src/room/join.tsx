import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Chat } from "../client.js";
import { chatPath, navigate } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Empty } from "../ui/controls.js";
import { Form } from "../ui/form.js";

type Outcome = "asked" | "joined";

export async function joinRoom(chat: Chat, room: string): Promise<Outcome> {
  return (await chat.request("join", { room })).asked ? "asked" : "joined";
}

/** The screen behind a link to a room. It asks first, because joining shows the user's name to the members. */
export function Join({ id }: { id: string }) {
  const { chat } = useSession();
  const [outcome, setOutcome] = useState<Outcome>();
  const room = chat.conversation(id);
  const isMember = outcome === "joined" || room.info?.last_seq === 0;
  useLayoutEffect(() => {
    if (isMember)
      navigate(chatPath(room), "replaceState");
  }, [isMember]);
  return (
    <div role="status">
      <Empty text={t(outcome === "asked" ? "joinAsked" : "joinLead")}>
        {!outcome && <Form button={t("joinRoom")} submit={() => joinRoom(chat, id).then(setOutcome)} />}
      </Empty>
    </div>
  );
}
