// The content of <parley-message> and <parley-composer>, for an app that draws the rest of its screen.

import { Fragment, h, type ComponentChildren } from "preact";
import { useLayoutEffect } from "preact/hooks";

import { draftKey, type Conversation, type Shown } from "../client.js";
import { Composer } from "../composer/composer.js";
import { focusComposer } from "../composer/focus.js";
import { useTasks } from "../composer/task.js";
import { isForPeople } from "../conversation/grouping.js";
import { whyReadOnly } from "../conversation/read_only.js";
import { listClass, useRows } from "../conversation/rows.js";
import { Gallery } from "../message/attachment.js";
import { useObserved } from "../state/observed.js";
import { conversationAt, useRoute } from "../state/route.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { Overlays } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";

interface Place {
  conversation: Conversation;
  thread?: number;
}

/** Gives its children the conversation and the thread that the element's attributes name. */
export function Standalone({ children }: { children: (place: Place) => ComponentChildren }) {
  const conversation = conversationAt(useSession().chat, useRoute());
  const thread = Number(useSurface().host!.getAttribute("thread")) || undefined;
  return <>
    {conversation && <Fragment key={draftKey(conversation, thread)}>{children({ conversation, thread })}</Fragment>}
    <Overlays />
  </>;
}

function useWriting({ conversation, thread }: Place) {
  const session = useSession();
  const room = useObserved(() => session.state.room(conversation));
  const reason = session.chat.isViewer ? "mayNotWrite" : whyReadOnly(session, room);
  return { room, reason, tasks: useTasks(draftKey(conversation, thread), [], true) };
}

export function StandaloneMessage({ message, previous, ...place }: Place & { message: Shown; previous?: Shown }) {
  const { room, reason, tasks } = useWriting(place);
  const isHeld = useSession().people.awaitsBlocks && !place.conversation.peer;
  const messages = isHeld ? [] : previous && isForPeople(previous) ? [previous, message] : [message];
  const rows = useRows({ room, messages, inThread: !!place.thread, begin: reason ? undefined : tasks.setTask });
  return (
    <ol class={listClass(useSurface(), place.conversation)}>
      <Gallery.Provider value={{ get: () => [], subscribe: () => () => undefined }}>{rows.at(-1)}</Gallery.Provider>
    </ol>
  );
}

export function StandaloneComposer({ sent, ...place }: Place & { sent: () => void }) {
  const { room, reason, tasks } = useWriting(place);
  const { root } = useSurface();
  useLayoutEffect(() => void (tasks.task && focusComposer(true, () => root.querySelector("textarea"))),
    [tasks.task?.message.key, tasks.task?.kind]);
  return reason || !(tasks.task ?? room.may(place.thread ? "reply" : "write"))
    ? <p class="read-only" role="status">{t(reason ?? "mayNotWrite")}</p>
    : <Composer room={room} thread={place.thread} {...tasks} sent={sent} />;
}
