// What the user can do with a message. It offers only what the node would accept.

import type { ReactElement } from "react";
import { StyleSheet, View } from "react-native";

import { withCurrentNames } from "../../../client/src/index.js";
import { draftKey } from "../../../client/src/internal.js";
import { useLook } from "../look/look.js";
import { Avatar } from "../people/avatar.js";
import { blockItem, moderationItems, reportItem } from "../people/safety.js";
import { coordinatesOf, preview, reportMessage, t } from "../shared.js";
import { useChatState, useSharedRoom } from "../state.js";
import { layout } from "../ui/controls.js";
import { confirmation, Sheet, type Choose, type Page } from "../ui/sheet.js";
import { Words } from "../ui/words.js";
import { offersOf, useTimeline, type MessageProps } from "./context.js";
import { ReactionPicker } from "./reactions.js";

export function MessageMenu({ message, onClose }: MessageProps & { onClose: () => void }): ReactElement {
  const [state, { conversation, thread, onOpenThread }] = [useChatState(), useTimeline()];
  const [room, { labels, appLabels, adapters: { copy } }] = [useSharedRoom(conversation), useLook()];
  const { chat, people: { nameOf } } = state;
  const { seq, sender, waiting, location } = message;
  const offers = offersOf(state, room, message);
  const begin = (kind: "reply" | "edit") => () =>
    state.draft(draftKey(conversation, thread)).setTask({ kind, message });
  const copied = location ? coordinatesOf(location).copied : message.text && withCurrentNames(message, nameOf);
  const isPinned = room.pins.some(pin => pin.seq === seq);
  const recall = () => seq ? conversation.recall(seq) : conversation.clearLive(sender, message.time);

  const items: Page["items"] = [
    (thread ? offers.replyInThread : offers.quote) && { icon: "reply", label: labels.reply, run: begin("reply") },
    offers.replyInThread && !thread && onOpenThread
      && { icon: "thread", label: labels.thread, run: () => onOpenThread(message.thread ?? seq) },
    !!copied && copy && {
      icon: "copy", label: t(location ? "copyCoordinates" : "copyText"), run: () => copy(copied), success: t("copied"),
    },
    (offers.edit || (!!waiting?.refused && !!message.text && room.may(thread ? "reply" : "write")))
      && { icon: "edit", label: labels.edit, run: begin("edit") },
    offers.pin && {
      icon: "pin", label: t(isPinned ? "unpin" : "pin"), run: () => conversation[isPinned ? "unpin" : "pin"](seq),
    },
    offers.endPoll && { icon: "check", label: t("endPoll"), opens: confirmation(t("endPoll"), t("endPollWarning"),
      { label: t("endPoll"), run: () => conversation.endPoll(seq) }) },
    sender !== chat.user
      && reportItem("reportMessage", (...report) => reportMessage(conversation, message, ...report),
        conversation.sealed),
    waiting && { icon: "trash", danger: true,
      label: waiting.refused ? labels.discard : appLabels.cancel ?? t("unschedule"),
      run: () => waiting.refused ? chat.drop(waiting.key) : chat.cancel(waiting.key) },
    !waiting && (offers.recall || offers.clearLive) && { icon: "trash", label: labels.recall, danger: true,
      opens: confirmation(labels.recall, t("recallWarning"), { label: labels.recallForAll, run: recall }) },
    blockItem(state, sender),
    ...moderationItems(state, room, sender),
  ];
  const content = (choose: Choose) => <>
    <View style={styles.subject}>
      <Avatar user={sender} size={36} />
      <View style={layout.fill}>
        <Words size="medium" bold numberOfLines={1}>{nameOf(sender)}</Words>
        <Words size="small" tone="faint" numberOfLines={1}>{preview(message, nameOf, 100)}</Words>
      </View>
    </View>
    {offers.react && <ReactionPicker message={message} choose={choose} />}
  </>;
  return <Sheet label={t("actions")} subject={{ conversation, message }} page={{ content, items }} onClose={onClose} />;
}

const styles = StyleSheet.create({
  subject: { flexDirection: "row", alignItems: "center", gap: 10, paddingHorizontal: 18, paddingBottom: 8 },
});
