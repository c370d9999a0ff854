import { h } from "preact";

import type { Reason, Said, Shown } from "../client.js";
import type { Task } from "../composer/composer.js";
import { ChatPicker } from "../list/chat_picker.js";
import { reportItem } from "../people/report.js";
import type { Room } from "../state/room.js";
import { absoluteLink } from "../state/route.js";
import { t } from "../texts/index.js";
import { copy } from "../ui/clipboard.js";
import { confirmAction } from "../ui/dialog.js";
import { openMenu, type MenuItem, type Point } from "../ui/menu.js";
import { attempt, openOverlay } from "../ui/overlays.js";
import { Readers } from "./dialogs.js";
import { EmojiPicker, ReactionRemover, toggleReaction } from "./reactions.js";

const quickReactions = ["👍", "❤️", "😂", "🎉", "😮"];
/** A report takes 1 KiB of text. */
const quotedLength = 150;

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
  const report = (reason: Reason, note: string) => conversation.report(reason, stored ? { seqs: [seq], text: note }
    : { user: message.sender, text: `“${text?.slice(0, quotedLength) ?? ""}” ${note}` }); // Live rooms store nothing.
  openMenu(at, [
    ...quickReactions.map((emoji): MenuItem => writable && [undefined, emoji, () => react(emoji)]),
    writable && ["reply", t("reply"), () => begin({ kind: "reply", message })],
    writable && ["smile", t("react"), () => openOverlay(() => <EmojiPicker pick={react} />)],
    writable && own && text !== undefined && ["edit", t("edit"), () => begin({ kind: "edit", message })],
    text !== undefined && ["copy", t("copyText"), () => copy(selected && text.includes(selected) ? selected : text)],
    stored && ["link", t("copyLink"), () => copy(absoluteLink(`#chat/${conversation.id}/${seq}`))],
    !message.waiting && !message.unreadable && ["forward", t("forward"), () => openOverlay(() =>
      <ChatPicker title={t("forward")} onlySealed={conversation.sealed}
        pick={to => attempt(conversation.forward(message, to), t("forwarded"))} />)],
    stored && ["checks", t("readers"),
      () => openOverlay(() => <Readers conversation={conversation} message={message} />)],
    !own && reportItem("reportMessage", report, conversation.sealed),
    room.isAdmin && Object.keys(message.reactions ?? {}).length > 0 && ["close", t("removeReaction"),
      () => openOverlay(() => <ReactionRemover conversation={conversation} message={message} />)],
    stored && ["hide", t("hide"),
      () => confirmAction({ title: t("hide"), text: t("hideWarning"), action: () => conversation.hide([seq]) })],
    stored && (own || room.isAdmin) && ["trash", t("recall"),
      () => confirmAction({ title: t("recall"), text: t("recallWarning"), action: () => conversation.recall(seq) })],
  ]);
}
