import { Component, h } from "preact";
import { useState } from "preact/hooks";

import type { Shown } from "../client.js";
import type { Task } from "../composer/composer.js";
import { Avatar, hueOf } from "../people/avatar.js";
import type { Room } from "../state/room.js";
import { useSession } from "../state/session.js";
import { t } from "../texts/index.js";
import { summary } from "../texts/summary.js";
import { IconButton } from "../ui/icon.js";
import { contextMenu, pointOf, type Point } from "../ui/menu.js";
import { openMessageMenu } from "./actions.js";
import { Bubble, Refusal, stateText } from "./bubble.js";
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
  /** Changes with the language and with people's names. */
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

export function Author({ user }: { user: string }) {
  return (
    <div class="author" style={hueOf(user)} title={`@${user}`} aria-hidden="true">
      <Avatar user={user} /><bdi>{useSession().people.nameOf(user)}</bdi>
    </div>
  );
}

function Row({ room, message, quoted, grouped, marked, focused, isTabStop, setFocused, begin }: Props) {
  const { chat, people } = useSession();
  const { nameOf } = people;
  const [unfolded, setUnfolded] = useState(false);
  const { conversation } = room;
  const { sender } = message;
  const text = summary(message, nameOf);
  const stop = {
    "data-seq": message.seq,
    tabIndex: isTabStop ? 0 : -1,
    onFocusIn: () => setFocused(message.key),
    onFocusOut: (event: FocusEvent) =>
      (event.currentTarget as Element).contains(event.relatedTarget as Element) || setFocused(""),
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
  const flags = { own, grouped, marked, waiting: message.waiting, mention };
  const openMenu = (at: Point) => said && openMessageMenu(at, { room, message: said, own, begin });
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && event.target === event.currentTarget) {
      event.preventDefault();
      openMenu(pointOf(event));
    }
  };
  const tabIndex = focused ? 0 : -1; // Links and buttons are stops only while the focus is in their message.
  return (
    <li {...stop} {...contextMenu(openMenu)} onKeyDown={onKeyDown}
      class={["message", ...Object.entries(flags).flatMap(([name, isSet]) => isSet ? name : [])].join(" ")}
      aria-label={`${t("authorAndText", own ? t("you") : nameOf(sender), text)}, ${stateText(message)}`}>
      {!grouped && !own && !conversation.peer && <Author user={sender} />}
      <div class="bubble-line">
        {said ? <Bubble conversation={conversation} message={said} quoted={quoted} tabIndex={tabIndex} />
          : <p class="bubble gone">{text}</p>}
        {said && <IconButton icon="more" label={t("actions")} tabIndex={-1} aria-hidden={!focused}
          onClick={event => openMenu(pointOf(event))} />}
      </div>
      {said && said.reactions && <Reactions conversation={conversation} message={said} tabIndex={tabIndex} />}
      {said && said.waiting && <Refusal message={said} begin={begin} />}
    </li>
  );
}
