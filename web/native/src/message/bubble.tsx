import type { ReactElement } from "react";
import { Pressable, StyleSheet, View } from "react-native";

import type { Shown } from "../../../client/src/index.js";
import { warningOf } from "../../../client/src/internal.js";
import { Replaceable, useLook } from "../look/look.js";
import {
  clock, contentText, dateAndTime, deliveryOf, filesOf, isLoneEmoji, mentionedNames, stateIcons, summary, t,
} from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon, type IconName } from "../ui/icon.js";
import { Words } from "../ui/words.js";
import { bubblePadding, OtherFiles, Pictures, picturesOf, usePictureSizes } from "./attachments.js";
import { Annotations, PlaceCard, Quote } from "./cards.js";
import { useTimeline, type MessageProps } from "./context.js";
import { Poll } from "./poll.js";
import { RichText } from "./rich_text.js";

export function Bubble({ message, quoted }: MessageProps & { quoted: Shown | undefined }): ReactElement {
  const [{ chat, people: { nameOf } }, { colors, parts }] = [useChatState(), useLook()];
  const { conversation, thread, openMenu, renderContent } = useTimeline();
  const { location, forwarded, kind } = message;
  const replaced = renderContent?.(message) ?? undefined;
  const { poll, annotations } = replaced === undefined ? message : {};
  const [own, warning, files, pictures] =
    [message.sender === chat.user, warningOf(message), filesOf(message), picturesOf(message)];
  const { width } = usePictureSizes(pictures);
  const text = files.length > 0 ? message.text
    : kind ? message.summary ?? t("unknownMessage") : message.text ?? contentText(message, nameOf);
  const isEmoji = isLoneEmoji(message) && !warning && replaced === undefined;
  const content = replaced ?? (location ? <PlaceCard message={message} />
    : isEmoji ? <Words style={styles.emoji}>{text}</Words>
      : !!text && <RichText text={text} spans={message.mention_spans} names={mentionedNames(message)} />);
  const hasQuote = !!message.reply_to && message.reply_to !== thread;
  const mentionsUser = !own && (message.mentions?.includes(chat.user) || message.mention_all);
  const color = isEmoji ? "transparent" : colors[own ? "own" : mentionsUser ? "mention" : "surface"];
  // The time stands on a lone picture, behind a short text or a poll, or else on a line of its own.
  const isBare = pictures.length === files.length && files.length > 0 && !content && !poll && !parts.messageBody;
  const isInline = !annotations && !parts.messageBody;
  const meta = <Meta message={message} onPicture={isBare} />;
  const open = () => openMenu(message);
  return (
    // Screen readers get its parts one by one, and the menu through the time.
    <Pressable accessible={false} tabIndex={-1} onPress={open} onLongPress={open} style={[bubbleStyles.bubble,
      own ? bubbleStyles.own : bubbleStyles.other, { backgroundColor: color }, pictures.length > 0 && { width }]}>
      {!!(warning ?? forwarded ?? hasQuote) && <View style={styles.above}>
        {warning && <Remark icon={warning === "plain" ? "unlocked" : "alert"} text={t(warning)} isWarning />}
        {!!forwarded && <Remark icon="forward"
          text={forwarded === message.sender ? t("forwarded") : t("forwardedFrom", nameOf(forwarded))} />}
        {hasQuote && <Quote message={message} quoted={quoted} />}
      </View>}
      <View style={!!parts.messageBody && bubbleStyles.padded}>
        <Replaceable part="messageBody" data={() => ({ conversation, message, own, text: summary(message, nameOf) })}>
          {pictures.length > 0 && <Pictures message={message} />}
          {isBare ? meta : <View style={!parts.messageBody && bubbleStyles.padded}>
            <OtherFiles message={message} />
            <View style={styles.line}>
              <View style={styles.content}>{content}</View>
              {isInline && !poll && meta}
            </View>
            {poll && <Poll message={message}>{isInline && meta}</Poll>}
            {annotations && <Annotations message={message} />}
            {!isInline && !parts.messageBody && meta}
          </View>}
        </Replaceable>
        {parts.messageBody && meta}
      </View>
    </Pressable>
  );
}

function Remark({ icon, text, isWarning }: { icon: IconName; text: string; isWarning?: boolean }): ReactElement {
  const tone = isWarning ? "danger" : "faint";
  return (
    <View style={[layout.row, styles.remark]}>
      <Icon name={icon} size={14} tone={tone} />
      <Words size="small" tone={tone} style={layout.shrink}>{text}</Words>
    </View>
  );
}

/** The time and the receipt. A message that was read differs in shape, not only in colour. */
function Meta({ message, onPicture }: MessageProps & { onPicture: boolean }): ReactElement {
  const [{ chat, people }, { colors, labels }, { openMenu }] = [useChatState(), useLook(), useTimeline()];
  const state = deliveryOf(message);
  const marks = [message.edited && labels.edited, message.interrupted && t("interrupted"), clock(message.time)];
  const spoken = [
    t("actionsFor", message.sender === chat.user ? t("you") : people.nameOf(message.sender)), ...marks,
    message.expires && t("disappearsAt", dateAndTime(message.expires)),
    state && (state === "refused" ? t("state_refused") : labels[state]),
  ];
  const color = onPicture ? "#ffffff" : colors.faint;
  return (
    <Pressable role="button" aria-label={spoken.filter(Boolean).join(", ")} onPress={() => openMenu(message)}
      style={[styles.meta, onPicture && styles.onPicture]}>
      {!!message.expires && <Icon name="timer" size={13} color={color} />}
      <Words size="tiny" style={{ color }}>{marks.filter(Boolean).join(" · ")}</Words>
      {state === "read" ? <View style={[layout.centre, styles.read, { backgroundColor: colors.accent }]}>
        <Icon name="checks" size={11} tone="onAccent" />
      </View> : state && <Icon name={stateIcons[state]} size={15}
        color={state === "refused" ? colors.danger : color} />}
    </Pressable>
  );
}

export const bubbleStyles = StyleSheet.create({
  bubble: { maxWidth: "100%", borderRadius: 18, overflow: "hidden" },
  own: { borderTopEndRadius: 6 },
  other: { borderTopStartRadius: 6 },
  padded: { paddingHorizontal: bubblePadding, paddingVertical: 7 },
});

const styles = StyleSheet.create({
  above: { paddingHorizontal: 6, paddingTop: 3 },
  remark: { paddingHorizontal: 6, paddingTop: 4 },
  line: { flexDirection: "row", flexWrap: "wrap", alignItems: "flex-end", columnGap: 8 },
  content: { flexShrink: 1, maxWidth: "100%" },
  emoji: { fontSize: 42, lineHeight: 52 },
  meta: { flexDirection: "row", alignItems: "center", gap: 3, marginStart: "auto", paddingTop: 2 },
  onPicture: { position: "absolute", end: 8, bottom: 8, paddingHorizontal: 7, paddingBottom: 2, borderRadius: 10,
    backgroundColor: "#000000a6" },
  read: { width: 15, height: 15, borderRadius: 8 },
});
