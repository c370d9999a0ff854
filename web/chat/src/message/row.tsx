import { Component, Fragment, h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

import type { Shown } from "../client.js";
import { followAuthor } from "../people/authors.js";
import { Avatar, hueOf } from "../people/avatar.js";
import { opensCard } from "../people/card.js";
import { handleOf } from "../people/names.js";
import { roleLabel } from "../people/role_label.js";
import type { Room } from "../state/room.js";
import { openThread } from "../state/route.js";
import { useSession, type Task } from "../state/session.js";
import { clock } from "../texts/format.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { isShownIn } from "../ui/flat_tree.js";
import { Icon, IconButton } from "../ui/icon.js";
import { isTouchScreen } from "../ui/keyboard.js";
import { below, contextMenu, pointOf, type Point } from "../ui/menu.js";
import { Replaceable } from "../ui/replaceable.js";
import { useSurface } from "../ui/surface.js";
import { HoverBar, openMessageMenu } from "./actions.js";
import { Bubble, Refusal, RefusedChange } from "./bubble.js";
import { stateText } from "./delivery.js";
import { Reactions } from "./reactions.js";

interface Props {
  room: Room;
  message: Shown;
  /** The message that this one answers, if it is loaded. */
  quoted: Shown | undefined;
  /** The same author wrote the one before. */
  grouped: boolean;
  /** A jump led here. */
  marked: boolean;
  focused: boolean;
  isTabStop: boolean;
  /** The row is in the panel of a thread. */
  inThread?: boolean;
  /** Changes with the language, people's names, the user's permissions, and the app's kinds and parts. */
  wording: string;
  setFocused: (key: string) => void;
  begin?: (task: Task) => void;
}

/** A timeline has up to some hundred rows, so a row renders only when its props change. */
export class MessageRow extends Component<Props> {
  override shouldComponentUpdate(next: Props): boolean {
    return (Object.keys(next) as (keyof Props)[]).some(name => next[name] !== this.props[name]);
  }

  render(props: Props) {
    return <Row {...props} />;
  }
}

export function Author({ user, room, time, tabIndex = -1 }:
  { user: string; room?: Room; time?: number; tabIndex?: number }) {
  const session = useSession();
  const { isForVisitor, messageStyle } = useSurface();
  const hasLabel = messageStyle !== "bubbles";
  const [, render] = useState({});
  useLayoutEffect(() => hasLabel && room ? followAuthor(room, user, () => render({})) : undefined, [hasLabel, user]);
  const role = hasLabel && roleLabel(session, room, user);
  return (
    <button class="author" style={hueOf(user)} title={handleOf(user)} tabIndex={tabIndex}
      onClick={opensCard(user, room)} disabled={isForVisitor}>
      <Avatar user={user} /><bdi>{session.people.nameOf(user)}</bdi>
      {role && <span class="role">{role}</span>}
      {messageStyle === "flat" && time && <time aria-hidden="true">{clock(time)}</time>}
    </button>
  );
}

function Row({ room, message, quoted, grouped, marked, focused, isTabStop, inThread, setFocused, begin }: Props) {
  const session = useSession();
  const inBubbles = useSurface().messageStyle === "bubbles";
  const { chat, people } = session;
  const { nameOf } = people;
  const [unfolded, setUnfolded] = useState(false);
  const [hovered, setHovered] = useState(false);
  const { conversation } = room;
  const { sender } = message;
  const text = summary(message, nameOf);
  const stop = {
    "data-seq": message.seq,
    tabIndex: isTabStop ? 0 : -1,
    onFocusIn: () => setFocused(message.key),
    onFocusOut: (event: FocusEvent) =>
      isShownIn(event.currentTarget as Element, event.relatedTarget as Element | null) || setFocused(""),
  };
  if (message.type === "event")
    return <li {...stop} class="event">{text}</li>;

  if (message.type === "message" && !conversation.peer && people.isBlocked(sender) && !unfolded) {
    const unfold = (event: Event) => {
      (event.currentTarget as Element).closest("li")!.focus(); // The button goes, and the row stays.
      setUnfolded(true);
    };
    return (
      <li {...stop} class="event folded">
        {t("folded")}<button class="link" tabIndex={focused ? 0 : -1} onClick={unfold}>{t("unfold")}</button>
      </li>
    );
  }

  const own = sender === chat.user;
  const said = message.type === "message" && message;
  const mention = said && (said.mentions?.includes(chat.user) || (said.mention_all && !own));
  const flags = { own: own && inBubbles, grouped, marked, waiting: message.waiting, mention };
  const openMenu = (at: Point) => said && openMessageMenu(at, { session, room, message: said, inThread, begin });
  const { replies = 0 } = message as { replies?: number };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && event.target === event.currentTarget) {
      event.preventDefault();
      openMenu(pointOf(event));
    }
  };
  const tabIndex = focused ? 0 : -1; // Links and buttons are stops only while the focus is in their message.
  const label = `${t("authorAndText", own ? t("you") : nameOf(sender), text)}, ${stateText(message)}`;
  const frame = <>
    {!grouped && (!inBubbles || (!own && !conversation.peer))
      && <Author user={sender} room={room} time={message.time} tabIndex={tabIndex} />}
    <div class="bubble-line">
      {said ? <Bubble room={room} conversation={conversation} message={said} quoted={quoted} inThread={inThread}
        tabIndex={tabIndex} />
        : <p class="bubble gone">{text}</p>}
      {said && hovered && <HoverBar session={session} room={room} message={said} inThread={inThread} begin={begin} />}
      {said && <IconButton icon="more" label={t("actions")} tabIndex={-1} aria-hidden={!focused}
        onClick={event => openMenu(pointOf(event))} />}
    </div>
    {said && said.reactions
      && <Reactions room={room} conversation={conversation} message={said} tabIndex={tabIndex} />}
    {replies > 0 && !inThread && <button class="link replies" tabIndex={tabIndex}
      onClick={() => openThread(conversation, message.seq)}><Icon name="thread" />{t("replyCount", replies)}</button>}
  </>;
  return (
    <li {...stop} {...contextMenu(openMenu)} onKeyDown={onKeyDown}
      onPointerEnter={event => setHovered(event.pointerType === "mouse" && !isTouchScreen())}
      onPointerLeave={() => setHovered(false)}
      class={["message", ...Object.entries(flags).flatMap(([name, isSet]) => isSet ? name : [])].join(" ")}
      aria-label={said && said.kind ? undefined : label}>
      {said ? <Replaceable part="message" data={() => ({
        conversation, message: said, author: nameOf(sender), text, time: clock(said.time), own, grouped,
        openMenu: (anchor: Element) => openMenu(below(anchor)),
      })}>{frame}</Replaceable> : frame}
      {said && said.waiting && <Refusal message={said} begin={begin} />}
      {message.refused?.map(entry => <RefusedChange key={entry.key} entry={entry} of={message} />)}
    </li>
  );
}
