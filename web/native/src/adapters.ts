// What the screens need from the phone. A control is hidden while its adapter is missing.

import type { Attachment } from "../../client/src/index.js";

/** Returns files of `fileFrom`, or none if the user cancels. An error with the code `no_permission` is explained. */
export type PickFiles = () => Promise<Iterable<Attachment | Attachment["file"]> | null>;

export interface PlaybackStatus {
  positionMs: number;
  ended?: boolean;
  failed?: boolean;
}

export interface Playback {
  pause(): void;
  resume(): void;
  seek(positionMs: number): void;
  /** Stops the sound, and frees the player. */
  release(): void;
}

export interface Recorder {
  /** The present loudness, from 0 to 1. */
  level(): number;
  /** Frees the microphone, and returns a file of `fileFrom`. */
  stop(): Promise<Attachment["file"]>;
}

export interface Adapters {
  copy?: (text: string) => unknown;
  pickPhotos?: PickFiles;
  takePhoto?: PickFiles;
  pickFiles?: PickFiles;
  /** Begins to play a URL. It is a `data:` URL, unless the voice note is large. */
  play?: (url: string, onStatus: (status: PlaybackStatus) => void) => Playback;
  /** Begins to record a voice note. */
  record?: () => Promise<Recorder>;
  /** It gets only `http`, `https` and `mailto` links. By default the system opens them. */
  openLink?: (url: string) => unknown;
}
