// What stands above the text box.

import type { ReactElement } from "react";
import { Pressable, ScrollView, StyleSheet, View } from "react-native";

import { handleOf, inPlainOrder, type Composer, type Suggestion, type Task } from "../../../client/src/internal.js";
import type { PickFiles } from "../adapters.js";
import { useLook } from "../look/look.js";
import { Avatar } from "../people/avatar.js";
import { preview, sizeOfFile, t } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { Icon, IconButton, type IconName } from "../ui/icon.js";
import { Words } from "../ui/words.js";

export function TaskLine({ task: { kind, message }, onCancel }: { task: Task; onCancel: () => void }): ReactElement {
  const [{ people: { nameOf } }, { labels, appLabels }] = [useChatState(), useLook()];
  return (
    <View style={styles.task}>
      <Icon name={kind} tone="accent" />
      <View role="status" style={layout.fill}>
        <Words size="small" bold tone="accent" numberOfLines={1}>
          {appLabels[kind] ?? (kind === "edit" ? t("editing") : t("replyingTo", nameOf(message.sender)))}
        </Words>
        <Words size="small" tone="faint" numberOfLines={1}>{preview(message, nameOf, 160)}</Words>
      </View>
      <IconButton name="close" size={18} label={labels.cancel} onPress={onCancel} />
    </View>
  );
}

export function Suggestions({ items, onPick }: { items: Suggestion[]; onPick: (item: Suggestion) => void }) {
  const { colors } = useLook();
  return (
    <ScrollView role="group" aria-label={t("suggestions")} keyboardShouldPersistTaps="always"
      style={styles.suggestions}>
      {items.map(item => (
        <Pressable key={item.user ?? item.text} role="button" onPress={() => onPick(item)}
          style={({ pressed }) => [styles.suggestion, pressed && { backgroundColor: colors.surface }]}>
          {item.user ? <Avatar user={item.user} size={30} /> : <View style={styles.all}><Icon name="at" /></View>}
          <Words bold size="medium" numberOfLines={1} style={layout.shrink}>
            {item.user ? item.text.slice(1) : item.text}
          </Words>
          <Words size="small" tone="faint">{item.user ? handleOf(item.user) : t("mentionAllHint")}</Words>
        </Pressable>
      ))}
    </ScrollView>
  );
}

export function StagedFiles({ composer }: { composer: Composer }): ReactElement {
  const [{ uploads }, { colors, labels, appLabels }] = [useChatState(), useLook()];
  return (
    <ScrollView horizontal role="group" aria-label={t("attached")} keyboardShouldPersistTaps="always"
      showsHorizontalScrollIndicator={false} contentContainerStyle={styles.files}>
      {composer.files.map((staged, at) => {
        const { file, maxBytes } = staged;
        const name = inPlainOrder(file.name ?? "");
        return (
          <View key={at} style={[styles.file, { backgroundColor: colors.surface }]}>
            <Icon name={file.type.startsWith("image/") ? "picture" : "file"} tone={maxBytes ? "danger" : "accent"} />
            <View style={layout.shrink}>
              {maxBytes ? <Words role="alert" size="small" tone="danger">{labels.tooLarge(name)}</Words> : <>
                <Words size="small" bold numberOfLines={1}>{name}</Words>
                <Words size="tiny" tone="faint">{sizeOfFile(file)}</Words>
              </>}
            </View>
            <IconButton name="close" size={16} label={appLabels.discard ?? t("remove", name)}
              onPress={() => uploads.unstage(composer.key, staged)} />
          </View>
        );
      })}
    </ScrollView>
  );
}

export interface Source {
  icon: IconName;
  label: string;
  pick: PickFiles;
}

/** It is no sheet, because iOS cannot open a picker while a modal is closing. */
export function Sources({ sources, onPick }: { sources: Source[]; onPick: (source: Source) => void }): ReactElement {
  const { colors } = useLook();
  return (
    <View style={styles.sources}>
      {sources.map(source => (
        <Pressable key={source.icon} role="button" onPress={() => onPick(source)}
          style={[layout.centre, styles.source, { backgroundColor: colors.surface }]}>
          <Icon name={source.icon} size={24} tone="accent" />
          <Words size="small" bold>{source.label}</Words>
        </Pressable>
      ))}
    </View>
  );
}

const styles = StyleSheet.create({
  task: { flexDirection: "row", alignItems: "center", gap: 14, paddingStart: 17, paddingEnd: 6, paddingTop: 4 },
  suggestions: { maxHeight: 200, flexGrow: 0, paddingTop: 4 },
  suggestion: { minHeight: 44, flexDirection: "row", alignItems: "center", gap: 10, paddingHorizontal: 14 },
  all: { width: 30, alignItems: "center" },
  files: { gap: 8, paddingHorizontal: 12, paddingTop: 10 },
  file: { maxWidth: 240, flexDirection: "row", alignItems: "center", gap: 8, paddingStart: 12, paddingVertical: 3,
    borderRadius: 14 },
  sources: { flexDirection: "row", gap: 8, paddingHorizontal: 12, paddingTop: 10 },
  source: { flex: 1, gap: 4, paddingVertical: 12, borderRadius: 14 },
});
