import { useEffect, useMemo, useRef, useState, useSyncExternalStore, type ReactElement } from "react";
import { AppState, FlatList, StyleSheet, View } from "react-native";

import type { Conversation, Said, Shown } from "../../client/src/index.js";
import { inBackground } from "../../client/src/internal.js";
import { useGrowing, useMessages, useNames, useTyping } from "../../client/src/react.js";
import { useLook } from "./look.js";
import { MessageRow, type MessageOptions } from "./message_row.js";
import { Action, Words } from "./parts.js";
import { useScrollOnce } from "./scroll_once.js";

export interface TimelineProps extends MessageOptions {
  /** Opens at the message with this seq, such as that of a push. */
  at?: number;
  /** False while another screen covers this one. Nothing is marked as read then. */
  focused?: boolean;
}

/** Within so many points of the end, the user follows new messages. */
const nearEnd = 80;

function followAppState(listener: () => void): () => void {
  const subscription = AppState.addEventListener("change", listener);
  return () => subscription.remove();
}

const isInForeground = () => AppState.currentState !== "background";

export function Timeline(props: TimelineProps): ReactElement {
  return <Messages key={`${props.conversation.id} ${props.thread} ${props.at}`} {...props} />;
}

function Messages({ at, focused = true, ...shared }: TimelineProps): ReactElement {
  const { conversation, thread } = shared;
  const { messages, view, older } = useMessages(conversation, { thread, at });
  const { colors, labels } = useLook();
  const list = useRef<FlatList<Shown>>(null);
  const [selected, setSelected] = useState<string>();
  const [isScrolled, setScrolled] = useState(false);
  const newestFirst = useMemo(() => [...messages].reverse(), [messages]);
  const atEnd = view?.atEnd ?? true;
  const { isUnderWay, onScrollToIndexFailed } = useScrollOnce(list, newestFirst.findIndex(x => x.seq === at));
  const showsEnd = atEnd && !isScrolled && !isUnderWay;

  const isSeen = useSyncExternalStore(followAppState, isInForeground) && focused && showsEnd;
  const lastSeq = newestFirst.find(x => x.seq)?.seq;
  useEffect(() => {
    if (isSeen && lastSeq)
      inBackground(thread ? conversation.changeThread(thread, { read: lastSeq }) : conversation.read(lastSeq));
  }, [isSeen, lastSeq]);

  const goToEnd = () => view && inBackground(view.jump().then(() => list.current?.scrollToOffset({ offset: 0 })));
  const ownKey = newestFirst[0]?.waiting?.key;
  useEffect(() => void (ownKey && !isUnderWay && goToEnd()), [ownKey]);

  return (
    <View style={[styles.timeline, { backgroundColor: colors.background }]}>
      <FlatList
        ref={list} inverted data={newestFirst} extraData={selected} keyboardShouldPersistTaps="handled"
        maintainVisibleContentPosition={{ minIndexForVisible: 0, ...showsEnd && { autoscrollToTopThreshold: nearEnd } }}
        onScrollToIndexFailed={onScrollToIndexFailed}
        renderItem={({ item, index }) => (
          <MessageRow {...shared} message={item} previous={newestFirst[index + 1]} isSelected={item.key === selected}
            quoted={messages.find(x => x.seq === (item as Said).reply_to)} onSelect={setSelected} />
        )}
        ListHeaderComponent={thread ? null : <Activity conversation={conversation} />}
        onScroll={event => setScrolled(event.nativeEvent.contentOffset.y > nearEnd)} scrollEventThrottle={100}
        onEndReached={() => inBackground(older())}
        onStartReached={() => !atEnd && !isUnderWay && inBackground(view!.newer())} onStartReachedThreshold={0.2}
      />
      {!showsEnd && <Action label={labels.latest} onPress={goToEnd} />}
    </View>
  );
}

/** Shows the messages that are still growing, and who is typing. */
function Activity({ conversation }: { conversation: Conversation }): ReactElement {
  const [typing, growing] = [useTyping(conversation), useGrowing(conversation)];
  const [{ nameOf }, { labels }] = [useNames(), useLook()];
  return (
    <View style={styles.activity}>
      {growing.map(({ sender, text }, i) => <Words key={i}>{nameOf(sender)}: {text}</Words>)}
      {typing.length > 0 && <Words small tone="faint">{labels.typing(typing.map(nameOf))}</Words>}
    </View>
  );
}

const styles = StyleSheet.create({
  timeline: { flex: 1 },
  activity: { minHeight: 22, paddingHorizontal: 12 },
});
