import type { ReactElement } from "react";
import { ActivityIndicator, StyleSheet, View } from "react-native";

import { useGrowing, useSignals, useTyping } from "../../../client/src/react.js";
import { Replaceable, useLook } from "../look/look.js";
import { bubbleStyles } from "../message/bubble.js";
import { useTimeline } from "../message/context.js";
import { RichText } from "../message/rich_text.js";
import { AuthorFrame } from "../message/row.js";
import { t } from "../shared.js";
import { useChatState } from "../state.js";
import { Action } from "../ui/controls.js";
import { useAttempt } from "../ui/screen.js";
import { Words } from "../ui/words.js";

/** The end of a timeline: the answers that are being streamed, and who is typing. */
export function Activity(): ReactElement {
  const [{ people }, { conversation, thread }] = [useChatState(), useTimeline()];
  const [{ colors, labels }, attempt] = [useLook(), useAttempt()];
  const growing = useGrowing(conversation).filter(item => !thread || item.thread === thread);
  const names = useTyping(conversation).filter(user => !people.isBlocked(user)).map(people.nameOf);
  const signals = useSignals(conversation).map(({ user, text }) => t("authorAndText", people.nameOf(user), text));
  return (
    <View>
      {growing.map(({ key, sender: user, text, stoppable, stop: request }) => {
        const stop = stoppable ? () => attempt(request) : undefined;
        return (
          <Replaceable key={key} part="growingMessage"
            data={() => ({ conversation, user, author: people.nameOf(user), text, stop })}>
            <AuthorFrame user={user}>
              <View aria-busy style={[bubbleStyles.bubble, bubbleStyles.other, bubbleStyles.padded,
                { backgroundColor: colors.surface }]}>
                <RichText text={text} whole />
                <ActivityIndicator aria-hidden size="small" color={colors.faint} style={styles.writing} />
              </View>
              {stop && <Action icon="close" label={t("stopGrowing")} onPress={stop} />}
            </AuthorFrame>
          </Replaceable>
        );
      })}
      <Words size="small" tone="faint" numberOfLines={1} style={styles.typing}>
        {!thread && signals.concat(names.length > 0 ? labels.typing(names) : []).join(" · ")}
      </Words>
    </View>
  );
}

const styles = StyleSheet.create({
  typing: { minHeight: 24, paddingHorizontal: 16, paddingTop: 3 },
  writing: { alignSelf: "flex-end", transform: [{ scale: 0.7 }] },
});
