// The things that a user can do with a message: the most common ones in a bar, and all of them in a menu.

import { h } from "preact";

import type { Reason, Said, Shown } from "../client.js";
import { openEmojiPicker } from "../emoji/picker.js";
import { markUnread } from "../list/chat_menu.js";
import { ChatPicker } from "../list/chat_picker.js";
import { reportItem } from "../people/report.js";
import type { Room } from "../state/room.js";
import { absoluteLink, openThread } from "../state/route.js";
import type { Session, Task } from "../state/session.js";
import { t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { confirmAction } from "../ui/dialog.js";
import { IconButton } from "../ui/icon.js";
import { openMenu, openSubmenu, pointOf, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { activeSurface } from "../ui/surface.js";
import { Readers } from "./dialogs.js";
import { ReactionRemover, Reactors, toggleReaction } from "./reactions.js";

const quickReactions = ["👍", "❤️", "😂", "🎉", "😮"];
/** A report takes 1 KiB of text. */
const quotedLength = 150;

export interface Subject {
  session: Session;
  room: Room;
  message: Shown & Said;
  inThread?: boolean;
  /** Missing where the user cannot write. */
  begin?: (task: Task) => void;
}

const reactTo = ({ room: { conversation }, message }: Subject) =>
  (reaction: string) => toggleReaction({ conversation, message }, reaction);

/** It is for the mouse. The keyboard and screen readers have the menu, which has the same. */
export function HoverBar(subject: Subject) {
  const { room, message, inThread, begin } = subject;
  const writable = message.seq > 0 && begin;
  const react = reactTo(subject);
  return (
    <div class="hover-bar" aria-hidden="true" onMouseDown={event => event.preventDefault()}>
      {writable && quickReactions.slice(0, 2).map(emoji =>
        <button key={emoji} class="icon-button quick" tabIndex={-1} onClick={() => react(emoji)}>{emoji}</button>)}
      {writable && <IconButton icon="smile" label={t("react")} tabIndex={-1}
        onClick={event => openEmojiPicker({ at: pointOf(event), pick: react })} />}
      {writable && <IconButton icon="reply" label={t("reply")} tabIndex={-1}
        onClick={() => begin({ kind: "reply", message })} />}
      {writable && !inThread && <IconButton icon="thread" label={t("replyInThread")} tabIndex={-1}
        onClick={() => openThread(room.conversation, message.thread ?? message.seq)} />}
      <IconButton icon="more" label={t("actions")} tabIndex={-1}
        onClick={event => openMessageMenu(pointOf(event), subject)} />
    </div>
  );
}

export function openMessageMenu(at: Point, subject: Subject): void {
  const selected = getSelection()?.toString() ?? "";
  openMenu(at, () => commonItems(at, subject, selected));
}

function commonItems(at: Point, subject: Subject, selected: string): MenuItem[] {
  const { session, room, message, inThread, begin } = subject;
  const { conversation } = room;
  const { seq, text, poll, tally, annotations = [] } = message;
  const isOpenPoll = !!poll && !tally?.ended && (poll.ends ?? Infinity) > session.chat.now() && !conversation.sealed;
  const own = message.sender === session.chat.user;
  const stored = seq > 0; // Nothing can refer to a waiting or live message.
  const writable = stored && begin !== undefined;
  const react = reactTo(subject);
  const isPinned = room.pins.some(pin => pin.seq === seq);
  const rarer = () => rarerItems(subject);
  return [
    ...quickReactions.map((emoji): MenuItem => writable && [undefined, emoji, () => react(emoji)]),
    writable && ["reply", t("reply"), () => begin({ kind: "reply", message })],
    writable && !inThread && ["thread", t("replyInThread"), () => openThread(conversation, message.thread ?? seq)],
    writable && ["smile", t("react"), () => openEmojiPicker({ at, pick: react })],
    writable && own && text !== undefined && !poll && ["edit", t("edit"), () => begin({ kind: "edit", message })],
    writable && (own || room.isAdmin) && isOpenPoll && ["check", t("endPoll"),
      () => confirmAction({ title: t("endPoll"), text: t("endPollWarning"), action: () => conversation.endPoll(seq) })],
    own && annotations.some(({ name }) => name === "preview")
      && ["close", t("removePreview"), () => attempt(conversation.removePreview(seq))],
    Boolean(text) && ["copy", t("copyText"), () => copy(selected && text!.includes(selected) ? selected : text!)],
    !message.waiting && !message.unreadable && ["forward", t("forward"), () => openOverlay(() =>
      <ChatPicker title={t("forward")} onlySealed={conversation.sealed}
        pick={to => attempt(conversation.forward(message, to), t("forwarded"))} />)],
    stored && room.isAdmin && ["pin", t(isPinned ? "unpin" : "pin"),
      () => attempt(isPinned ? conversation.unpin(seq) : conversation.pin(seq))],
    stored && (own || room.isAdmin) && ["trash", t("recall"),
      () => confirmAction({ title: t("recall"), text: t("recallWarning"), action: () => conversation.recall(seq) })],
    rarer().some(Boolean) && ["more", t("more"), () => openSubmenu(at, rarer)],
  ];
}

function rarerItems({ session, room, message }: Subject): MenuItem[] {
  const { chat, conversation } = room;
  const { seq, text } = message;
  const { host, layout } = activeSurface()!;
  const stored = seq > 0;
  const hasReactions = Object.keys(message.reactions ?? {}).length > 0;
  const report = (reason: Reason, note: string) => conversation.report(reason, stored ? { seqs: [seq], text: note }
    : { user: message.sender, text: `“${text?.slice(0, quotedLength) ?? ""}” ${note}` }); // Live rooms store nothing.
  const show = (Content: typeof Readers) =>
    () => openOverlay(() => <Content conversation={conversation} message={message} />);
  return [
    stored && !host && ["link", t("copyLink"), () => copy(absoluteLink(chat, `#chat/${conversation.id}/${seq}`))],
    stored && layout === "both" && ["unread", t("markUnread"), () => markUnread(session, conversation, seq)],
    stored && ["checks", t("readers"), show(Readers)],
    hasReactions && ["smile", t("reactors"), show(Reactors)],
    hasReactions && room.isAdmin && ["close", t("removeReaction"), show(ReactionRemover)],
    message.sender !== chat.user && reportItem("reportMessage", report, conversation.sealed),
    stored && ["hide", t("hide"),
      () => confirmAction({ title: t("hide"), text: t("hideWarning"), action: () => conversation.hide([seq]) })],
  ];
}
