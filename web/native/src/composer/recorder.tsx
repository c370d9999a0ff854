// Records a voice note in place of the composer's box.

import { useEffect, useRef, useState, type ReactElement } from "react";
import { StyleSheet, View } from "react-native";

import type { Attachment } from "../../../client/src/index.js";
import { inBackground } from "../../../client/src/internal.js";
import type { Recorder } from "../adapters.js";
import { useLook } from "../look/look.js";
import { Waveform } from "../message/voice_note.js";
import { minutesAndSeconds, t, waveformOf } from "../shared.js";
import { layout } from "../ui/controls.js";
import { IconButton } from "../ui/icon.js";
import { useAttempt } from "../ui/screen.js";
import { Words } from "../ui/words.js";

const sampleEveryMs = 100;
const bars = 40;

/** Leaving the screen discards the recording. */
export function Recording({ onSend, onEnd }: { onSend: (note: Attachment) => void; onEnd: () => void }): ReactElement {
  const [{ adapters, colors, labels }, attempt] = [useLook(), useAttempt()];
  const running = useRef<{ recorder: Recorder; began: number }>(undefined);
  const [levels, setLevels] = useState<number[]>([]);
  useEffect(() => {
    let isMounted = true;
    attempt(() => adapters.record!().then(recorder => {
      if (isMounted)
        running.current = { recorder, began: Date.now() };
      else
        inBackground(recorder.stop());
    }, (error: unknown) => {
      onEnd();
      throw error;
    }));
    const timer = setInterval(() => {
      const level = running.current?.recorder.level();
      if (level !== undefined)
        setLevels(before => [...before, level]);
    }, sampleEveryMs);
    return () => {
      isMounted = false;
      clearInterval(timer);
      if (running.current)
        inBackground(running.current.recorder.stop());
    };
  }, []);
  const ms = () => running.current ? Date.now() - running.current.began : 0;
  const send = async () => {
    const [{ recorder }, duration_ms] = [running.current!, ms()];
    running.current = undefined;
    onEnd();
    onSend({ file: await recorder.stop(), duration_ms, waveform: waveformOf(levels) });
  };
  return <>
    <IconButton name="trash" tone="danger" label={t("discard")} onPress={onEnd} />
    <View accessible role="timer" aria-label={t("recording")}
      style={[layout.row, styles.track, { backgroundColor: colors.surface }]}>
      <View style={[styles.dot, { backgroundColor: colors.danger }]} />
      <Words size="medium" style={styles.time}>{minutesAndSeconds(ms())}</Words>
      <Waveform heights={[...Array<number>(bars).fill(0), ...levels.slice(-bars)].slice(-bars)} played={1} />
    </View>
    <IconButton filled name="send" label={labels.send} disabled={levels.length === 0} onPress={() => attempt(send)} />
  </>;
}

const styles = StyleSheet.create({
  track: { flex: 1, minHeight: 44, paddingHorizontal: 14, borderRadius: 22 },
  dot: { width: 9, height: 9, borderRadius: 5 },
  time: { minWidth: 36, fontVariant: ["tabular-nums"] },
});
