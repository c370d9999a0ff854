// A voice note's waveform has one byte for each bar.

import { toHex, type FileRef } from "../client.js";

const bars = 48;

/** `levels` is the loudness of each moment, from 0 to 1. */
export function waveformOf(levels: number[]): string {
  const loudest = Math.max(0.1, ...levels);
  const heights = Array.from({ length: bars }, (_, at) => Math.max(0,
    ...levels.slice(Math.floor(at * levels.length / bars), Math.ceil((at + 1) * levels.length / bars))));
  return toHex(heights.map(height => Math.round(255 * height / loudest)));
}

/** From 0 to 1. A note without a waveform gets a flat one. */
export const barHeights = ({ waveform }: Pick<FileRef, "waveform">): number[] =>
  (waveform || "20".repeat(bars)).match(/../g)!.map(byte => parseInt(byte, 16) / 255);
