import { useEffect, useState, type ReactElement } from "react";
import { StyleSheet, View } from "react-native";

import type { Conversation } from "../../../client/src/index.js";
import { deletedName } from "../../../client/src/internal.js";
import { usePresence } from "../../../client/src/react.js";
import { ChatMenu } from "../list/chat_menu.js";
import { Replaceable, useLook } from "../look/look.js";
import { ChatAvatar } from "../people/avatar.js";
import { describePresence, t } from "../shared.js";
import { useChatState, useSharedRoom } from "../state.js";
import { layout } from "../ui/controls.js";
import { IconButton } from "../ui/icon.js";
import { Words } from "../ui/words.js";

export function Header({ conversation, thread, onBack }:
  { conversation: Conversation; thread?: number; onBack: () => void }): ReactElement {
  const [{ chat, people }, room, { colors, insets }] = [useChatState(), useSharedRoom(conversation), useLook()];
  const { peer } = conversation;
  const presence = usePresence(peer === deletedName ? undefined : peer);
  const [hasMenu, setMenu] = useState(false);
  const [wasRemoved, setRemoved] = useState(false);
  useEffect(() => chat.on("removed", removed => removed === conversation && setRemoved(true)), [conversation]);
  // The room keeps its last details after a deletion or a logout.
  const details = conversation.title && conversation.title !== deletedName ? room.details : undefined;
  const name = people.titleOf(conversation) || (wasRemoved ? t("deletedRoom") : "");
  const title = thread ? t("thread") : name;
  const subtitle = thread ? name : peer ? describePresence(presence) : details ? t("memberCount", details.total) : "";
  const openMenu = () => setMenu(true);
  return (
    <View style={[styles.header, { marginTop: insets.top, borderColor: colors.line }]}>
      <IconButton name="back" tone="text" label={t("goBack")} onPress={onBack} />
      <Replaceable part="header" data={() => ({ conversation, title, subtitle, openMenu })}>
        {!thread && <ChatAvatar conversation={conversation} size={38} />}
        <View style={[layout.fill, !thread && styles.lines]}>
          <Words role="heading" size="large" bold numberOfLines={1}>{title}</Words>
          {!!subtitle && <Words size="small" tone="faint" numberOfLines={1}>{subtitle}</Words>}
        </View>
        {!thread && <IconButton name="more" label={t("chatOptions")} onPress={openMenu} />}
      </Replaceable>
      {hasMenu && <ChatMenu conversation={conversation} onClose={() => setMenu(false)} />}
    </View>
  );
}

const styles = StyleSheet.create({
  header: { minHeight: 56, flexDirection: "row", alignItems: "center", paddingHorizontal: 4,
    borderBottomWidth: StyleSheet.hairlineWidth },
  lines: { paddingHorizontal: 10 },
});
