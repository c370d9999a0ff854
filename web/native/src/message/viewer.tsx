// Shows a picture on the whole screen, and pages through the others of its timeline.

import { useEffect, useRef, useState, type ReactElement } from "react";
import { Image, Modal, StyleSheet, View, type GestureResponderEvent } from "react-native";

import type { FileRef, Shown } from "../../../client/src/index.js";
import { inPlainOrder } from "../../../client/src/internal.js";
import { useLook } from "../look/look.js";
import { dateAndTime, galleryOf, previewOf, t } from "../shared.js";
import { useChatState } from "../state.js";
import { layout } from "../ui/controls.js";
import { IconButton } from "../ui/icon.js";
import { usePicture } from "../ui/media.js";
import { Directed } from "../ui/screen.js";
import { Words } from "../ui/words.js";

const maxZoom = 8;
const swipePoints = 50;
const white = "#ffffff";

interface Props {
  messages: readonly Shown[];
  opened: { key: string; index: number };
  onClose: () => void;
}

export function Viewer({ messages, opened, onClose }: Props): ReactElement | undefined {
  const [{ people }, { insets, isRtl }] = [useChatState(), useLook()];
  const pictures = galleryOf(messages, opened.key, user => people.isBlocked(user));
  const [[key, setKey], [zoom, setZoom]] = [useState(`${opened.key} ${opened.index}`), useState(1)];
  const at = pictures.findIndex(picture => picture.key === key);
  useEffect(() => at < 0 ? onClose() : undefined, [at < 0]); // It was deleted, or has disappeared.
  if (at < 0)
    return undefined;

  const { item, file } = pictures[at]!;
  const step = (by: number) => {
    setKey(pictures[at + by]?.key ?? key);
    setZoom(1);
  };
  const zoomTo = (wanted: number) => setZoom(Math.min(Math.max(wanted, 1), maxZoom));
  const hasOthers = pictures.length > 1;
  const padding = { paddingTop: insets.top, paddingBottom: insets.bottom };
  return (
    <Modal statusBarTranslucent animationType="fade" aria-label={inPlainOrder(file.name)} onRequestClose={onClose}
      supportedOrientations={["portrait", "landscape"]}>
      <Directed onAccessibilityEscape={onClose} style={[styles.viewer, padding]}>
        <View style={styles.bar}>
          <IconButton name="close" color={white} label={t("close")} onPress={onClose} />
          <View style={layout.fill}>
            <Words bold numberOfLines={1} style={styles.bright}>{people.nameOf(item.sender)}</Words>
            <Words size="small" style={styles.dim}>{dateAndTime(item.time)}</Words>
          </View>
          <IconButton name="minus" color={white} label={t("zoomOut")} disabled={zoom === 1}
            onPress={() => zoomTo(zoom / 2)} />
          <IconButton name="plus" color={white} label={t("zoomIn")} disabled={zoom === maxZoom}
            onPress={() => zoomTo(zoom * 2)} />
        </View>
        <Stage key={key} file={file} zoom={zoom} onZoom={zoomTo} onSwipe={by => step(isRtl ? -by : by)} />
        <View style={styles.bar}>
          {hasOthers && <IconButton name="back" color={white} label={t("previous")} disabled={at === 0}
            onPress={() => step(-1)} />}
          <View role="status" style={[layout.fill, layout.centre]}>
            {hasOthers && <Words size="small" style={styles.dim}>{t("placeOf", at + 1, pictures.length)}</Words>}
            <Words size="medium" numberOfLines={2} style={styles.caption}>{previewOf(item, people.nameOf, 200)}</Words>
          </View>
          {hasOthers && <IconButton name="next" color={white} label={t("next")} disabled={at === pictures.length - 1}
            onPress={() => step(1)} />}
        </View>
      </Directed>
    </Modal>
  );
}

/** The place of the first finger, and its distance from the second. */
function touchOf({ nativeEvent: { touches: [first, second], pageX, pageY } }: GestureResponderEvent) {
  const spread = first && second ? Math.hypot(first.pageX - second.pageX, first.pageY - second.pageY) : 0;
  return { x: pageX, y: pageY, spread };
}

/** Two fingers zoom. One moves a zoomed picture, and otherwise swipes to the next. */
function Stage({ file, zoom, onZoom, onSwipe }:
  { file: FileRef; zoom: number; onZoom: (zoom: number) => void; onSwipe: (by: number) => void }): ReactElement {
  const [whole, small] = [usePicture(file), usePicture(file.thumbnail ?? {})];
  const { uri, onError } = whole.uri ? whole : small; // Offline, the cache may have only the thumbnail.
  const [[shift, setShift], [size, setSize]] = [useState({ x: 0, y: 0 }), useState({ width: 0, height: 0 })];
  const gesture = useRef({ x: 0, y: 0, spread: 0, zoom, shift, hasPinched: false });
  const bounded = (value: number, side: number) => Math.sign(value) * Math.min(Math.abs(value), side * (zoom - 1) / 2);
  const shown = { x: bounded(shift.x, size.width), y: bounded(shift.y, size.height) };
  const begin = (event: GestureResponderEvent, hasPinched = false) =>
    void (gesture.current = { ...touchOf(event), zoom, shift: shown, hasPinched });
  const move = (event: GestureResponderEvent) => {
    const [start, now] = [gesture.current, touchOf(event)];
    if (!now.spread !== !start.spread)
      begin(event, true);
    else if (now.spread)
      onZoom(start.zoom * now.spread / start.spread);
    else
      setShift({ x: start.shift.x + now.x - start.x, y: start.shift.y + now.y - start.y });
  };
  const end = (event: GestureResponderEvent) => {
    const across = touchOf(event).x - gesture.current.x;
    if (zoom === 1 && !gesture.current.hasPinched && Math.abs(across) > swipePoints)
      onSwipe(across < 0 ? 1 : -1);
  };
  const transform = [{ translateX: shown.x }, { translateY: shown.y }, { scale: zoom }];
  return (
    <View style={[layout.centre, styles.stage]} onLayout={({ nativeEvent }) => setSize(nativeEvent.layout)}
      onStartShouldSetResponder={() => true} onResponderGrant={begin} onResponderMove={move} onResponderRelease={end}>
      {whole.failed && !uri && <Words role="alert" style={styles.dim}>{t("errorOther")}</Words>}
      {!!uri && <Image source={{ uri }} accessible aria-label={inPlainOrder(file.name)} resizeMode="contain"
        onError={onError} style={[layout.cover, { transform }]} />}
    </View>
  );
}

const styles = StyleSheet.create({
  viewer: { flex: 1, backgroundColor: "#000000" },
  bar: { flexDirection: "row", alignItems: "center", gap: 4, padding: 6 },
  stage: { flex: 1, overflow: "hidden" },
  bright: { color: white },
  caption: { paddingHorizontal: 12, paddingBottom: 8, color: white, textAlign: "center" },
  dim: { color: "#b8bec9" },
});
