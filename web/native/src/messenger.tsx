import { useCallback, useEffect, useState, type ReactElement } from "react";
import { BackHandler, Platform, View } from "react-native";

import type { Conversation } from "../../client/src/index.js";
import { useChat } from "../../client/src/react.js";
import { ChatScreen, type ChatScreenProps } from "./conversation/chat_screen.js";
import { ConversationList, type ConversationListProps } from "./list/conversation_list.js";
import { useLook, WithLook } from "./look/look.js";
import { t } from "./shared.js";
import { layout } from "./ui/controls.js";

export interface MessengerProps extends Omit<ConversationListProps, "onOpen">,
  Pick<ChatScreenProps, "focused" | "keyboardOffset" | "onOpenFile" | "prepareFile" | "renderContent"> {
  /** Each new value opens its conversation, as for the result of `placeOf`. */
  place?: Place;
}

interface Place {
  conversation: Conversation;
  seq?: number;
}

/** The list, a conversation and its thread, for an app that has no navigator for them. */
export function Messenger(props: MessengerProps): ReactElement {
  const chat = useChat();
  const { conversation } = props.place ?? {};
  // What one user has opened or searched for must not show to the next.
  const place = conversation && conversation === chat.conversation(conversation.id) ? props.place : undefined;
  return <WithLook><Stack key={`${chat.url} ${chat.user}`} {...props} place={place} /></WithLook>;
}

function Stack({ place, title, options, searchable, focused = true, ...shared }: MessengerProps): ReactElement {
  useLook(); // The title follows the language.
  const [stack, setStack] = useState<(Place & { thread?: number })[]>([]);
  useEffect(() => place && setStack([place]), [place]);
  const back = () => setStack(stack.slice(0, -1));
  const openThread = useCallback((thread: number) =>
    setStack(([first]) => [first!, { conversation: first!.conversation, thread }]), []);
  useEffect(() => {
    if (Platform.OS !== "android" || stack.length === 0 || !focused)
      return;
    const listener = BackHandler.addEventListener("hardwareBackPress", () => {
      back();
      return true;
    });
    return () => listener.remove();
  }, [stack, focused]);

  const screens = [
    <ConversationList title={title ?? t("chats")} options={options} searchable={searchable}
      onOpen={(conversation, seq) => setStack([{ conversation, seq }])} />,
    ...stack.map(({ conversation, seq, thread }, at) => <ChatScreen {...shared} conversation={conversation} at={seq}
      thread={thread} focused={focused && at === stack.length - 1} onOpenThread={openThread} onBack={back} />),
  ];
  // Covered screens stay mounted, and so keep their places.
  return (
    <View style={layout.fill}>
      {screens.map((screen, at) => (
        <View key={at} aria-hidden={at < stack.length} {...{ inert: at < stack.length }} style={layout.cover}>
          {screen}
        </View>
      ))}
    </View>
  );
}
