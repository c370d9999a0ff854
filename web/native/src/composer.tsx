import { useState, type ReactElement } from "react";
import { ScrollView, StyleSheet, TextInput, View } from "react-native";

import type { Conversation } from "../../client/src/index.js";
import { useComposer, useMessageText, type ComposerOptions, type ComposerState } from "../../client/src/react.js";
import { useLook } from "./look.js";
import { Action, Notice } from "./parts.js";

export interface ComposerProps extends ComposerOptions {
  conversation: Conversation;
  /** Opens the app's picker, and returns files of `fileFrom`. Without it the composer offers no files. */
  pickFiles?: () => Promise<Parameters<ComposerState["attach"]>[0]>;
  /** It is called when the user sends a new message. */
  onSend?: () => void;
}

export function Composer({ conversation, pickFiles, onSend, thread, prepareFile }: ComposerProps): ReactElement {
  const composer = useComposer(conversation, { thread, prepareFile });
  const look = useLook();
  const textOf = useMessageText(look);
  const [failure, setFailure] = useState<string>();
  const { colors, labels } = look;
  const { task } = composer;
  const attempt = async (action: () => Promise<unknown>) => {
    setFailure(undefined);
    await action().catch((error: Error) => setFailure(error.message));
  };
  const send = () => {
    if (task?.kind !== "edit")
      onSend?.();
    return attempt(composer.send);
  };

  if (!composer.mayWrite && task?.kind !== "edit")
    return <Notice text={labels.readOnly} />;
  return (
    <View style={{ backgroundColor: colors.background }}>
      {!!failure && <Notice isError text={failure} />}
      {composer.bytesLeft < 0 && <Notice isError text={labels.tooLong} />}
      {task && (
        <Notice text={`${labels[task.kind]}: ${textOf(task.message)}`}>
          <Action label={labels.cancel} onPress={composer.cancel} />
        </Notice>
      )}
      {composer.files.map((staged, i) => {
        const name = staged.file.name ?? "";
        return (
          <Notice key={i} isError={!!staged.maxBytes} text={staged.maxBytes ? labels.tooLarge(name) : name}>
            <Action label={labels.discard} onPress={() => composer.detach(staged)} />
          </Notice>
        );
      })}
      <ScrollView horizontal keyboardShouldPersistTaps="always">
        {composer.suggestions.map((x, i) => <Action key={i} label={x.text} onPress={() => composer.complete(x)} />)}
      </ScrollView>
      <View style={styles.line}>
        {pickFiles && composer.mayAttach
          && <Action label={labels.attach} onPress={() => attempt(async () => composer.attach(await pickFiles()))} />}
        <TextInput
          multiline aria-label={labels.message} placeholder={labels.message} placeholderTextColor={colors.faint}
          value={composer.text} onChangeText={text => composer.setText(text)}
          style={[styles.box, { color: colors.text, backgroundColor: colors.surface }]}
        />
        <Action label={labels.send} disabled={!composer.canSend} onPress={send} />
      </View>
    </View>
  );
}

const styles = StyleSheet.create({
  line: { flexDirection: "row", alignItems: "flex-end", padding: 8, gap: 4 },
  box: { flex: 1, minHeight: 44, maxHeight: 140, paddingHorizontal: 12, paddingVertical: 10, borderRadius: 14,
    fontSize: 16 },
});
