import { h } from "preact";
import { useRef, useState } from "preact/hooks";

import type { FileRef } from "../client.js";
import { minutesAndSeconds } from "../texts/format.js";
import { t } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { useIsFetched } from "./source.js";
import { barHeights } from "./waveform.js";

let lastPlayed: HTMLAudioElement | undefined;

/** `heights` and `played` are from 0 to 1. */
export function Waveform({ heights, played = 1 }: { heights: number[]; played?: number }) {
  const path = (from: number, to: number) => heights.map((height, at) =>
    at < from || at >= to ? "" : `M${4 * at + 2} ${12 - 10 * height}v${20 * height + 0.1}`).join("");
  const border = Math.round(played * heights.length);
  return (
    <svg class="waveform" viewBox={`0 0 ${4 * heights.length} 24`} preserveAspectRatio="none" aria-hidden="true">
      <path class="played" d={path(0, border)} /><path d={path(border, Infinity)} />
    </svg>
  );
}

/** A sealed note has no `url` until `load` has decrypted it, and then plays. */
export function VoiceNote({ file, url, load, tabIndex, onError }:
  { file: FileRef; url: string | undefined; load?: () => void; tabIndex?: number; onError?: () => void }) {
  const audio = useRef<HTMLAudioElement>(null);
  const [playing, setPlaying] = useState(false);
  const [ms, setMs] = useState(0);
  const length = file.duration_ms!;
  const heights = barHeights(file);
  const toggle = () =>
    !url ? load?.() : playing ? audio.current!.pause() : audio.current!.play().catch(() => undefined);
  const onPlay = () => {
    if (lastPlayed !== audio.current)
      lastPlayed?.pause();
    lastPlayed = audio.current!;
    setPlaying(true);
  };
  return (
    <div class="voice-note">
      <audio ref={audio} src={url} preload="none" autoplay={useIsFetched(file)} onPlay={onPlay} onError={onError}
        onPause={() => setPlaying(false)}
        onTimeUpdate={({ currentTarget: { currentTime, ended } }) => setMs(ended ? 0 : currentTime * 1000)} />
      <IconButton icon={playing ? "pause" : "play"} label={t(playing ? "pause" : "play")} tabIndex={tabIndex}
        onClick={() => void toggle()} />
      <div class="track">
        <Waveform heights={heights} played={ms / length} />
        <input type="range" max={length} step="any" value={ms} aria-label={t("voiceNote")} tabIndex={tabIndex}
          aria-valuetext={minutesAndSeconds(ms)}
          onInput={event => audio.current!.currentTime = event.currentTarget.valueAsNumber / 1000} />
      </div>
      <small>{minutesAndSeconds(ms || length)}</small>
    </div>
  );
}
