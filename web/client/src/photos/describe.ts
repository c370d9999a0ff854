// Measures and scales pictures in the page, because nodes do not decode them.

import type { Attachment } from "../index.js";

/** A PNG of 12 by 12 pixels has less than 1 KiB even if it does not compress. */
const previewPixels = 12;
const previewBytes = 1024;
/** Twice the width of a picture in a bubble. */
const thumbnailPixels = 640;
const thumbnailBytes = 256 << 10;
/** A picture of this size is its own thumbnail. */
const unscaledBytes = 64 << 10;
/** Some browsers load no film that the user has not started. */
const filmPatienceMs = 10_000;

export function isPicture({ type }: { type: string }): boolean {
  return /^image\/(png|jpeg|gif|webp|avif)$/.test(type);
}

export function paint(width: number, height: number, type: string,
  draw: (context: OffscreenCanvasRenderingContext2D) => void): Promise<Blob> {
  const canvas = new OffscreenCanvas(width, height);
  const context = canvas.getContext("2d")!;
  context.imageSmoothingQuality = "high";
  draw(context);
  return canvas.convertToBlob({ type, quality: 0.85 });
}

/** Returns the size, the preview and the thumbnail of a picture or a film, and nothing for other files. */
export async function describeMedia(file: Blob): Promise<Omit<Attachment, "file">> {
  const isFilm = file.type.startsWith("video/");
  const bitmap = (isFilm || isPicture(file))
    && await (isFilm ? firstFrame(file) : createImageBitmap(file)).catch(() => undefined);
  if (!bitmap)
    return {};
  const { width, height } = bitmap;
  const scaled = (across: number, down: number, type: string) =>
    paint(across, down, type, context => context.drawImage(bitmap, 0, 0, across, down));
  const tiny = await scaled(previewPixels, previewPixels, "image/png");
  const scale = Math.min(1, thumbnailPixels / Math.max(width, height));
  const sides = [Math.ceil(width * scale), Math.ceil(height * scale)] as const;
  let thumbnail = await scaled(...sides, "image/webp");
  if (thumbnail.size > thumbnailBytes) // Safari writes a PNG in place of WebP.
    thumbnail = await scaled(...sides, "image/jpeg");
  bitmap.close();
  const moves = file.type === "image/gif";
  const helps = thumbnail.size <= thumbnailBytes && (isFilm || (!moves && file.size > unscaledBytes));
  return {
    width, height, ...helps && { thumbnail },
    ...tiny.size <= previewBytes && { preview: toHex(new Uint8Array(await tiny.arrayBuffer())) },
  };
}

async function firstFrame(film: Blob): Promise<ImageBitmap> {
  const video = Object.assign(document.createElement("video"), { muted: true, preload: "auto" });
  try {
    await new Promise((onseeked, onerror) => {
      Object.assign(video, { onseeked, onerror, src: URL.createObjectURL(film) });
      video.onloadeddata = () => video.currentTime = 0.01;
      setTimeout(onerror, filmPatienceMs);
    });
    return await createImageBitmap(video);
  } finally {
    URL.revokeObjectURL(video.src);
  }
}

export function toHex(bytes: Iterable<number>): string {
  return Array.from(bytes, byte => byte.toString(16).padStart(2, "0")).join("");
}
