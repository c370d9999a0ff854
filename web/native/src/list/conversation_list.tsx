import { useEffect, useState, type ReactElement } from "react";
import { FlatList, StyleSheet, TextInput, View } from "react-native";

import type { Conversation, Message } from "../../../client/src/index.js";
import { inBackground } from "../../../client/src/internal.js";
import type { LiveListOptions } from "../../../client/src/list.js";
import { useConversations, useSearch } from "../../../client/src/react.js";
import { useLook } from "../look/look.js";
import { errorText, t } from "../shared.js";
import { useChatState, useObserved } from "../state.js";
import { ConnectionNotice, Empty, Failure, layout } from "../ui/controls.js";
import { Icon, IconButton } from "../ui/icon.js";
import { Screen } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { ChatMenu } from "./chat_menu.js";
import { ChatRow, HitRow } from "./row.js";

export interface ConversationListProps {
  /** `seq` is that of a message that the search has found. */
  onOpen: (conversation: Conversation, seq?: number) => void;
  /** The options of `useConversations`, such as a `tag`. */
  options?: LiveListOptions;
  /** A heading above the list. It keeps clear of the upper inset. */
  title?: string;
  /** False hides the search box. */
  searchable?: boolean;
}

export function ConversationList(props: ConversationListProps): ReactElement {
  return <Screen><List {...props} /></Screen>;
}

function List({ onOpen, options, title, searchable = true }: ConversationListProps): ReactElement {
  const { conversations, loaded, hasMore, error, more } = useConversations({ with: ["people"], ...options });
  const [{ chat, people, limits }, { labels, insets }] = [useChatState(), useLook()];
  const [[typed, setTyped], [selected, setSelected]] = [useState(""), useState<Conversation>()];
  const filter = typed.trim().toLowerCase();
  // Nodes do not know the names that the user sees, so a search loads the remaining pages.
  useEffect(() => void (filter && hasMore && inBackground(more())), [!filter, hasMore, conversations.length]);
  const search = useSearch(useObserved(limits).features.includes("search") ? filter : "");
  const chats = conversations.filter(each => !filter || people.titleOf(each).toLowerCase().includes(filter));
  const hits = filter ? search.messages.filter(x => conversations.includes(chat.conversation(x.conversation))) : [];

  const renderItem = ({ item }: { item: Conversation | Message }) => "seq" in item ? <>
    {item === hits[0] && <Words role="heading" size="small" bold tone="faint" style={styles.section}>
      {t("messages")}
    </Words>}
    <HitRow message={item} onOpen={() => onOpen(chat.conversation(item.conversation), item.seq)} />
  </> : <ChatRow conversation={item} onOpen={() => onOpen(item)} onMenu={() => setSelected(item)} />;
  const empty = error ? <Failure reason="request" text={errorText(error)} />
    : !loaded || search.searching ? <Empty reason="connecting" text={t(loaded ? "searching" : "connecting")} />
      : filter ? <Empty reason="other" icon="search" text={t("nothingFound")} />
        : <Empty reason="noChats" text={labels.noConversations} />;
  return <>
    {!!title && <Words role="heading" bold style={[styles.title, { marginTop: insets.top }]}>{title}</Words>}
    {searchable && <SearchBox text={typed} onChange={setTyped} />}
    <ConnectionNotice />
    <FlatList
      data={[...chats, ...hits]} keyExtractor={x => "seq" in x ? `${x.conversation} ${x.seq}` : x.id}
      renderItem={renderItem} ListEmptyComponent={empty}
      keyboardShouldPersistTaps="handled" keyboardDismissMode="on-drag" automaticallyAdjustKeyboardInsets
      contentContainerStyle={{ flexGrow: 1, paddingBottom: insets.bottom }}
      onEndReached={() => filter ? search.hasMore && search.more() : hasMore && inBackground(more())}
    />
    {selected && <ChatMenu inList conversation={selected} onClose={() => setSelected(undefined)} />}
  </>;
}

function SearchBox({ text, onChange }: { text: string; onChange: (text: string) => void }): ReactElement {
  const { colors, isRtl } = useLook();
  return (
    <View style={[layout.row, styles.search, { backgroundColor: colors.surface }]}>
      <Icon name="search" size={18} />
      <TextInput role="searchbox" aria-label={t("searchAll")} placeholder={t("searchAll")} enterKeyHint="search"
        placeholderTextColor={colors.faint} autoCorrect={false} value={text} onChangeText={onChange}
        style={[styles.field, { color: colors.text, textAlign: isRtl ? "right" : "left" }]} />
      {!!text && <IconButton name="close" size={18} label={t("cancel")} onPress={() => onChange("")} />}
    </View>
  );
}

const styles = StyleSheet.create({
  title: { paddingHorizontal: 16, paddingTop: 12, fontSize: 28, lineHeight: 36, fontWeight: "700" },
  search: { minHeight: 44, marginHorizontal: 16, marginVertical: 8, paddingStart: 12, borderRadius: 14 },
  field: { flex: 1, minWidth: 0, alignSelf: "stretch", paddingHorizontal: 2, paddingVertical: 0, fontSize: 16,
    outlineWidth: 0, outlineStyle: "solid" },
  section: { paddingHorizontal: 16, paddingTop: 12, paddingBottom: 2 },
});
