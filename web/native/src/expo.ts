// Adapters for Expo. The app passes the modules that it has installed, so this package depends on none of them.

import { Platform } from "react-native";

import type { Attachment } from "../../client/src/index.js";
import { inBackground } from "../../client/src/internal.js";
import { fileFrom } from "../../client/src/native.js";
import type { Adapters } from "./adapters.js";

interface FileSystem {
  File: new (uri: string) => {
    uri: string;
    size: number;
    bytes(): Promise<Uint8Array>;
    write(content: string, options: { encoding: "base64" }): unknown;
    delete(): void;
    open(): { offset: number | null; readBytes(length: number): Uint8Array | Promise<Uint8Array>; close(): void };
  };
  Paths: { cache: { uri: string } };
}

type Picked<Asset> = Promise<{ assets: (Asset & { uri: string; mimeType?: string })[] | null }>;
type PickedPhotos = Picked<{ fileName?: string | null; width: number; height: number }>;
type Permission = Promise<{ granted: boolean }>;

interface ImagePicker {
  launchImageLibraryAsync(options: typeof fromLibrary): PickedPhotos;
  launchCameraAsync(options: { quality: number }): PickedPhotos;
  requestCameraPermissionsAsync(): Permission;
}

interface Player {
  addListener(event: "playbackStatusUpdate",
    listener: (status: { currentTime: number; didJustFinish: boolean; error?: string | null }) => void): unknown;
  play(): void;
  pause(): void;
  seekTo(seconds: number): Promise<void>;
  release(): void;
}

interface Audio {
  createAudioPlayer(source: { uri: string }, options: { updateInterval: number }): Player;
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
/** By default iOS returns HEIC, which most browsers cannot show. Expo's type for this mode is an enum. */
const fromLibrary = { allowsMultipleSelection: true, quality, preferredAssetRepresentationMode: "compatible" as never };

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
    pickPhotos: ImagePicker && (async () => photosOf(await ImagePicker.launchImageLibraryAsync(fromLibrary))),
    takePhoto: ImagePicker && (async () => {
      await ensure(ImagePicker.requestCameraPermissionsAsync());
      return photosOf(await ImagePicker.launchCameraAsync({ quality }));
    }),
    play: Audio && playerOf(Audio, FileSystem),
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

/** A player must not change the mode during a recording, because that would end it on iOS. */
let isRecording = false;

const applyMode = (audio: Audio) => audio.setAudioModeAsync({ allowsRecording: isRecording, playsInSilentMode: true });

let playedFiles = 0;

/** On iOS expo-audio copies a `data:` URL into a file that it never deletes, so this makes a file of its own. */
function temporaryFile({ File, Paths }: FileSystem, url: string) {
  const [header, type = ""] = /^data:([^;,]*)[^,]*;base64,/.exec(url) ?? [];
  if (!header)
    return undefined;
  const extension = { "audio/mpeg": "mp3", "audio/wav": "wav", "audio/ogg": "ogg", "audio/webm": "webm" }[type];
  const file = new File(`${Paths.cache.uri}parley-voice-${++playedFiles}.${extension ?? "m4a"}`);
  return { file, written: Promise.resolve(file.write(url.slice(header.length), { encoding: "base64" })) };
}

const playerOf = (audio: Audio, files: FileSystem | undefined): Adapters["play"] => (url, onStatus) => {
  const { file, written } = files && temporaryFile(files, url) || {};
  const opened = Promise.all([written, applyMode(audio)]).then(() => {
    const player = audio.createAudioPlayer({ uri: file?.uri ?? url }, { updateInterval: 100 });
    player.addListener("playbackStatusUpdate", ({ currentTime, didJustFinish, error }) =>
      onStatus({ positionMs: currentTime * 1000, ended: didJustFinish, failed: !!error }));
    return player;
  });
  const whenOpen = (action: (player: Player) => unknown) =>
    opened.then(action).catch(() => onStatus({ positionMs: 0, failed: true }));
  void whenOpen(player => player.play());
  return {
    pause: () => void whenOpen(player => player.pause()),
    resume: () => void whenOpen(player => player.play()),
    seek: positionMs => void whenOpen(player => player.seekTo(positionMs / 1000)),
    release: () => inBackground(opened.then(player => player.release()).finally(() => file?.delete())),
  };
};

/** The preset records AAC, which browsers play too. The result is in memory, so no recording stays on the disk. */
const recorderOf = (audio: Audio, { File }: FileSystem): Adapters["record"] => async () => {
  await ensure(audio.requestRecordingPermissionsAsync());
  const preset = audio.RecordingPresets.HIGH_QUALITY!;
  const recorder = new audio.AudioModule.AudioRecorder({
    ...preset, ...Platform.OS === "ios" ? preset.ios : preset.android,
    numberOfChannels: 1, bitRate: 64_000, isMeteringEnabled: true,
  });
  const release = () => {
    recorder.release();
    isRecording = false;
    inBackground(applyMode(audio));
  };
  try {
    isRecording = true;
    await applyMode(audio);
    await recorder.prepareToRecordAsync();
    recorder.record();
  } catch (error) {
    release();
    throw error;
  }
  return {
    level: () => Math.min(1, 10 ** ((recorder.getStatus().metering ?? -Infinity) / 20)), // From decibels.
    async stop() {
      const file = await recorder.stop().then(() => new File(recorder.uri!)).finally(release);
      const bytes = await file.bytes().finally(() => file.delete());
      return fileFrom({
        name: "voice.m4a", type: "audio/mp4", size: bytes.length,
        read: (from, length) => Promise.resolve(bytes.subarray(from, from + length)),
      });
    },
  };
};
