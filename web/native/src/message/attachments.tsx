import type { ReactElement } from "react";
import { Image, Pressable, StyleSheet, useWindowDimensions, View } from "react-native";

import type { FileRef, Said, Shown } from "../../../client/src/index.js";
import { inPlainOrder, isVoiceNote } from "../../../client/src/internal.js";
import { useChat } from "../../../client/src/react.js";
import { useLook } from "../look/look.js";
import { filesOf, frameSize, numeral, showsAsPicture, sizeOfFile, t } from "../shared.js";
import { layout } from "../ui/controls.js";
import { Icon } from "../ui/icon.js";
import { isFetched, usePicture } from "../ui/media.js";
import { Words } from "../ui/words.js";
import { useOpenLink, useTimeline, type MessageProps } from "./context.js";
import { VoiceNote } from "./voice_note.js";

export const bubblePadding = 12;
const gap = 2;
/** A narrower picture would leave no room for its caption. */
const minWidth = 180;

/** The files of a waiting message have no link yet, and are read from the outbox. */
export const picturesOf = (message: Shown & Said): FileRef[] =>
  filesOf(message).filter(file => showsAsPicture(file) && (file.url || message.waiting));

const progressText = ({ waiting }: Shown) => waiting?.progress && !waiting.refused
  ? `${t("uploading")} ${numeral(Math.floor(100 * waiting.progress))}%` : undefined;

/** Returns the width of a bubble with pictures, and the size of each. Several stand in two columns. */
export function usePictureSizes(pictures: FileRef[]) {
  const padding = useLook().parts.messageBody ? 2 * bubblePadding : 0; // It surrounds the app's part.
  const most = Math.min(280, Math.round(useWindowDimensions().width * 0.68)) - padding;
  if (pictures.length === 1) {
    const { width, height } = frameSize(pictures[0]!, most);
    const size = { width: Math.max(width, minWidth), height: Math.max(height, 96) };
    return { width: size.width + padding, sizes: [size] };
  }
  const half = Math.floor((most - gap) / 2);
  const width = 2 * half + gap;
  const isWide = (at: number) => at === 0 && pictures.length % 2 === 1;
  const sizes = pictures.map((_, at) => ({ width: isWide(at) ? width : half, height: half }));
  return { width: width + padding, sizes };
}

export function Pictures({ message }: MessageProps): ReactElement {
  const pictures = picturesOf(message);
  const { sizes } = usePictureSizes(pictures);
  return (
    <View style={styles.pictures}>
      {pictures.map((file, at) =>
        <Picture key={`${at} ${file.sha256}`} message={message} file={file} size={sizes[at]!} />)}
    </View>
  );
}

function Picture({ message, file, size }: MessageProps & { file: FileRef; size: { width: number; height: number } }) {
  const [{ openMenu, openPicture, onOpenFile }, { colors }] = [useTimeline(), useLook()];
  const [index, waiting] = [filesOf(message).indexOf(file), file.url ? undefined : message.waiting];
  const { uri, failed, onError } =
    usePicture(waiting ? { type: file.type, size: file.size, queued: [waiting.key, index] } : file.thumbnail ?? file);
  const progress = progressText(message);
  return (
    <Pressable role="button" aria-label={inPlainOrder(file.name)} onLongPress={() => openMenu(message)}
      onPress={() => waiting ? openMenu(message) : onOpenFile ? onOpenFile(file) : openPicture(message, index)}
      style={[layout.centre, size, { backgroundColor: colors.line }]}>
      <Icon name={failed && !waiting ? "alert" : "picture"} size={28} />
      {!!uri && <Image source={{ uri }} onError={onError} style={layout.cover} />}
      {!!progress && <Words size="tiny" style={styles.progress}>{progress}</Words>}
    </Pressable>
  );
}

export function OtherFiles({ message }: MessageProps): ReactElement {
  const [pictures, { adapters }] = [picturesOf(message), useLook()];
  return <>
    {filesOf(message).map((file, at) => !pictures.includes(file) && (isVoiceNote(file) && file.url && adapters.play
      ? <View key={at} style={styles.voiceNote}><VoiceNote file={file} /></View>
      : <File key={at} message={message} file={file} />))}
  </>;
}

/** The link of a sealed file leads to encrypted bytes, and a waiting file has none. */
function File({ message, file }: MessageProps & { file: FileRef }): ReactElement {
  const [chat, { colors }, { onOpenFile, openMenu }, openLink] = [useChat(), useLook(), useTimeline(), useOpenLink()];
  const canOpen = !!file.url && (!!onOpenFile || !isFetched(chat, file));
  const open = () => !canOpen ? openMenu(message) : onOpenFile ? onOpenFile(file) : openLink(chat.link(file.url!));
  const icon = isVoiceNote(file) ? "mic" : file.type.startsWith("video/") ? "play"
    : file.type.startsWith("image/") ? "picture" : "file";
  return (
    <Pressable role={canOpen ? "link" : "button"} onPress={open} onLongPress={() => openMenu(message)}
      style={styles.file}>
      <View style={[layout.centre, styles.fileIcon, { backgroundColor: colors.background }]}>
        <Icon name={icon} tone="accent" />
      </View>
      <View style={layout.shrink}>
        <Words size="medium" bold numberOfLines={2}>
          {isVoiceNote(file) ? t("voiceNote") : inPlainOrder(file.name)}
        </Words>
        <Words size="small" tone="faint">{progressText(message) ?? sizeOfFile(file)}</Words>
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  pictures: { flexDirection: "row", flexWrap: "wrap", gap },
  progress: { position: "absolute", top: 8, start: 8, paddingHorizontal: 7, borderRadius: 10, color: "#ffffff",
    backgroundColor: "#000000a6" },
  voiceNote: { marginHorizontal: -4 },
  file: { flexDirection: "row", alignItems: "center", gap: 10, paddingVertical: 3 },
  fileIcon: { width: 42, height: 42, borderRadius: 12 },
});
