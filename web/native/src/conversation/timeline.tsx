import { useEffect, useMemo, useRef, useState, useSyncExternalStore, type ReactElement } from "react";
import { AppState, FlatList, Pressable, StyleSheet, View } from "react-native";

import type { Said, Shown } from "../../../client/src/index.js";
import { hasNoLogin, inBackground } from "../../../client/src/internal.js";
import { useMessages } from "../../../client/src/react.js";
import { useLook } from "../look/look.js";
import { TimelineContext, type MessageOptions, type TimelineScope } from "../message/context.js";
import { MessageMenu } from "../message/menu.js";
import { MessageRow } from "../message/row.js";
import { Viewer } from "../message/viewer.js";
import { continues, dayOf, errorText, isForPeople, t } from "../shared.js";
import { useChatState } from "../state.js";
import { Empty, Failure, layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Screen, useToast } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { Activity } from "./activity.js";
import { useScrollTo } from "./scroll_to.js";
import { useWindow } from "./window.js";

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
  return <Screen><Messages key={`${props.conversation.id} ${props.thread} ${props.at}`} {...props} /></Screen>;
}

function Messages({ at, focused = true, conversation, thread, onOpenThread, onOpenFile, renderContent }:
  TimelineProps) {
  const [{ chat, people }, { labels }, toast] = [useChatState(), useLook(), useToast()];
  const isHeld = people.awaitsBlocks && !conversation.peer;
  const { messages, view, older, loaded, error } =
    useMessages(isHeld ? undefined : conversation, { thread, at, with: ["people"] });
  const list = useRef<FlatList<Shown>>(null);
  const [selected, setSelected] = useState<string>();
  const [picture, setPicture] = useState<{ key: string; index: number }>();
  const [[isScrolled, setScrolled], [marked, setMarked]] = [useState(false), useState(at)];
  const rows = useMemo(() => messages.filter(isForPeople), [messages]);
  const newestFirst = useMemo(() => [...rows].reverse(), [rows]);
  const atEnd = view?.atEnd ?? true;
  const { isUnderWay, scrollTo, onScrollToIndexFailed } = useScrollTo(list, newestFirst, at);
  const showsEnd = atEnd && !isScrolled && !isUnderWay;

  // The line stays where it was when the conversation opened.
  const opening = useRef<{ read: number; unread: number }>(undefined);
  opening.current ??= thread ? { read: 0, unread: 0 } : conversation.info && { ...conversation.info };
  const { read = 0, unread = 0 } = opening.current ?? {};
  const firstUnread = unread > 0 && (view?.range?.[0] ?? 0) <= read + 1
    ? rows.find(row => row.seq > read && row.type !== "event" && row.sender !== chat.user) : undefined;
  const [oldestShown, setOldestShown] = useState<number>();
  const onViewableItemsChanged = useWindow(conversation, view, rows, showsEnd,
    seq => setOldestShown(before => Math.min(before ?? seq, seq)));
  const hasSkipped = unread > 0 && !at && (oldestShown ?? 0) > (firstUnread?.seq ?? read + 1);

  const isSeen = useSyncExternalStore(followAppState, isInForeground) && focused && showsEnd;
  const lastSeq = messages.reduce((last, { seq }) => Math.max(last, seq), 0);
  useEffect(() => {
    if (isSeen && lastSeq)
      inBackground(thread ? conversation.changeThread(thread, { read: lastSeq }) : conversation.read(lastSeq));
  }, [isSeen, lastSeq]);

  const goToEnd = () =>
    view && inBackground(view.jump().then(() => list.current?.scrollToOffset({ offset: 0, animated: false })));
  const lastSent = useRef(conversation.entries().at(-1)?.time ?? 0);
  useEffect(() => chat.outbox.on("change", entry => { // A view that is not at the end lacks a new own message.
    const isNew = entry.member === "send" && entry.time > lastSent.current;
    if (isNew && entry.conversation === conversation.id && entry.fields.thread === thread) {
      lastSent.current = entry.time;
      goToEnd();
    }
  }), [view]);
  /** Goes to the first row from this seq on. */
  const goTo = (seq: number, isExact = true) => view && inBackground(view.jump(seq).then(isThere => {
    const row = view.get().find(each => each.seq >= seq && isForPeople(each));
    if (!row || (isExact && !isThere))
      return toast(t(chat.state.name === "online" ? "error_unknown_message" : "error_offline"));
    setMarked(isExact ? seq : undefined);
    scrollTo(row.seq);
  }));
  const scope = useMemo((): TimelineScope => ({
    conversation, thread, onOpenThread, onOpenFile, renderContent, goTo,
    openMenu: ({ key }) => setSelected(key), openPicture: ({ key }, index) => setPicture({ key, index }),
  }), [view, onOpenThread, onOpenFile, renderContent]);

  const renderItem = ({ item, index }: { item: Shown; index: number }) => {
    const [before, { reply_to }] = [newestFirst[index + 1], item as Said];
    return <MessageRow message={item} quoted={reply_to ? rows.find(row => row.seq === reply_to) : undefined}
      grouped={item !== firstUnread && continues(before, item)} isFirstUnread={item === firstUnread}
      startsDay={!before || dayOf(before.time) !== dayOf(item.time)} marked={!!marked && item.seq === marked} />;
  };
  const subject = rows.find(row => row.key === selected);
  const isEmpty = rows.length < 3 && rows.every(({ type }) => type === "event");
  return (
    <TimelineContext.Provider value={scope}>
      <View style={layout.fill}>
        {isEmpty && !hasNoLogin(chat) && <View style={layout.cover}>
          {error ? <Failure reason="conversation" text={errorText(error)} />
            : <Empty reason={loaded ? "noMessages" : "connecting"} text={t(loaded ? "noMessages" : "connecting")} />}
        </View>}
        <FlatList
          ref={list} inverted role="log" aria-live="off" aria-label={t("messages")} tabIndex={0}
          data={newestFirst} renderItem={renderItem} initialNumToRender={15} windowSize={11}
          ListHeaderComponent={isHeld ? undefined : Activity} contentContainerStyle={!!thread && styles.belowRoot}
          keyboardShouldPersistTaps="handled" keyboardDismissMode="interactive"
          maintainVisibleContentPosition={
            { minIndexForVisible: 0, ...showsEnd && { autoscrollToTopThreshold: nearEnd } }}
          onScrollToIndexFailed={onScrollToIndexFailed} onViewableItemsChanged={onViewableItemsChanged}
          onScroll={event => setScrolled(event.nativeEvent.contentOffset.y > nearEnd)} scrollEventThrottle={100}
          onEndReached={() => inBackground(older())}
          onStartReached={() => !atEnd && !isUnderWay && inBackground(view!.newer())} onStartReachedThreshold={0.2}
        />
        {hasSkipped && <Jump icon="up" label={labels.unread(unread)} onPress={() => goTo(read + 1, false)} />}
        {!showsEnd && <Jump icon="down" label={labels.latest} onPress={goToEnd} />}
      </View>
      {subject?.type === "message" && <MessageMenu message={subject} onClose={() => setSelected(undefined)} />}
      {picture && <Viewer messages={rows} opened={picture} onClose={() => setPicture(undefined)} />}
    </TimelineContext.Provider>
  );
}

function Jump({ icon, label, onPress }: { icon: "up" | "down"; label: string; onPress: () => void }): ReactElement {
  const { colors } = useLook();
  return (
    <Pressable role="button" onPress={onPress} hitSlop={4}
      style={[layout.row, styles.jump, styles[icon], { backgroundColor: colors.raised, borderColor: colors.line }]}>
      <Words size="small" bold tone="accent">{label}</Words>
      <Icon name={icon} size={16} tone="accent" />
    </Pressable>
  );
}

const styles = StyleSheet.create({
  belowRoot: { flexGrow: 1, justifyContent: "flex-end" }, // The list is inverted.
  jump: { position: "absolute", minHeight: 36, paddingHorizontal: 14, borderWidth: 1, borderRadius: 18,
    boxShadow: "0 2px 10px #00000026" },
  up: { top: 10, alignSelf: "center" },
  down: { bottom: 10, end: 12 },
});
