import { useEffect, useState, type ReactElement, type ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";

import { fromTime } from "../../../client/src/internal.js";
import { useLook } from "../look/look.js";
import { numeral, pollFacts, t, toggleVote } from "../shared.js";
import { useChatState, useSharedRoom } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { useAttempt, useToast } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { offersOf, useTimeline, type MessageProps } from "./context.js";

/** Its children stand at the end of its last line. */
export function Poll({ message, children }: MessageProps & { children: ReactNode }): ReactElement {
  const [state, { conversation, openMenu }, { colors }] = [useChatState(), useTimeline(), useLook()];
  const [room, attempt, toast] = [useSharedRoom(conversation), useAttempt(), useToast()];
  const { options, votes = 1, ends = Infinity } = message.poll!;
  const { counts = [], voters = 0, chosen = [], ended = false } = message.tally ?? {};
  const [, render] = useState({});
  useEffect(() => fromTime(state.chat, ends, () => render({})), [ends]);
  const hasEnded = ended || ends <= state.chat.now();
  const isClosed = hasEnded || conversation.sealed || !offersOf(state, room, message).react;
  const toggle = (option: number) => {
    const sent = toggleVote(conversation, message, option);
    return sent ? attempt(() => sent) : toast(t("chooseUpTo", votes));
  };
  return (
    <View style={styles.poll}>
      {options.map((option, at) => {
        const [count, isChosen] = [counts[at] ?? 0, chosen.includes(at)];
        return (
          <Pressable key={at} role="checkbox" aria-checked={isChosen} aria-label={`${option}, ${t("voteCount", count)}`}
            disabled={isClosed} onPress={() => toggle(at)} onLongPress={() => openMenu(message)} style={styles.option}>
            <View style={[layout.centre, styles.mark, votes > 1 && styles.square,
              isChosen ? { backgroundColor: colors.accent, borderWidth: 0 } : { borderColor: colors.faint }]}>
              {isChosen && <Icon name="check" size={15} tone="onAccent" />}
            </View>
            <View style={styles.result}>
              <View style={layout.row}>
                <Words size="medium" style={layout.fill}>{option}</Words>
                <Words size="small" bold tone="faint">{numeral(count)}</Words>
              </View>
              <View style={[styles.bar, { backgroundColor: colors.background }]}>
                <View style={[styles.bar,
                  { backgroundColor: colors.accent, width: `${100 * count / (voters || 1)}%` }]} />
              </View>
            </View>
          </Pressable>
        );
      })}
      <View style={layout.row}>
        <Words size="small" tone="faint" style={layout.fill}>
          {[t("voterCount", voters), pollFacts(message.poll!, hasEnded)].filter(Boolean).join(" · ")}
        </Words>
        {children}
      </View>
    </View>
  );
}

const styles = StyleSheet.create({
  poll: { width: 240, maxWidth: "100%", gap: 2 },
  option: { minHeight: 44, flexDirection: "row", alignItems: "center", gap: 10 },
  mark: { width: 22, height: 22, borderRadius: 11, borderWidth: 1.5 },
  square: { borderRadius: 6 },
  result: { flex: 1, gap: 4 },
  bar: { height: 5, flexDirection: "row", borderRadius: 3 },
});
