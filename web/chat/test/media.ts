import type { Page } from "playwright-core";

import type { TestFile } from "./visitor.js";

/** Hills at dusk, 900 by 450 pixels times `scale`. `hue` turns their colours by so many degrees. */
export async function paintPicture(page: Page, name = "hills.png", scale = 1, hue = 0): Promise<TestFile> {
  const mimeType = name.endsWith(".jpg") ? "image/jpeg" : "image/png";
  const url = await page.evaluate(([mimeType, scale, hue]) => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 900 * scale, height: 450 * scale });
    const context = canvas.getContext("2d")!;
    context.scale(scale, scale);
    context.filter = hue ? `hue-rotate(${hue}deg)` : "none";
    for (const [colour, path] of Object.entries({
      "#f9d9b4": "M0 0h900v450H0",
      "#fff6e3": "M640 70a60 60 0 1 0 1 0",
      "#b4a5c4": "M0 250 150 130l110 80 130-120 190 160 130-60 190 90v170H0",
      "#7480ad": "M0 320l210-90 200 90 160-50 180 60 150-70v190H0",
      "#3c4f78": "M0 370q220-60 450 10t450-20v90H0",
    })) {
      context.fillStyle = colour;
      context.fill(new Path2D(path));
    }
    return canvas.toDataURL(mimeType, 1);
  }, [mimeType, scale, hue] as const);
  return { name, mimeType, buffer: Buffer.from(url.split(",")[1]!, "base64") };
}

/** A few frames of 360 by 640 pixels. */
export async function recordFilm(page: Page): Promise<TestFile> {
  const bytes = await page.evaluate(async () => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 360, height: 640 });
    const context = canvas.getContext("2d")!;
    const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: "video/webm;codecs=vp8" });
    const parts: Blob[] = [];
    recorder.ondataavailable = ({ data }) => parts.push(data);
    recorder.start(50);
    for (let frame = 0; parts.filter(part => part.size > 0).length < 3; ++frame) {
      context.fillStyle = `hsl(${frame} 60% 60%)`;
      context.fillRect(0, 0, 360, 640);
      await new Promise(requestAnimationFrame);
    }
    await new Promise(resolve => Object.assign(recorder, { onstop: resolve }).stop());
    return [...new Uint8Array(await new Blob(parts).arrayBuffer())];
  });
  return { name: "film.webm", mimeType: "video/webm", buffer: Buffer.from(bytes) };
}

/** The same file for the library. */
export function blobOf({ name, mimeType, buffer }: TestFile): Blob & { name: string } {
  return Object.assign(new Blob([new Uint8Array(buffer)], { type: mimeType }), { name });
}

/** Gives the page a microphone with a steady tone. Returns the streams that the page has opened. */
export const plugMicrophone = (page: Page) => page.evaluateHandle(() => {
  const streams: MediaStream[] = [];
  navigator.mediaDevices.getUserMedia = () => {
    const audio = new AudioContext();
    const [tone, sink] = [audio.createOscillator(), audio.createMediaStreamDestination()];
    tone.connect(sink);
    tone.start();
    streams.push(sink.stream);
    return Promise.resolve(sink.stream);
  };
  return streams;
});
