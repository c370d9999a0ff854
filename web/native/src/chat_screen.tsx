import { useState, type ReactElement } from "react";
import { KeyboardAvoidingView } from "react-native";

import type { Conversation } from "../../client/src/index.js";
import { useMessageText, useNames, useRoom, useThread } from "../../client/src/react.js";
import { Composer, type ComposerProps } from "./composer.js";
import { useLook } from "./look.js";
import { ConnectionNotice, Notice } from "./parts.js";
import { Timeline, type TimelineProps } from "./timeline.js";

export interface ChatScreenProps extends TimelineProps, ComposerProps {
  /** The height of all that stands above this screen, such as a navigator's header. */
  keyboardOffset?: number;
}

/** A timeline above its composer, with the state of the connection and the last pin. The app draws the header. */
export function ChatScreen({ keyboardOffset, ...props }: ChatScreenProps): ReactElement {
  const { conversation, thread, at } = props;
  // A new message leaves the place at which the screen has opened.
  const [leftPlace, setLeftPlace] = useState<string>();
  const place = `${conversation.id} ${at}`;
  const onSend = () => {
    setLeftPlace(place);
    props.onSend?.();
  };
  const look = useLook();
  const [pin, textOf] = [useRoom(conversation).pins.at(-1), useMessageText(look)];
  return (
    <KeyboardAvoidingView behavior="padding" keyboardVerticalOffset={keyboardOffset} style={{ flex: 1 }}>
      <ConnectionNotice />
      {conversation.sealed && <Notice text={look.labels.sealed} />}
      {pin && !thread && <Notice text={`📌 ${textOf(pin)}`} />}
      {!!thread && <Root conversation={conversation} thread={thread} />}
      <Timeline {...props} at={place === leftPlace ? undefined : at} />
      <Composer key={`${conversation.id} ${thread}`} {...props} onSend={onSend} />
    </KeyboardAvoidingView>
  );
}

function Root({ conversation, thread }: { conversation: Conversation; thread: number }): ReactElement | undefined {
  const [{ root }, { nameOf }, textOf] = [useThread(conversation, thread), useNames(), useMessageText(useLook())];
  return root && <Notice text={`${nameOf(root.sender)}: ${textOf(root)}`} />;
}
