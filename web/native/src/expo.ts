// Adapters for Expo. The app passes the modules that it has installed, so this package depends on none of them.

import { Platform } from "react-native";

import type { Attachment } from "../../client/src/index.js";
import { fileFrom } from "../../client/src/native.js";
import type { Adapters } from "./adapters.js";

interface FileSystem {
  File: new (uri: string) => {
    size: number;
    open(): { offset: number | null; readBytes(length: number): Uint8Array | Promise<Uint8Array>; close(): void };
  };
}

type Picked<Asset> = Promise<{ assets: (Asset & { uri: string; mimeType?: string })[] | null }>;
type PickedPhotos = Picked<{ fileName?: string | null; width: number; height: number }>;
type Permission = Promise<{ granted: boolean }>;

interface ImagePicker {
  launchImageLibraryAsync(options: { allowsMultipleSelection: boolean; quality: number }): PickedPhotos;
  launchCameraAsync(options: { quality: number }): PickedPhotos;
  requestCameraPermissionsAsync(): Permission;
}

interface Audio {
  createAudioPlayer(source: { uri: string }, options: { updateInterval: number }): {
    addListener(event: "playbackStatusUpdate",
      listener: (status: { currentTime: number; didJustFinish: boolean; error?: string | null }) => void): unknown;
    play(): void;
    pause(): void;
    seekTo(seconds: number): Promise<void>;
    release(): void;
  };
  requestRecordingPermissionsAsync(): Permission;
  setAudioModeAsync(mode: { allowsRecording: boolean; playsInSilentMode: boolean }): Promise<void>;
  RecordingPresets: Record<string, { ios?: object; android?: object }>;
  AudioModule: {
    AudioRecorder: new (options: object) => {
      uri: string | null;
      prepareToRecordAsync(): Promise<void>;
      record(): void;
      stop(): Promise<void>;
      getStatus(): { metering?: number };
      release(): void;
    };
  };
}

/** Each is the result of `import * as`. The pickers and the recorder need `FileSystem`. */
export interface ExpoModules {
  /** expo-audio */
  Audio?: Audio;
  /** expo-clipboard */
  Clipboard?: { setStringAsync(text: string): Promise<unknown> };
  /** expo-document-picker */
  DocumentPicker?: { getDocumentAsync(options: { multiple: boolean }): Picked<{ name: string }> };
  /** expo-file-system */
  FileSystem?: FileSystem;
  /** expo-image-picker */
  ImagePicker?: ImagePicker;
}

const quality = 0.8;

export function expoAdapters({ Audio, Clipboard, DocumentPicker, FileSystem, ImagePicker }: ExpoModules): Adapters {
  if (!FileSystem && (DocumentPicker ?? ImagePicker))
    throw new TypeError("expoAdapters needs FileSystem to read the files of a picker");
  const photosOf = ({ assets }: Awaited<PickedPhotos>) => (assets ?? []).map((asset): Attachment => ({
    file: fileAt(FileSystem!, asset.uri, asset.fileName ?? "photo.jpg", asset.mimeType ?? "image/jpeg"),
    width: asset.width, height: asset.height,
  }));
  return {
    copy: Clipboard && (text => Clipboard.setStringAsync(text)),
    pickFiles: DocumentPicker && (async () => (await DocumentPicker.getDocumentAsync({ multiple: true })).assets
      ?.map(({ uri, name, mimeType }) => fileAt(FileSystem!, uri, name, mimeType)) ?? []),
    pickPhotos: ImagePicker
      && (async () => photosOf(await ImagePicker.launchImageLibraryAsync({ allowsMultipleSelection: true, quality }))),
    takePhoto: ImagePicker && (async () => {
      await ensure(ImagePicker.requestCameraPermissionsAsync());
      return photosOf(await ImagePicker.launchCameraAsync({ quality }));
    }),
    play: Audio && playerOf(Audio),
    record: Audio && FileSystem && recorderOf(Audio, FileSystem),
  };
}

async function ensure(permission: Permission): Promise<void> {
  if (!(await permission).granted)
    throw Object.assign(new Error("the user has denied the permission"), { code: "no_permission" });
}

function fileAt({ File }: FileSystem, uri: string, name: string, type = "application/octet-stream") {
  const file = new File(uri);
  return fileFrom({
    name, type, size: file.size,
    async read(from, length) {
      const handle = file.open();
      try {
        handle.offset = from;
        return await handle.readBytes(length);
      } finally {
        handle.close();
      }
    },
  });
}

const setMode = (audio: Audio, allowsRecording: boolean) =>
  audio.setAudioModeAsync({ allowsRecording, playsInSilentMode: true });

const playerOf = (audio: Audio): Adapters["play"] => (uri, onStatus) => {
  const player = audio.createAudioPlayer({ uri }, { updateInterval: 100 });
  player.addListener("playbackStatusUpdate", ({ currentTime, didJustFinish, error }) =>
    onStatus({ positionMs: currentTime * 1000, ended: didJustFinish, failed: !!error }));
  player.play();
  return {
    pause: () => player.pause(),
    resume: () => player.play(),
    seek: positionMs => void player.seekTo(positionMs / 1000),
    release: () => player.release(),
  };
};

/** The preset records AAC, which browsers play too. */
const recorderOf = (audio: Audio, files: FileSystem): Adapters["record"] => async () => {
  await ensure(audio.requestRecordingPermissionsAsync());
  await setMode(audio, true);
  const preset = audio.RecordingPresets.HIGH_QUALITY!;
  const recorder = new audio.AudioModule.AudioRecorder({
    ...preset, ...Platform.OS === "ios" ? preset.ios : preset.android,
    numberOfChannels: 1, bitRate: 64_000, isMeteringEnabled: true,
  });
  await recorder.prepareToRecordAsync();
  recorder.record();
  return {
    level: () => Math.min(1, 10 ** ((recorder.getStatus().metering ?? -Infinity) / 20)), // From decibels.
    async stop() {
      await recorder.stop();
      const uri = recorder.uri!;
      recorder.release();
      await setMode(audio, false);
      return fileAt(files, uri, "voice.m4a", "audio/mp4");
    },
  };
};
