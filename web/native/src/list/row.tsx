import type { ReactElement, ReactNode } from "react";
import { Pressable, StyleSheet, View, type PressableProps } from "react-native";

import type { Conversation, Message } from "../../../client/src/index.js";
import { isMuted } from "../../../client/src/list.js";
import { useTyping } from "../../../client/src/react.js";
import { useDrafts } from "../composer/drafts.js";
import { Replaceable, useLook } from "../look/look.js";
import { ChatAvatar } from "../people/avatar.js";
import { lastLine, numeral, preview, previewLength, shortTime, t } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { isolated, Words } from "../ui/words.js";

function Frame({ children, ...rest }: PressableProps & { children: ReactNode }): ReactElement {
  const { colors } = useLook();
  return (
    <Pressable role="button" {...rest}
      style={({ pressed }) => [styles.row, pressed && { backgroundColor: colors.surface }]}>
      {children}
    </Pressable>
  );
}

export function ChatRow({ conversation, onOpen, onMenu }:
  { conversation: Conversation; onOpen: () => void; onMenu: () => void }): ReactElement {
  const [state, { labels }] = [useChatState(), useLook()];
  const { people } = state;
  const { info, sortTime, unread } = conversation;
  const mentions = (info?.mentions ?? 0) + (info?.thread_mentions ?? 0);
  const [muted, pinned, title] = [isMuted(info), !!info?.pinned, people.titleOf(conversation)];
  const { by = "", text, medium } = lastLine(state, conversation);
  const typing = useTyping(conversation).filter(user => !people.isBlocked(user));
  const draft = useDrafts().textOf(conversation.id).trim().slice(0, previewLength);
  const time = sortTime > 0 ? shortTime(sortTime) : "";
  const data = () => ({ conversation, title, preview: by + text, time, unread, mentions, muted, pinned });
  return (
    <Frame onPress={onOpen} onLongPress={onMenu} onAccessibilityAction={onMenu}
      accessibilityActions={[{ name: "longpress", label: t("chatOptions") }]}>
      <Replaceable part="row" data={data}>
        <ChatAvatar conversation={conversation} size={52} />
        <View style={styles.lines}>
          <View style={layout.row}>
            <Words bold numberOfLines={1} style={layout.shrink}>{title}</Words>
            {conversation.sealed && <Icon name="lock" size={15} label={labels.sealed} />}
            {muted && <Icon name="mute" size={15} label={t("muted")} />}
            <Words size="small" tone={unread && !muted ? "accent" : "faint"} style={styles.time}>{time}</Words>
          </View>
          <View style={layout.row}>
            <View style={styles.preview}>
              {typing.length > 0 ? <Line tone="accent">{labels.typing(typing.map(people.nameOf))}</Line>
                : draft ? <><Line tone="danger" fixed>{t("draft")}</Line><Line>{draft}</Line></> : <>
                  {!!by && <Line tone="text" fixed>{by.trim()}</Line>}
                  {medium && <Icon name="picture" size={16} />}
                  <Line>{text}</Line>
                </>}
            </View>
            {pinned && <Icon name="pin" size={16} label={t("pinned")} />}
            {mentions > 0 && <Badge label={t("mentionCount", mentions)} text="@" />}
            {unread > 0 ? <Badge label={labels.unread(unread)} muted={muted}
              text={unread > 999 ? `${numeral(999)}+` : numeral(unread)} />
              : !!info?.unread_from && <Badge label={t("markedUnread")} />}
          </View>
        </View>
      </Replaceable>
    </Frame>
  );
}

/** A message that a search has found. */
export function HitRow({ message, onOpen }: { message: Message; onOpen: () => void }): ReactElement {
  const { chat, people } = useChatState();
  const conversation = chat.conversation(message.conversation);
  const text = preview(message, people.nameOf, previewLength);
  return (
    <Frame onPress={onOpen}>
      <ChatAvatar conversation={conversation} size={52} />
      <View style={styles.lines}>
        <View style={layout.row}>
          <Words bold numberOfLines={1} style={layout.shrink}>{people.titleOf(conversation)}</Words>
          <Words size="small" tone="faint" style={styles.time}>{shortTime(message.time)}</Words>
        </View>
        <Words size="medium" tone="faint" numberOfLines={2}>
          {t("authorAndText", people.nameOf(message.sender), isolated(text))}
        </Words>
      </View>
    </Frame>
  );
}

/** The author stands apart from the text, because each has its own direction. */
function Line({ tone = "faint", fixed, children }:
  { tone?: "faint" | "text" | "accent" | "danger"; fixed?: boolean; children: string }): ReactElement {
  return (
    <Words size="medium" tone={tone} numberOfLines={1} style={fixed ? styles.author : layout.shrink}>{children}</Words>
  );
}

/** Without a text it is a dot. */
function Badge({ label, text, muted }: { label: string; text?: string; muted?: boolean }): ReactElement {
  const backgroundColor = useLook().colors[muted ? "faint" : "accent"];
  return (
    <View accessible role="img" aria-label={label}
      style={[layout.centre, text ? styles.badge : styles.dot, { backgroundColor }]}>
      {!!text && <Words size="small" bold tone="onAccent">{text}</Words>}
    </View>
  );
}

const styles = StyleSheet.create({
  row: { flexDirection: "row", alignItems: "center", gap: 12, paddingHorizontal: 16, paddingVertical: 10 },
  lines: { flex: 1, gap: 3 },
  time: { marginStart: "auto" },
  preview: { flex: 1, minHeight: 22, flexDirection: "row", alignItems: "center", gap: 4 },
  author: { flexShrink: 0, maxWidth: "55%" },
  badge: { minWidth: 22, minHeight: 22, paddingHorizontal: 5, borderRadius: 11 },
  dot: { width: 12, height: 12, borderRadius: 6 },
});
