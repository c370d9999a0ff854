import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import { joinRoom, type JoinOutcome } from "../state/room.js";
import { chatPath } from "../state/route.js";
import { useSession } from "../state/session.js";
import { errorCode, errorText, t } from "../texts/index.js";
import { Empty } from "../ui/controls.js";
import { Form } from "../ui/form.js";
import { useLoad } from "../ui/hooks.js";
import { useSurface } from "../ui/surface.js";

/** The node puts the reason of a ban in front of its own words. */
function reasonOfBan(error: Error): string | undefined {
  return errorCode(error) === "banned" ? /^(.*): /s.exec(error.message)?.[1] : undefined;
}

/** The screen behind a link to a room. It asks first, because joining shows the user's name to the members. */
export function Join({ id, code }: { id: string; code?: string }) {
  const session = useSession();
  const { chat, online, state: { invitations } } = session;
  const surface = useSurface();
  const [outcome, setOutcome] = useState<JoinOutcome>();
  const [reason, setReason] = useState<string>();
  const room = chat.conversation(id);
  const { value: preview, error } = useLoad(async () => code ? room.look(code) : undefined, [online]);
  const isMember = outcome === "joined" || room.info?.last_seq === 0;
  const { value: about } =
    useLoad(async () => code || room.watchError || !chat.state.channels ? undefined : room.loadAbout(), [online]);
  const canShow = isMember || about?.watchable;
  useLayoutEffect(() => {
    if (canShow)
      surface.navigate(chatPath(room), true);
  }, [canShow]);
  const join = () => joinRoom(chat, id, code).then(setOutcome, (refusal: Error) => {
    setReason(reasonOfBan(refusal));
    throw refusal;
  });
  const mayJoin = Boolean(code) || session.may("join_rooms") || invitations.value?.some(({ room }) => room === id);
  const lead = preview ? t("enterLead", preview.title, t("memberCount", preview.members))
    : errorCode(error) === "unknown_conversation" ? t("linkEnded")
      : error ? errorText(error) : t(outcome === "asked" ? "joinAsked" : mayJoin ? "joinLead" : "joinNeedsInvitation");
  return (
    <div role="status">
      <Empty text={lead}>
        {!outcome && mayJoin && (!code || preview) && <Form button={t("joinRoom")} submit={join} />}
        {reason && <p dir="auto">{t("because", reason)}</p>}
      </Empty>
    </div>
  );
}
