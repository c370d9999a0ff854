// The things that a user can do with a message: the most common ones in a bar, and all of them in a menu.

import { h, type FunctionComponent } from "preact";

import type { Reason, Said, Shown } from "../client.js";
import { openEmojiPicker } from "../emoji/picker.js";
import { markUnread } from "../list/chat_menu.js";
import { ChatPicker } from "../list/chat_picker.js";
import { dialogOnDemand } from "../parts/on_demand.js";
import { moderationItems } from "../people/moderation.js";
import { reportItem } from "../people/report.js";
import type { Room } from "../state/room.js";
import { linkTo, openThread } from "../state/route.js";
import type { Session, Task } from "../state/session.js";
import { t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { confirmAction } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, openSubmenu, pointOf, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { activeSurface, appTakes, useSurface, type Surface } from "../ui/surface.js";
import { allowedActions } from "./allowed.js";
import { filesOf } from "./files.js";
import type { MessageProps } from "./props.js";
import { toggleReaction } from "./reactions.js";
import { quickReactions, reportMessage } from "./requests.js";

const Readers = dialogOnDemand(all => all.Readers);
const Reactors = dialogOnDemand(all => all.Reactors);
const ReactionRemover = dialogOnDemand(all => all.ReactionRemover);

export interface Subject {
  session: Session;
  room: Room;
  message: Shown & Said;
  inThread?: boolean;
  /** Missing in a chat that is locked or closed to the user. */
  begin?: (task: Task) => void;
}

const reactTo = ({ room: { conversation }, message }: Subject) =>
  (reaction: string) => toggleReaction({ conversation, message }, reaction);

function offersOf({ session, room, message, inThread, begin }: Subject, { isForVisitor }: Surface) {
  const may = allowedActions(session, room, message);
  return {
    ...may,
    react: !!begin && may.react,
    quote: !!begin && (inThread ? may.replyInThread : may.quote),
    replyInThread: !!begin && may.replyInThread && !inThread && !isForVisitor,
    edit: !!begin && may.edit,
  };
}

/** It is for the mouse. The keyboard and screen readers have the menu, which has the same. */
export function HoverBar(subject: Subject) {
  const { room, message, begin } = subject;
  const offers = offersOf(subject, useSurface());
  const react = reactTo(subject);
  return (
    <div class="hover-bar" aria-hidden="true" onMouseDown={event => event.preventDefault()}>
      {offers.react && quickReactions.slice(0, 2).map(emoji =>
        <button key={emoji} class="icon-button quick" tabIndex={-1} onClick={() => react(emoji)}>{emoji}</button>)}
      {offers.react && <IconButton icon="smile" label={t("react")} tabIndex={-1}
        onClick={event => openEmojiPicker({ at: pointOf(event), pick: react })} />}
      {offers.quote && <IconButton icon="reply" label={t("reply")} tabIndex={-1}
        onClick={() => begin!({ kind: "reply", message })} />}
      {offers.replyInThread && <IconButton icon="thread" label={t("replyInThread")} tabIndex={-1}
        onClick={() => openThread(room.conversation, message.thread ?? message.seq)} />}
      <IconButton icon="more" label={t("actions")} tabIndex={-1}
        onClick={event => openMessageMenu(pointOf(event), subject)} />
    </div>
  );
}

export function openMessageMenu(at: Point, subject: Subject): void {
  const selected = getSelection()?.toString() ?? "";
  const { room: { conversation }, message } = subject;
  openMenu(at, () => commonItems(at, subject, selected), { conversation, message });
}

function commonItems(at: Point, subject: Subject, selected: string): MenuItem[] {
  const { session, room, message, begin } = subject;
  const { conversation } = room;
  const { seq, text, annotations = [] } = message;
  const own = message.sender === session.chat.user;
  const surface = activeSurface()!;
  const offers = offersOf(subject, surface);
  const react = reactTo(subject);
  const isPinned = room.pins.some(pin => pin.seq === seq);
  const forward = () => appTakes({ type: "forward", conversation, message }) || openOverlay(() =>
    <ChatPicker title={t("forward")} onlySealed={conversation.sealed}
      needs={filesOf(message).length > 0 ? ["write", "attach"] : ["write"]}
      pick={to => attempt(conversation.forward(message, to), t("forwarded"))} />);
  const rarer = () => rarerItems(at, subject);
  return [
    ...quickReactions.map((emoji): MenuItem => offers.react && [undefined, emoji, () => react(emoji)]),
    offers.quote && ["reply", t("reply"), () => begin!({ kind: "reply", message })],
    offers.replyInThread && ["thread", t("replyInThread"), () => openThread(conversation, message.thread ?? seq)],
    offers.react && ["smile", t("react"), () => openEmojiPicker({ at, pick: react })],
    offers.edit && ["edit", t("edit"), () => begin!({ kind: "edit", message })],
    offers.endPoll && ["check", t("endPoll"),
      () => confirmAction({ title: t("endPoll"), text: t("endPollWarning"), action: () => conversation.endPoll(seq) })],
    own && annotations.some(({ name }) => name === "preview")
      && ["close", t("removePreview"), () => attempt(conversation.removePreview(seq))],
    Boolean(text) && ["copy", t("copyText"), () => copy(selected && text!.includes(selected) ? selected : text!)],
    !message.waiting && !message.unreadable && !surface.isForVisitor && ["forward", t("forward"), forward],
    offers.pin && ["pin", t(isPinned ? "unpin" : "pin"),
      () => attempt(isPinned ? conversation.unpin(seq) : conversation.pin(seq))],
    offers.recall && ["trash", t("recall"),
      () => confirmAction({ title: t("recall"), text: t("recallWarning"), action: () => conversation.recall(seq) })],
    offers.clearLive && !message.waiting && ["trash", t("recall"), () => confirmAction({
      title: t("recall"), text: t("recallWarning"), action: () => conversation.clearLive(message.sender, message.time),
    })],
    !surface.isForVisitor && rarer().some(Boolean) && ["more", t("more"), () => openSubmenu(at, rarer)],
  ];
}

function rarerItems(at: Point, { session, room, message }: Subject): MenuItem[] {
  const { chat, conversation } = room;
  const { seq } = message;
  const { layout } = activeSurface()!;
  const stored = seq > 0;
  const link = stored && linkTo(chat, { type: "message", conversation, seq });
  const isListed = stored && !conversation.isOnlyWatched;
  const hasReactions = Object.keys(message.reactions ?? {}).length > 0;
  const report = (reason: Reason, note: string) => reportMessage(conversation, message, reason, note);
  const show = (Content: FunctionComponent<MessageProps>) =>
    () => openOverlay(() => <Content conversation={conversation} message={message} />);
  return [
    !!link && ["link", t("copyLink"), () => copy(link)],
    isListed && layout === "both" && ["unread", t("markUnread"), () => markUnread(session, conversation, seq)],
    isListed && room.may("see_members") && ["checks", t("readers"), show(Readers)],
    hasReactions && ["smile", t("reactors"), show(Reactors)],
    hasReactions && room.may("recall_others") && ["close", t("removeReaction"), show(ReactionRemover)],
    message.sender !== chat.user && reportItem("reportMessage", report, conversation.sealed),
    ...moderationItems(at, room, message.sender),
    isListed && ["hide", t("hide"),
      () => confirmAction({ title: t("hide"), text: t("hideWarning"), action: () => conversation.hide([seq]) })],
  ];
}
