import { useEffect, useRef, useState, type ReactElement } from "react";
import { Pressable, StyleSheet, View, type GestureResponderEvent } from "react-native";

import type { FileRef } from "../../../client/src/index.js";
import { useChat } from "../../../client/src/react.js";
import type { Playback } from "../adapters.js";
import { useLook } from "../look/look.js";
import { barHeights, minutesAndSeconds, t } from "../shared.js";
import { layout } from "../ui/controls.js";
import { IconButton } from "../ui/icon.js";
import { sourceOf } from "../ui/media.js";
import { Directed, useAttempt, useToast } from "../ui/screen.js";
import { Words } from "../ui/words.js";

const trackWidth = 144;
const maxBars = 48;
/** Only one note plays at a time. */
let stopLast: (() => void) | undefined;

/** `heights` and `played` are from 0 to 1. */
export function Waveform({ heights, played }: { heights: number[]; played: number }): ReactElement {
  const { colors } = useLook();
  const bars = heights.filter((_, at) => at % Math.ceil(heights.length / maxBars) === 0);
  return (
    <View style={styles.waveform}>
      {bars.map((height, at) => <View key={at} style={[styles.bar, {
        height: 3 + 21 * height, backgroundColor: at < played * bars.length ? colors.accent : colors.faint,
      }]} />)}
    </View>
  );
}

export function VoiceNote({ file }: { file: FileRef }): ReactElement {
  const [chat, { adapters }, attempt, toast] = [useChat(), useLook(), useAttempt(), useToast()];
  const [[playing, setPlaying], [ms, setMs]] = [useState(false), useState(0)];
  /** It has no playback while its file loads. */
  const session = useRef<{ playback?: Playback }>(undefined);
  const length = file.duration_ms!;
  const stop = () => {
    session.current?.playback?.release();
    session.current = undefined;
    setPlaying(false);
    setMs(0);
  };
  useEffect(() => stop, []);

  const start = async () => {
    stopLast?.();
    stopLast = stop;
    const own: { playback?: Playback } = session.current = {};
    setPlaying(true);
    try {
      const url = await sourceOf(chat, file);
      if (session.current === own)
        own.playback = adapters.play!(url, ({ positionMs, ended, failed }) => {
          if (session.current !== own)
            return;
          if (failed)
            toast(t("errorOther"));
          return ended || failed ? stop() : setMs(positionMs);
        });
    } catch (error) {
      if (session.current === own)
        stop();
      throw error;
    }
  };
  const toggle = () => {
    const playback = session.current?.playback;
    if (!playback)
      return playing ? stop() : attempt(start);
    playback[playing ? "pause" : "resume"]();
    setPlaying(!playing);
  };
  const seek = ({ nativeEvent: { locationX } }: GestureResponderEvent) =>
    locationX >= 0 && session.current?.playback?.seek(length * locationX / trackWidth);
  return (
    <Directed direction="ltr" role="group" aria-label={t("voiceNote")} style={layout.row}>
      <IconButton filled name={playing ? "pause" : "play"} size={18} label={t(playing ? "pause" : "play")}
        onPress={toggle} />
      <Pressable accessible={false} tabIndex={-1} onPressIn={seek} style={styles.track}>
        <Waveform heights={barHeights(file)} played={ms / length} />
      </Pressable>
      <Words size="small" tone="faint" style={styles.time}>{minutesAndSeconds(ms || length)}</Words>
    </Directed>
  );
}

const styles = StyleSheet.create({
  waveform: { flex: 1, flexDirection: "row", alignItems: "center", justifyContent: "space-between",
    pointerEvents: "none" },
  bar: { width: 2, borderRadius: 1 },
  track: { width: trackWidth, height: 44 },
  time: { fontVariant: ["tabular-nums"] },
});
