// Records a voice note in place of the composer's box.

import { Fragment, h } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";

import type { Staged } from "../client.js";
import { Waveform } from "../message/voice_note.js";
import { waveformOf } from "../message/waveform.js";
import { useSession } from "../state/session.js";
import { minutesAndSeconds } from "../texts/format.js";
import { t } from "../texts/index.js";
import { IconButton } from "../ui/icon.js";
import { toast } from "../ui/overlays.js";

const sampleEveryMs = 100;
const bars = 48;
/** Every browser plays the first, and each records one of them. */
const types = ["audio/mp4;codecs=mp4a.40.2", "audio/webm;codecs=opus", "audio/ogg;codecs=opus", "audio/mp4"];

/** Browsers give the microphone only to pages on HTTPS and loopback. */
export function canRecord(): boolean {
  return "mediaDevices" in navigator && "MediaRecorder" in window;
}

class Recording {
  /** The loudness of each moment, from 0 to 1. */
  readonly levels: number[] = [];
  readonly #began = performance.now();
  readonly #audio = new AudioContext();
  readonly #recorder: MediaRecorder;
  readonly #data: Promise<Blob>;
  readonly #timer: number;

  constructor(private readonly stream: MediaStream, changed: () => void) {
    this.#recorder = new MediaRecorder(stream, { mimeType: types.find(type => MediaRecorder.isTypeSupported(type)) });
    this.#data = new Promise(resolve => this.#recorder.ondataavailable = ({ data }) => resolve(data));
    this.#recorder.start();
    const analyser = this.#audio.createAnalyser();
    const samples = new Float32Array(analyser.fftSize);
    this.#audio.createMediaStreamSource(stream).connect(analyser);
    this.#timer = window.setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      this.levels.push(Math.min(1, Math.max(...samples)));
      changed();
    }, sampleEveryMs);
  }

  get ms(): number {
    return Math.ceil(performance.now() - this.#began);
  }

  /** Releases the microphone. */
  stop(): void {
    clearInterval(this.#timer);
    this.#recorder.stop();
    this.stream.getTracks().forEach(track => track.stop());
    this.#audio.close().catch(() => undefined);
  }

  async finish(): Promise<Staged> {
    const { levels, ms } = this;
    this.stop();
    const data = await this.#data;
    const type = data.type.split(";")[0]!;
    return {
      file: new File([data], `voice.${type === "audio/mp4" ? "m4a" : type.slice("audio/".length)}`, { type }),
      duration_ms: ms, waveform: waveformOf(levels),
    };
  }
}

type TakeNote = (note?: Staged) => void;

/**
 * Calls `done` with the note, or without one if the user discards it. If the recorder is removed before that, as when
 * the user opens another chat, `interrupted` gets what was recorded.
 */
export function Recorder({ done, interrupted }: { done: TakeNote; interrupted: TakeNote }) {
  const session = useSession();
  const isDone = useRef(false);
  const [recording, setRecording] = useState<Recording>();
  const [, setTick] = useState({});
  const status = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const starting = navigator.mediaDevices.getUserMedia({ audio: true })
      .then(stream => new Recording(stream, () => setTick({})));
    starting.then(setRecording, () => {
      toast(t("noMicrophone"));
      done();
    });
    ++session.recordings;
    return () => {
      --session.recordings;
      starting.then(async started => {
        const note = started.levels.length > 0 && !isDone.current ? await started.finish() : void started.stop();
        if (!isDone.current)
          interrupted(note);
      }).catch(() => undefined);
    };
  }, []);
  const end = async (sends: boolean) => {
    isDone.current = true;
    done(sends ? await recording!.finish() : undefined);
  };
  useEffect(() => (status.current!.nextElementSibling as HTMLElement).focus(), [!recording?.levels.length]);
  const recent = [...Array<number>(bars).fill(0), ...recording?.levels.slice(-bars) ?? []].slice(-bars);
  return <>
    <IconButton icon="trash" label={t("discard")} onClick={() => void end(false)} />
    <div class="recording" ref={status} role="timer" aria-label={t("recording")}>
      <time>{minutesAndSeconds(recording?.ms ?? 0)}</time><Waveform heights={recent.map(Math.sqrt)} />
    </div>
    <IconButton icon="send" label={t("send")} disabled={!recording?.levels.length}
      onClick={() => void end(true)} />
  </>;
}
