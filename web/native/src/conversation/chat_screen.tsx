import { useState, type ReactElement } from "react";
import { KeyboardAvoidingView, Pressable, ScrollView, StyleSheet, View } from "react-native";

import type { Conversation, Message } from "../../../client/src/index.js";
import { useRoom, useThread } from "../../../client/src/react.js";
import { Composer, type ComposerProps } from "../composer/composer.js";
import { Replaceable, useLook } from "../look/look.js";
import { preview, summary, t } from "../shared.js";
import { useChatState } from "../state.js";
import { ConnectionNotice, layout, Notice } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { Screen } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { Header } from "./header.js";
import { Timeline, type TimelineProps } from "./timeline.js";

export interface ChatScreenProps extends TimelineProps, ComposerProps {
  /** The height of all that stands above this screen, such as a navigator's header. */
  keyboardOffset?: number;
  /** With it the screen has a header of its own, which keeps clear of the upper inset. */
  onBack?: () => void;
}

/** A timeline above its composer, with the state of the connection, and the last pin or the thread's root. */
export function ChatScreen(props: ChatScreenProps): ReactElement {
  return <Screen><Content key={`${props.conversation.id} ${props.thread} ${props.at}`} {...props} /></Screen>;
}

function Content({ keyboardOffset, onBack, ...props }: ChatScreenProps): ReactElement {
  const { conversation, thread } = props;
  const [{ labels }, pin] = [useLook(), useRoom(conversation).pins.at(-1)];
  const isHeld = useChatState().people.awaitsBlocks && !conversation.peer;
  const [place, setPlace] = useState({ at: props.at, visit: 0 });
  return (
    <KeyboardAvoidingView behavior="padding" keyboardVerticalOffset={keyboardOffset} style={layout.fill}>
      {onBack && <Header conversation={conversation} thread={thread} onBack={onBack} />}
      <ConnectionNotice />
      {conversation.sealed && <Notice icon="lock" text={labels.sealed} />}
      {pin && !thread && !isHeld && <Pressable role="button"
        onPress={() => setPlace({ at: pin.seq, visit: place.visit + 1 })}>
        <Banner icon="pin" message={pin} />
      </Pressable>}
      {!!thread && !isHeld && <Root conversation={conversation} thread={thread} />}
      <Timeline key={place.visit} {...props} at={place.at} />
      <Composer {...props} />
    </KeyboardAvoidingView>
  );
}

function Root({ conversation, thread }: { conversation: Conversation; thread: number }): ReactElement | undefined {
  const [{ chat, people }, { root }] = [useChatState(), useThread(conversation, thread)];
  if (root?.type !== "message" || people.isBlocked(root.sender))
    return root && <Banner icon="thread" message={root} />;
  const data = () =>
    ({ conversation, message: root, own: root.sender === chat.user, text: summary(root, people.nameOf) });
  return <Banner icon="thread" message={root} wrap={text => (
    <ScrollView style={styles.root}><Replaceable part="messageBody" data={data}>{text}</Replaceable></ScrollView>
  )} />;
}

function Banner({ icon, message, wrap = text => text }:
  { icon: "pin" | "thread"; message: Message; wrap?: (text: ReactElement) => ReactElement }): ReactElement {
  const [{ people }, { colors }] = [useChatState(), useLook()];
  return (
    <View style={[styles.banner, { borderColor: colors.line }]}>
      <Icon name={icon} size={18} tone="accent" label={t(icon === "pin" ? "pinned" : "thread")} />
      <View style={layout.fill}>
        <Words size="small" bold numberOfLines={1}>{people.nameOf(message.sender)}</Words>
        {wrap(<Words size={icon === "pin" ? "small" : "medium"} tone="faint" numberOfLines={icon === "pin" ? 1 : 4}>
          {people.isBlocked(message.sender) ? t("folded") : preview(message, people.nameOf, 300)}
        </Words>)}
      </View>
    </View>
  );
}

const styles = StyleSheet.create({
  banner: { flexDirection: "row", alignItems: "center", gap: 13, paddingHorizontal: 17, paddingVertical: 8,
    borderBottomWidth: StyleSheet.hairlineWidth },
  root: { maxHeight: 160, flexGrow: 0 },
});
