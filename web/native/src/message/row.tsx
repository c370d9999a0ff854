import { memo, useEffect, useState, type ReactElement, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";

import type { Shown } from "../../../client/src/index.js";
import { tintsOf } from "../look/colors.js";
import { Replaceable, useLook } from "../look/look.js";
import { Avatar } from "../people/avatar.js";
import { changeText, clock, dayName, errorText, followAuthor, hueFor, roleLabel, summary, t } from "../shared.js";
import { useChatState, useSharedRoom } from "../state.js";
import { Action, layout } from "../ui/controls.js";
import { alignedToEnd, Words } from "../ui/words.js";
import { Bubble, bubbleStyles } from "./bubble.js";
import { useTimeline } from "./context.js";
import { Reactions } from "./reactions.js";

interface RowProps {
  message: Shown;
  /** The message that this one answers, if the view has it. */
  quoted: Shown | undefined;
  /** The same author wrote the one before. */
  grouped: boolean;
  startsDay: boolean;
  isFirstUnread: boolean;
  /** A jump led here. */
  marked: boolean;
}

/** A row renders only when its props change, so a new message draws no other. */
export const MessageRow = memo(function MessageRow(props: RowProps): ReactElement {
  const { colors } = useLook();
  return (
    <View>
      {props.startsDay && <Separator text={dayName(props.message.time)} />}
      {props.isFirstUnread && <Separator text={t("unreadLine")} isUnread />}
      <View style={props.marked && { backgroundColor: colors.mention }}><Content {...props} /></View>
    </View>
  );
});

function Separator({ text, isUnread }: { text: string; isUnread?: boolean }): ReactElement {
  const rule = <View style={[styles.rule, { backgroundColor: useLook().colors[isUnread ? "accent" : "line"] }]} />;
  return (
    <View style={styles.separator}>
      {rule}<Words role="heading" size="small" bold tone={isUnread ? "accent" : "faint"}>{text}</Words>{rule}
    </View>
  );
}

function Content({ message, quoted, grouped }: RowProps): ReactElement {
  const [{ chat, people }, { colors, labels }] = [useChatState(), useLook()];
  const { conversation, thread, onOpenThread, openMenu } = useTimeline();
  const [unfolded, setUnfolded] = useState(false);
  const { sender, time } = message;
  const text = () => summary(message, people.nameOf);
  if (message.type === "event")
    return <Words size="small" tone="faint" style={styles.event}>{text()}</Words>;
  if (message.type === "message" && !conversation.peer && people.isBlocked(sender) && !unfolded)
    return (
      <View style={[layout.row, layout.centre]}>
        <Words size="small" tone="faint">{t("folded")}</Words>
        <Action label={t("unfold")} onPress={() => setUnfolded(true)} />
      </View>
    );

  const { replies = 0 } = message as { replies?: number };
  const frame = (
    <AuthorFrame user={sender} grouped={grouped}>
      {message.type === "message" ? <Bubble message={message} quoted={quoted} />
        : <View style={[bubbleStyles.bubble, bubbleStyles.padded, styles.gone, { borderColor: colors.line }]}>
          <Words size="medium" tone="faint" style={styles.italic}>{text()}</Words>
        </View>}
      {message.type === "message" && message.reactions && <Reactions message={message} />}
      {replies > 0 && !thread && onOpenThread
        && <Action icon="thread" label={labels.replies(replies)} onPress={() => onOpenThread(message.seq)} />}
    </AuthorFrame>
  );
  return <>
    {message.type !== "message" ? frame : <Replaceable part="message" data={() => ({
      conversation, message, author: people.nameOf(sender), text: text(), time: clock(time), grouped,
      own: sender === chat.user, openMenu: () => openMenu(message),
    })}>{frame}</Replaceable>}
    {message.waiting && <NotSent waiting={message.waiting} />}
    {message.refused?.map(entry => <NotSent key={entry.key} waiting={entry} change={changeText(entry, message)} />)}
  </>;
}

/** Puts a bubble on its author's side. In a room, the first of a group has the avatar and the name. */
export function AuthorFrame({ user, grouped, children }: { user: string; grouped?: boolean; children: ReactNode }) {
  const [{ chat }, { conversation }] = [useChatState(), useTimeline()];
  const own = user === chat.user;
  const hasAuthors = !own && !conversation.peer;
  return (
    <View style={[styles.message, grouped && styles.grouped, own && styles.own]}>
      {hasAuthors && <View style={styles.avatar}>{!grouped && <Avatar user={user} size={32} />}</View>}
      <View style={[styles.column, own && styles.ownColumn]}>
        {hasAuthors && !grouped && <Author user={user} />}
        {children}
      </View>
    </View>
  );
}

function Author({ user }: { user: string }): ReactElement {
  const [state, { colors, isDark }] = [useChatState(), useLook()];
  const [room, [, render]] = [useSharedRoom(useTimeline().conversation), useState({})];
  useEffect(() => followAuthor(room, user, () => render({})), [room, user]);
  const role = roleLabel(state, room, user);
  return (
    <View style={[layout.row, styles.author]}>
      <Words size="small" bold numberOfLines={1}
        style={[layout.shrink, { color: tintsOf(hueFor(user), isDark).color }]}>
        {state.people.nameOf(user)}
      </Words>
      {!!role && <View style={[styles.role, { backgroundColor: colors.surface }]}>
        <Words size="tiny" bold tone="faint" style={styles.roleText}>{role}</Words>
      </View>}
    </View>
  );
}

/** Why a message, or a `change` of one, does not leave the outbox. */
function NotSent({ waiting: { key, refused, delayed }, change }:
  { waiting: NonNullable<Shown["waiting"]>; change?: string }): ReactElement | null {
  const [{ chat }, { labels, isRtl }] = [useChatState(), useLook()];
  const delays =
    { too_fast: "waitsForTurn", identity_changed: "waitsForReview", storage_full: "error_storage_full" } as const;
  const delay = delays[delayed as keyof typeof delays];
  return refused ? (
    <View style={styles.notSent}>
      <Words role="alert" size="small" tone="danger" style={[styles.reason, alignedToEnd(isRtl)]}>
        {change && `“${change}” `}{labels.notSent(errorText(refused))}
      </Words>
      <View style={layout.row}>
        <Action label={labels.discard} tone="faint" onPress={() => chat.drop(key)} />
        {refused.code !== "restored" && <Action label={labels.retry} onPress={() => chat.retry(key)} />}
      </View>
    </View>
  ) : delay ? <View style={styles.notSent}><Words role="status" size="small" tone="faint">{t(delay)}</Words></View>
    : null;
}

const styles = StyleSheet.create({
  separator: { flexDirection: "row", alignItems: "center", gap: 12, paddingHorizontal: 16, paddingTop: 16,
    paddingBottom: 4 },
  rule: { flex: 1, height: StyleSheet.hairlineWidth },
  event: { paddingHorizontal: 32, paddingVertical: 6, textAlign: "center" },
  message: { flexDirection: "row", gap: 8, paddingStart: 12, paddingEnd: 44, paddingTop: 10, paddingBottom: 1 },
  grouped: { paddingTop: 2 },
  own: { paddingStart: 60, paddingEnd: 12 },
  avatar: { width: 32, paddingTop: 2 },
  column: { flex: 1, alignItems: "flex-start" },
  ownColumn: { alignItems: "flex-end" },
  author: { maxWidth: "100%", paddingHorizontal: 2, paddingBottom: 3 },
  role: { paddingHorizontal: 6, paddingVertical: 1, borderRadius: 6 },
  roleText: { textTransform: "capitalize" },
  gone: { borderWidth: 1 },
  italic: { fontStyle: "italic" },
  notSent: { alignItems: "flex-end", paddingStart: 60, paddingEnd: 8, paddingTop: 4 },
  reason: { paddingHorizontal: 6 },
});
