import { useEffect, useMemo, useRef, useState, type ComponentRef, type ReactElement } from "react";
import { Keyboard, Platform, Pressable, StyleSheet, TextInput, View } from "react-native";

import type { Conversation } from "../../../client/src/index.js";
import { Composer as ComposerState, prepareMedia } from "../../../client/src/internal.js";
import type { ComposerOptions } from "../../../client/src/react.js";
import type { PickFiles } from "../adapters.js";
import { Replaceable, useLook } from "../look/look.js";
import { markup, t, whyReadOnly } from "../shared.js";
import { useChatState, useObserved, useSharedRoom } from "../state.js";
import { layout, Notice } from "../ui/controls.js";
import { Icon, IconButton } from "../ui/icon.js";
import { Screen, useAttempt } from "../ui/screen.js";
import { Words } from "../ui/words.js";
import { useDrafts } from "./drafts.js";
import { Recording } from "./recorder.js";
import { Sources, StagedFiles, Suggestions, TaskLine, type Source } from "./trays.js";

export interface ComposerProps extends ComposerOptions {
  conversation: Conversation;
  /** Opens the app's picker, and returns files of `fileFrom`. It takes the place of the adapter of that name. */
  pickFiles?: PickFiles;
  /** It is called when the user sends a new message. */
  onSend?: () => void;
}

export function Composer(props: ComposerProps): ReactElement {
  return <Screen fitted><Frame key={`${props.conversation.id} ${props.thread}`} {...props} /></Screen>;
}

/** The keyboard covers the lower inset. */
function useLowerInset(): number {
  const [isCovered, setCovered] = useState(false);
  useEffect(() => {
    const when = Platform.OS === "ios" ? "Will" : "Did";
    const listeners = [
      Keyboard.addListener(`keyboard${when}Show`, () => setCovered(true)),
      Keyboard.addListener(`keyboard${when}Hide`, () => setCovered(false)),
    ];
    return () => listeners.forEach(listener => listener.remove());
  }, []);
  const { insets } = useLook();
  return isCovered ? 0 : insets.bottom;
}

/** A user who may not write gets a box only for an edit. */
function Frame({ conversation, thread, prepareFile = prepareMedia, ...rest }: ComposerProps): ReactElement {
  const [state, room, { colors, labels, appLabels }] = [useChatState(), useSharedRoom(conversation), useLook()];
  const prepare = useRef(prepareFile);
  useEffect(() => void (prepare.current = prepareFile));
  const composer = useObserved(useMemo(() =>
    new ComposerState(state, room, { thread, markup, prepareFile: (...all) => prepare.current(...all) }), [room]));
  const drafts = useDrafts();
  useEffect(() => drafts.changed(composer.key));
  const reason = whyReadOnly(state, room);
  return (
    <View style={[styles.frame, { borderColor: colors.line, paddingBottom: useLowerInset() }]}>
      {!reason && (composer.mayWrite || composer.editing) ? <Box {...rest} composer={composer} thread={thread} />
        : <Words role="status" size="medium" tone="faint" style={styles.readOnly}>
          {appLabels.readOnly ?? (reason ? t(reason) : labels.readOnly)}
        </Words>}
    </View>
  );
}

function Box({ composer, thread, pickFiles, onSend }:
  Omit<ComposerProps, "conversation"> & { composer: ComposerState }): ReactElement {
  const [{ colors, labels, appLabels, adapters, isRtl }, attempt] = [useLook(), useAttempt()];
  const { draft, draft: { task }, text, editing, files, suggestions, canSend, mayAttach, room } = composer;
  const [mode, setMode] = useState<"attaching" | "recording">();
  const input = useRef<ComponentRef<typeof TextInput>>(null);
  useEffect(() => void (task && input.current?.focus()), [task && draft.tasksSet]);

  const send = () => {
    if (composer.canSend && (!editing || editing.waiting))
      onSend?.();
    attempt(() => composer.send());
  };
  const sources = [
    { icon: "picture", label: t("pictures"), pick: adapters.pickPhotos },
    { icon: "camera", label: t("camera"), pick: adapters.takePhoto },
    { icon: "file", label: t("files"), pick: pickFiles ?? adapters.pickFiles },
  ].filter((source): source is Source => mayAttach && !editing && !!source.pick);
  const attach = ({ pick }: Source) => {
    setMode(undefined);
    attempt(async () => composer.attach([...await pick() ?? []].map(file => "file" in file ? file : { file })));
  };
  const toggleSources = () => sources.length === 1 ? attach(sources[0]!) : setMode(mode ? undefined : "attaching");
  const mayRecord = !!adapters.record && mayAttach && !editing;
  if (mode === "recording" && !mayRecord) // Or the microphone would start again after an edit.
    setMode(undefined);
  const hint = appLabels.message ?? t(files.length > 0 ? "caption" : thread ? "replyInThread" : "message");
  const forApp = () => ({
    conversation: room.conversation, thread, text, canSend, send,
    insert: (piece: string) => composer.setText(composer.text + piece),
  });
  return <>
    {composer.bytesLeft < 0 && <Notice isError icon="alert" text={labels.tooLong} />}
    {suggestions.length > 0 && <Suggestions items={suggestions} onPick={composer.complete} />}
    {task && <TaskLine task={task} onCancel={composer.cancel} />}
    {files.length > 0 && <StagedFiles composer={composer} />}
    {mode === "attaching" && sources.length > 0 && <Sources sources={sources} onPick={attach} />}
    <View style={[styles.line, sources.length === 0 && styles.withoutSources]}>
      {mode === "recording" ? <Recording onEnd={() => setMode(undefined)} onSend={note => {
        composer.sendFiles([note]);
        onSend?.();
      }} /> : <>
        {sources.length > 0 && <IconButton name={mode ? "close" : "plus"} label={mode ? t("close") : labels.attach}
          onPress={toggleSources} />}
        <View style={[styles.box, { backgroundColor: colors.surface }]}>
          {/* A browser's box does not grow by itself, so this copy of the text gives it its height. */}
          {Platform.OS === "web" && <Words aria-hidden style={[styles.text, styles.copy]}>{text} </Words>}
          <TextInput ref={input} multiline aria-label={labels.message} placeholder={hint}
            placeholderTextColor={colors.faint} value={text}
            onChangeText={next => composer.setText(next, endOfChange(text, next))}
            style={[styles.text, Platform.OS === "web" && layout.cover,
              { color: colors.text }, !text && { textAlign: isRtl ? "right" : "left" }]} />
        </View>
        <Replaceable part="composerButtons" data={forApp}>
          {mayRecord && !composer.hasContent
            ? <IconButton name="mic" label={t("record")} onPress={() => setMode("recording")} />
            : <IconButton filled name={editing ? "check" : "send"}
              label={appLabels.send ?? t(editing ? "save" : "send")} disabled={!canSend} onPress={send} />}
        </Replaceable>
      </>}
    </View>
    {composer.mayAlsoInRoom && <Pressable role="checkbox" aria-checked={draft.alsoInRoom} hitSlop={6}
      onPress={() => draft.set({ alsoInRoom: !draft.alsoInRoom })} style={[layout.row, styles.alsoInRoom]}>
      <View style={[layout.centre, styles.tick, { borderColor: colors.faint }]}>
        {draft.alsoInRoom && <Icon name="check" size={14} tone="accent" />}
      </View>
      <Words size="small" tone="faint">{t("alsoInRoom")}</Words>
    </Pressable>}
  </>;
}

/** The place of the caret after an edit. A phone reports its selection only after the text. */
function endOfChange(before: string, after: string): number {
  let kept = 0;
  const most = after.startsWith(before) ? 0 : Math.min(before.length, after.length);
  while (kept < most && before.at(-kept - 1) === after.at(-kept - 1))
    ++kept;
  return after.length - kept;
}

const styles = StyleSheet.create({
  frame: { borderTopWidth: StyleSheet.hairlineWidth },
  readOnly: { paddingHorizontal: 24, paddingVertical: 18, textAlign: "center" },
  line: { flexDirection: "row", alignItems: "flex-end", gap: 4, paddingHorizontal: 6, paddingVertical: 8 },
  withoutSources: { paddingStart: 12 },
  box: { flex: 1, borderRadius: 22, overflow: "hidden" },
  text: { minHeight: 44, maxHeight: 132, paddingHorizontal: 16, paddingTop: 11, paddingBottom: 11, fontSize: 16,
    lineHeight: 22, outlineWidth: 0, outlineStyle: "solid" },
  copy: { opacity: 0 },
  alsoInRoom: { minHeight: 32, paddingHorizontal: 19, paddingBottom: 8 },
  tick: { width: 18, height: 18, borderWidth: 1.5, borderRadius: 5 },
});
