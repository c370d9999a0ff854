import { h } from "preact";

import type { Said, Shown } from "../client.js";
import type { Task } from "../composer/composer.js";
import { ChatPicker } from "../list/chat_picker.js";
import type { Room } from "../state/room.js";
import { absoluteLink } from "../state/route.js";
import { t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { confirmAction } from "../ui/dialog.js";
import { openMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { Readers } from "./dialogs.js";
import { EmojiPicker, toggleReaction } from "./reactions.js";

const quickReactions = ["👍", "❤️", "😂", "🎉", "😮"];

interface Subject {
  room: Room;
  message: Shown & Said;
  own: boolean;
  begin?: (task: Task) => void;
}

export function openMessageMenu(at: Point, { room, message, own, begin }: Subject): void {
  const { conversation } = room;
  const { seq, text } = message;
  const stored = seq > 0; // Nothing can refer to a waiting or live message.
  const writable = stored && begin !== undefined;
  const selected = getSelection()?.toString() ?? "";
  const react = (reaction: string) => toggleReaction({ conversation, message }, reaction);
  openMenu(at, [
    ...quickReactions.map((emoji): MenuItem => writable && [undefined, emoji, () => react(emoji)]),
    writable && ["reply", t("reply"), () => begin({ kind: "reply", message })],
    writable && ["smile", t("react"), () => openOverlay(() => <EmojiPicker pick={react} />)],
    writable && own && text !== undefined && ["edit", t("edit"), () => begin({ kind: "edit", message })],
    text !== undefined && ["copy", t("copyText"), () => copy(selected && text.includes(selected) ? selected : text)],
    stored && ["link", t("copyLink"), () => copy(absoluteLink(`#chat/${conversation.id}/${seq}`))],
    !message.waiting && ["forward", t("forward"), () => openOverlay(() =>
      <ChatPicker title={t("forward")} pick={to => attempt(conversation.forward(message, to), t("forwarded"))} />)],
    stored && ["checks", t("readers"),
      () => openOverlay(() => <Readers conversation={conversation} message={message} />)],
    stored && ["hide", t("hide"),
      () => confirmAction({ title: t("hide"), text: t("hideWarning"), action: () => conversation.hide([seq]) })],
    stored && (own || room.isAdmin) && ["trash", t("recall"),
      () => confirmAction({ title: t("recall"), text: t("recallWarning"), action: () => conversation.recall(seq) })],
  ]);
}
