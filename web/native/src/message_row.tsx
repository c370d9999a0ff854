import type { ReactElement, ReactNode } from "react";
import { Image, Linking, Pressable, StyleSheet, View } from "react-native";

import type { Conversation, FileRef, Said, Shown } from "../../client/src/index.js";
import { inBackground, inPlainOrder, warningOf } from "../../client/src/internal.js";
import { useChat, useMessageText, useNames } from "../../client/src/react.js";
import { useLook } from "./look.js";
import { MessageActions, Reactions } from "./message_actions.js";
import { Action, Notice, timeOf, Words } from "./parts.js";

export interface MessageOptions {
  conversation: Conversation;
  /** Shows only the replies to the message with this seq. */
  thread?: number;
  /** Without it the timeline offers no threads. */
  onOpenThread?: (root: number) => void;
  /** By default the system opens the file's link. A sealed file needs this function, and `chat.download`. */
  onOpenFile?: (file: FileRef) => void;
  /** Replaces the text of a message, unless it returns undefined. */
  renderContent?: (message: Shown & Said) => ReactNode;
}

interface RowProps extends MessageOptions {
  message: Shown;
  previous: Shown | undefined;
  /** The message that this one answers, if the view has it. */
  quoted: Shown | undefined;
  isSelected: boolean;
  onSelect: (key: string | undefined) => void;
}

export function MessageRow(props: RowProps): ReactElement {
  const { conversation, message, previous, quoted, isSelected, onSelect, onOpenThread } = props;
  const [chat, look, { nameOf }] = [useChat(), useLook(), useNames()];
  const textOf = useMessageText(look);
  const text = textOf(message);
  const replies = "replies" in message && message.replies && onOpenThread
    ? <Action label={look.labels.replies(message.replies)} onPress={() => onOpenThread(message.seq)} /> : null;
  if (message.type !== "message")
    return <View>{text !== "" && <Words small tone="faint" style={styles.event}>{text}</Words>}{replies}</View>;

  const isOwn = message.sender === chat.user;
  const continues = previous?.type === "message" && previous.sender === message.sender;
  const files = message.attachments ?? (message.file ? [message.file] : []);
  const hasText = !!(message.text || !files[0] || message.forwarded || warningOf(message));
  const toggle = () => onSelect(isSelected ? undefined : message.key);
  return (
    <View style={[styles.row, isOwn && styles.own]}>
      <View style={[styles.bubble, { backgroundColor: look.colors[isOwn ? "own" : "surface"] }]}>
        {!isOwn && !continues && !conversation.peer && <Words small bold tone="accent">{nameOf(message.sender)}</Words>}
        {quoted && <Words small tone="faint" numberOfLines={2}>↩ {textOf(quoted)}</Words>}
        {files.map((file, i) => <File key={i} file={file} onOpenFile={props.onOpenFile} />)}
        <Pressable role="button" aria-expanded={isSelected} onPress={toggle} onLongPress={toggle}>
          {props.renderContent?.(message) ?? (hasText && <Words>{text}</Words>)}
          <Status message={message} />
        </Pressable>
      </View>
      {message.reactions && <Reactions conversation={conversation} message={message} />}
      {replies}
      {message.refused?.map(({ key, refused, fields }) => (
        <Notice key={key} isError text={`${look.labels.notSent(refused!.text)}\n${fields.text ?? ""}`.trim()}>
          <Action label={look.labels.discard} onPress={() => chat.drop(key)} />
        </Notice>
      ))}
      {(isSelected || message.waiting?.refused)
        && <MessageActions {...props} message={message} onDone={() => onSelect(undefined)} />}
    </View>
  );
}

function Status({ message: { waiting, time, edited, receipt } }: { message: Shown & Said }): ReactElement {
  const { labels, lang } = useLook();
  if (waiting?.refused)
    return <Words small tone="danger">{labels.notSent(waiting.refused.text)}</Words>;
  const parts = waiting ? [waiting.progress ? `${Math.floor(100 * waiting.progress)}%` : labels.waiting]
    : [timeOf(time, lang), edited && labels.edited, receipt && labels[receipt]];
  return <Words small tone="faint">{parts.filter(Boolean).join(" · ")}</Words>;
}

/** The link of a sealed file leads to encrypted bytes, and a waiting file has none. */
function File({ file, onOpenFile }: { file: FileRef } & Pick<MessageOptions, "onOpenFile">): ReactElement {
  const chat = useChat();
  const link = !file.key && file.url && chat.link(file.url);
  const canOpen = !!(onOpenFile ? file.url : link);
  return (
    <Pressable role="link" disabled={!canOpen}
      onPress={() => onOpenFile ? onOpenFile(file) : link && inBackground(Linking.openURL(link))}>
      {!!link && file.type.startsWith("image/")
        && <Image alt="" source={{ uri: chat.link(file.thumbnail?.url ?? link) }} style={styles.picture} />}
      <Words bold tone={canOpen ? "accent" : "text"}>{inPlainOrder(file.name)}</Words>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  row: { paddingHorizontal: 12, paddingVertical: 2, alignItems: "flex-start" },
  own: { alignItems: "flex-end" },
  bubble: { maxWidth: "85%", paddingHorizontal: 12, paddingVertical: 8, borderRadius: 14, gap: 2 },
  event: { padding: 8, textAlign: "center" },
  picture: { width: 220, height: 165, borderRadius: 8 },
});
