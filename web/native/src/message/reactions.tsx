import type { ReactElement } from "react";
import { Pressable, StyleSheet, View } from "react-native";

import { useLook } from "../look/look.js";
import { commonEmoji, numeral, quickReactions, reactOrUndo, t } from "../shared.js";
import { useChatState, useSharedRoom } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { useAttempt } from "../ui/screen.js";
import type { Choose } from "../ui/sheet.js";
import { Words } from "../ui/words.js";
import { offersOf, useTimeline, type MessageProps } from "./context.js";

export function Reactions({ message }: MessageProps): ReactElement {
  const [state, { conversation }, { colors }, attempt] = [useChatState(), useTimeline(), useLook(), useAttempt()];
  const mayReact = offersOf(state, useSharedRoom(conversation), message).react;
  return (
    <View style={styles.reactions}>
      {Object.entries(message.reactions ?? {}).map(([reaction, count]) => {
        const isOwn = !!message.reacted?.includes(reaction);
        return (
          <Pressable key={reaction} role="checkbox" aria-checked={isOwn} disabled={!mayReact} hitSlop={{ bottom: 12 }}
            onPress={() => attempt(() => reactOrUndo(conversation, message, reaction))} style={[styles.reaction,
              isOwn ? { borderColor: colors.accent, backgroundColor: colors.own } : { borderColor: colors.line }]}>
            <Words size="small">{commonEmoji.get(reaction) ?? reaction} {numeral(count)}</Words>
          </Pressable>
        );
      })}
    </View>
  );
}

/** The usual reactions and a button for more, or with `all` the common emoji. */
export function ReactionPicker({ message, choose, all }: MessageProps & { choose: Choose; all?: boolean }) {
  const [{ conversation }, { colors }] = [useTimeline(), useLook()];
  const more = { title: t("emoji"), content: () => <ReactionPicker all message={message} choose={choose} /> };
  return (
    <View style={[styles.picker, all && styles.grid]}>
      {(all ? [...new Set(commonEmoji.values())] : quickReactions).map(emoji => (
        <Pressable key={emoji} role="button"
          onPress={() => choose({ run: () => reactOrUndo(conversation, message, emoji) })}
          style={[layout.centre, styles.choice,
            !all && { backgroundColor: colors[message.reacted?.includes(emoji) ? "own" : "surface"] }]}>
          <Words style={styles.emoji}>{emoji}</Words>
        </Pressable>
      ))}
      {!all && <Pressable role="button" aria-label={t("react")} onPress={() => choose({ opens: more })}
        style={[layout.centre, styles.choice, { backgroundColor: colors.surface }]}>
        <Icon name="plus" />
      </Pressable>}
    </View>
  );
}

const styles = StyleSheet.create({
  reactions: { flexDirection: "row", flexWrap: "wrap", gap: 4, paddingTop: 4, paddingBottom: 2 },
  reaction: { paddingHorizontal: 9, paddingVertical: 4, borderWidth: 1, borderRadius: 14 },
  picker: { flexDirection: "row", justifyContent: "space-between", paddingHorizontal: 18, paddingVertical: 8 },
  grid: { flexWrap: "wrap", justifyContent: "center", paddingHorizontal: 8 },
  choice: { width: 46, height: 46, borderRadius: 23 },
  emoji: { fontSize: 23, lineHeight: 30 },
});
