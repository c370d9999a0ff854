import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { GroupStatus, Shown } from "../client.js";
import { focusComposer } from "../composer/focus.js";
import { Gallery } from "../message/attachment.js";
import type { Room } from "../state/room.js";
import { useSession, type Task } from "../state/session.js";
import { dayName, dayOf } from "../texts/format.js";
import { t } from "../texts/index.js";
import { Button, Empty } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { moveFocus, onEscape } from "../ui/keyboard.js";
import { attempt } from "../ui/overlays.js";
import { useSurface } from "../ui/surface.js";
import { GrowingRows } from "./growing.js";
import { MentionButton } from "./mention_button.js";
import { usePosition, type Contents } from "./position.js";
import { listClass, useRows } from "./rows.js";

interface Props extends Contents {
  room: Room;
  /** Missing where the user cannot write. */
  begin?: (task: Task) => void;
  /** The changes of a sealed conversation's readers, oldest first. */
  changes?: GroupStatus["changes"];
}

/** A new room has only events, such as its creation. */
const hasOnlyEvents = ({ view, messages }: Contents) =>
  view.atEnd && view.cachedRange[0] <= 1 && messages.every(({ type }) => type === "event");

/** The list is one stop for the Tab key. Arrows go from message to message. */
export function Timeline({ room, begin, changes = [], ...contents }: Props) {
  const { chat, people } = useSession();
  const { conversation } = room;
  const surface = useSurface();
  const { isForVisitor } = surface;
  const messages = contents.messages.filter(item => !isForVisitor || item.type !== "event" || item.seq > 1);
  const { box, moving, atEnd, marked, readBefore, hasSkipped, go, onScroll } = usePosition(conversation, contents);
  const firstUnread = messages
    .find(item => item.seq > readBefore && item.type !== "event" && item.sender !== chat.user);
  const [missedUpTo, setMissedUpTo] = useState(Infinity);
  useLayoutEffect(() => conversation.on("gap", ({ to }) => setMissedUpTo(to)), []);
  const gapLine = (before: Shown | undefined, message?: Shown) =>
    before?.seq && before.seq <= missedUpTo && missedUpTo < (message?.seq || Infinity)
      ? <li key="gap" class="event gap">{t("fellBehind")}</li> : undefined;
  const messageRows = useRows({ room, messages, firstUnread, marked, begin });
  const changesBetween = (after: number, upTo: number) => changes.filter(({ time }) => after < time && time <= upTo)
    .map(({ time, user_id, name, what }) => <li key={`${time} ${user_id} ${what}`} class={`event change ${what}`}>
      {t(`change_${what}`, name ? people.nameOf(name) : t("unknownPerson"))}
    </li>);

  const rows = messages.flatMap((message, at) => {
    const before = messages[at - 1];
    const startsDay = !before || dayOf(before.time) !== dayOf(message.time);
    return [
      ...before ? changesBetween(before.time, message.time) : [],
      gapLine(before, message),
      startsDay && <li key={`day ${message.key}`} class="day"><h3>{dayName(message.time)}</h3></li>,
      message === firstUnread && <li key="unread" class="unread-line">{t("unreadLine")}</li>,
      messageRows[at],
    ].filter(Boolean);
  });
  return (
    <div class="timeline">
      {hasSkipped && <div class="skipped">
        <button class="button" onClick={() => { go("unread"); focusComposer(); }}>
          <Icon name="up" />{t("unreadCount", conversation.unread)}
        </button>
        <Button label={t("markRead")} action={() => { attempt(conversation.read()); focusComposer(); }} />
      </div>}
      <div class="scroller" ref={box} onScroll={onScroll}>
        {!moving && (messages.length === 0 || (begin && hasOnlyEvents(contents)))
          && <Empty reason="noMessages" text={t("noMessages")} />}
        <ol aria-label={t("messages")} aria-busy={moving} class={listClass(surface, conversation)}
          onKeyDown={event => event.key === "Escape" && begin ? onEscape(event, focusComposer)
            : moveFocus(event, "[data-seq]")}>
          <Gallery.Provider value={contents.view}>{rows}</Gallery.Provider>
          {contents.view.atEnd && gapLine(messages.at(-1))}
          {contents.view.atEnd && changesBetween(messages.at(-1)?.time ?? 0, Infinity)}
          {contents.view.atEnd && <GrowingRows conversation={conversation} writable={!!begin} />}
        </ol>
      </div>
      <div class="jumps">
        {(!atEnd || hasSkipped) && <MentionButton conversation={conversation} go={go} />}
        {!atEnd && <button class="button to-end" onClick={() => { go("end"); focusComposer(); }}>
          {conversation.unread > 0 ? t("newCount", conversation.unread) : t("toLatest")}<Icon name="down" />
        </button>}
      </div>
    </div>
  );
}
