import { paint } from "../client.js";
import { pageError } from "../texts/index.js";

export { isPicture, toHex } from "../../../client/src/internal.js";

const avatarPixels = 256;

/** Browsers detect the real format from the bytes. */
export function previewUrl(hex: string): string {
  return `data:image/png;base64,${btoa(hex.replace(/../g, byte => String.fromCharCode(parseInt(byte, 16))))}`;
}

/** The square in the middle, scaled down. */
export async function cropAvatar(file: Blob, pixels = avatarPixels): Promise<Blob> {
  const bitmap = await createImageBitmap(file).catch(() => {
    throw pageError("bad_picture");
  });
  const { width, height } = bitmap;
  const side = Math.min(width, height);
  return paint(pixels, pixels, "image/jpeg", context => {
    context.fillStyle = "white";
    context.fillRect(0, 0, pixels, pixels);
    context.drawImage(bitmap, (width - side) / 2, (height - side) / 2, side, side, 0, 0, pixels, pixels);
  });
}
