// Measures and scales pictures in the page, because nodes do not decode them.

import type { FileRef } from "../client.js";
import { pageError } from "../texts/index.js";

/** A PNG of 12 by 12 pixels has less than 1 KiB even if it does not compress. */
const previewPixels = 12;
const previewBytes = 1024;
const avatarPixels = 256;

export function isPicture({ type }: { type: string }): boolean {
  return /^image\/(png|jpeg|gif|webp|avif)$/.test(type);
}

function paint(side: number, type: string, draw: (context: OffscreenCanvasRenderingContext2D) => void): Promise<Blob> {
  const canvas = new OffscreenCanvas(side, side);
  const context = canvas.getContext("2d")!;
  context.imageSmoothingQuality = "high";
  draw(context);
  return canvas.convertToBlob({ type, quality: 0.9 });
}

/** Empty for a file that is no picture. */
export async function measurePicture(file: Blob): Promise<Pick<FileRef, "width" | "height" | "preview">> {
  const bitmap = isPicture(file) && await createImageBitmap(file).catch(() => undefined);
  if (!bitmap)
    return {};
  const { width, height } = bitmap;
  const tiny = await paint(previewPixels, "image/png",
    context => context.drawImage(bitmap, 0, 0, previewPixels, previewPixels));
  bitmap.close();
  const digits = Array.from(new Uint8Array(await tiny.arrayBuffer()), byte => byte.toString(16).padStart(2, "0"));
  return { width, height, ...tiny.size <= previewBytes && { preview: digits.join("") } };
}

/** Browsers detect the real format from the bytes. */
export function previewUrl(hex: string): string {
  return `data:image/png;base64,${btoa(hex.replace(/../g, byte => String.fromCharCode(parseInt(byte, 16))))}`;
}

/** The square in the middle, scaled down. */
export async function cropAvatar(file: Blob): Promise<Blob> {
  const bitmap = await createImageBitmap(file).catch(() => {
    throw pageError("bad_picture");
  });
  const { width, height } = bitmap;
  const side = Math.min(width, height);
  return paint(avatarPixels, "image/jpeg", context => {
    context.fillStyle = "white";
    context.fillRect(0, 0, avatarPixels, avatarPixels);
    context.drawImage(bitmap, (width - side) / 2, (height - side) / 2, side, side, 0, 0, avatarPixels, avatarPixels);
  });
}
