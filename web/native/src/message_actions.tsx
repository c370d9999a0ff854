// The buttons below a message.

import { useState, type ReactElement } from "react";
import { StyleSheet, View } from "react-native";

import type { Conversation, ParleyError, Said, Shown } from "../../client/src/index.js";
import { useChat, useComposer, usePermissions } from "../../client/src/react.js";
import { useLook } from "./look.js";
import { Action } from "./parts.js";

interface Subject {
  conversation: Conversation;
  message: Shown & Said;
}

interface ActionsProps extends Subject {
  thread?: number;
  onOpenThread?: (root: number) => void;
  onDone: () => void;
}

const offeredReactions = ["👍", "❤️", "😂"];

/** A view knows only the own reactions whose records it has. The node answers a repeated one with `unchanged`. */
function toggleReaction({ conversation, message: { seq, reacted } }: Subject, reaction: string): void {
  const takeBack = () => void conversation.unreact(seq, reaction);
  if (reacted?.includes(reaction))
    takeBack();
  else
    conversation.react(seq, reaction).catch(({ code }: ParleyError) => code === "unchanged" && takeBack());
}

export function Reactions(subject: Subject): ReactElement {
  const may = usePermissions(subject.conversation);
  const { reactions = {}, reacted } = subject.message;
  return (
    <View style={styles.actions}>
      {Object.entries(reactions).map(([reaction, count]) => (
        <Action key={reaction} label={`${reaction} ${count}`} tone={reacted?.includes(reaction) ? "accent" : "text"}
          disabled={!may("react")} onPress={() => toggleReaction(subject, reaction)} />
      ))}
    </View>
  );
}

/** Offers only what the user may do. A message of a live room has no seq, so nothing can refer to it. */
export function MessageActions(props: ActionsProps): ReactElement {
  const { conversation, message, thread, onOpenThread, onDone } = props;
  const [chat, { labels }, may] = [useChat(), useLook(), usePermissions(conversation)];
  const composer = useComposer(conversation, { thread });
  const [isConfirming, setConfirming] = useState(false);
  const { seq, waiting } = message;
  const isOwn = message.sender === chat.user;
  const offer = (isAllowed: unknown, label: string, action: () => unknown) =>
    !!isAllowed && <Action key={label} label={label} onPress={() => [action(), onDone()]} />;
  if (isConfirming)
    return (
      <View style={styles.actions}>
        {offer(true, labels.recallForAll, () => conversation.recall(seq))}
        <Action label={labels.cancel} onPress={onDone} />
      </View>
    );
  return (
    <View style={styles.actions}>
      {offeredReactions.map(x => offer(seq && may("react"), x, () => toggleReaction(props, x)))}
      {offer(seq && composer.mayWrite, labels.reply, () => composer.reply(message))}
      {offer(seq && onOpenThread && !thread && may("reply"), labels.thread, () => onOpenThread!(message.thread ?? seq))}
      {offer(isOwn && message.text && (seq ? may("edit") : waiting?.refused && composer.mayWrite), labels.edit,
        () => composer.edit(message))}
      {seq > 0 && isOwn && may("recall_own") && <Action label={labels.recall} onPress={() => setConfirming(true)} />}
      {offer(waiting && !waiting.refused, labels.cancel, () => chat.cancel(waiting!.key))}
      {offer(waiting?.refused && waiting.progress !== undefined, labels.retry, () => chat.retry(waiting!.key))}
      {offer(waiting?.refused, labels.discard, () => chat.drop(waiting!.key))}
    </View>
  );
}

const styles = StyleSheet.create({ actions: { flexDirection: "row", flexWrap: "wrap" } });
