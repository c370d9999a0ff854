import type { ReactElement } from "react";
import { FlatList, Pressable, StyleSheet, View } from "react-native";

import type { Conversation } from "../../client/src/index.js";
import { inBackground } from "../../client/src/internal.js";
import type { LiveListOptions } from "../../client/src/list.js";
import { useConversations, useMessageText, useNames } from "../../client/src/react.js";
import { useLook } from "./look.js";
import { ConnectionNotice, Notice, timeOf, Words } from "./parts.js";

export interface ConversationListProps {
  onOpen: (conversation: Conversation) => void;
  /** The options of `useConversations`, such as a `tag`. */
  options?: LiveListOptions;
}

export function ConversationList({ onOpen, options }: ConversationListProps): ReactElement {
  const { conversations, loaded, hasMore, error, more } = useConversations(options);
  const { colors, labels } = useLook();
  return (
    <View style={[styles.wide, { backgroundColor: colors.background }]}>
      <ConnectionNotice />
      <FlatList
        data={conversations} keyExtractor={({ id }) => id}
        renderItem={({ item }) => <Row conversation={item} onOpen={onOpen} />}
        onEndReached={() => hasMore && inBackground(more())}
        ListEmptyComponent={error ? <Notice isError text={error.message} />
          : loaded ? <Notice text={labels.noConversations} /> : null}
      />
    </View>
  );
}

function Row({ conversation, onOpen }: { conversation: Conversation } & ConversationListProps): ReactElement {
  const look = useLook();
  const [title, textOf] = [useNames().titleOf(conversation), useMessageText(look)];
  const { latest, active, unread } = conversation;
  return (
    <Pressable role="button" onPress={() => onOpen(conversation)} style={styles.row}>
      <View aria-hidden style={[styles.initial, { backgroundColor: look.colors.own }]}>
        <Words bold>{[...title][0]?.toUpperCase()}</Words>
      </View>
      <View style={styles.wide}>
        <Words bold numberOfLines={1}>{title}</Words>
        {latest && <Words tone="faint" numberOfLines={1}>{textOf(latest)}</Words>}
      </View>
      <View style={styles.end}>
        {active > 0 && <Words small tone="faint">{timeOf(active, look.lang)}</Words>}
        {unread > 0 && <Words small bold tone="accent">{look.labels.unread(unread)}</Words>}
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  wide: { flex: 1 },
  row: { flexDirection: "row", alignItems: "center", gap: 12, padding: 12 },
  initial: { width: 44, height: 44, borderRadius: 22, alignItems: "center", justifyContent: "center" },
  end: { alignItems: "flex-end", gap: 4 },
});
