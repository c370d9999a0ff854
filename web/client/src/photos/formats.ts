// For each format, the parts of a file that are needed to show its picture. Unknown parts are left out, and so is all
// that follows the picture: phones append films and second pictures, with positions of their own.

import { bytesOf, numberAt, numberBytes, textAt, type Bytes } from "./bytes.js";
import { exifPrefix, orientationOnly } from "./exif.js";

// -- JPEG (ITU-T T.81, annex B) ---------------------------------------------------------------------

const [endOfImage, startOfScan, app1, comment] = [0xd9, 0xda, 0xe1, 0xfe];

export function stripJpeg(bytes: Bytes): Bytes[] {
  const parts = [bytes.subarray(0, 2)];
  for (let at = nextMarker(bytes, 2), end; at < bytes.length; at = nextMarker(bytes, end)) {
    const marker = bytes[at + 1]!;
    if (marker === endOfImage)
      return [...parts, bytes.subarray(at, at + 2)];
    end = at + 2 + numberAt(bytes, at + 2, 2);
    if (marker === startOfScan)
      end = nextMarker(bytes, end);
    const body = bytes.subarray(at + 4, end);
    const exif = marker === app1 && textAt(body, 0, 6) === exifPrefix && orientationOnly(body);
    const isMetadata = marker === comment || marker >> 4 === 0xe;
    if (exif)
      parts.push(Uint8Array.of(0xff, app1), numberBytes(8 + exif.length, 2), bytesOf(exifPrefix), exif);
    else if (!isMetadata || (marker !== comment && /^(JFIF\0|ICC_PROFILE\0|Adobe)/.test(textAt(body, 0, 12))))
      parts.push(bytes.subarray(at, end));
  }
  return parts;
}

/** Passes over the data of a scan, with its escaped bytes and restart markers, and over padding. */
function nextMarker(bytes: Bytes, from: number): number {
  for (let at = bytes.indexOf(0xff, from); at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    const next = bytes[at + 1] ?? 0;
    if (next !== 0 && next !== 0xff && next >> 3 !== 0xd0 >> 3)
      return at;
  }
  return bytes.length;
}

// -- PNG --------------------------------------------------------------------------------------------

const pngChunks = /IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|mDCV|cLLI|sBIT|bKGD|pHYs|acTL|fcTL|fdAT/;

export function stripPng(bytes: Bytes): Bytes[] {
  const parts = [bytes.subarray(0, 8)];
  for (let at = 8, type = "", end; type !== "IEND" && at < bytes.length; at = end) {
    end = at + 12 + numberAt(bytes, at, 4);
    type = textAt(bytes, at + 4, 4);
    const exif = type === "eXIf" && orientationOnly(bytes.subarray(at + 8, end - 4));
    if (exif)
      parts.push(numberBytes(exif.length, 4), bytesOf(type), exif, numberBytes(crc32([...bytesOf(type), ...exif]), 4));
    else if (pngChunks.test(type))
      parts.push(bytes.subarray(at, end));
  }
  return parts;
}

function crc32(bytes: number[]): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; ++bit)
      crc = crc >>> 1 ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

// -- WebP (RFC 9649, section 2) ---------------------------------------------------------------------

const webpChunks = /VP8[ LX]|ALPH|ANIM|ANMF|ICCP/;
const [xmpFlag, exifFlag] = [4, 8];

export function stripWebp(bytes: Bytes): Bytes[] {
  const parts: Bytes[] = [];
  const fileEnd = Math.min(bytes.length, 8 + numberAt(bytes, 4, 4, true));
  let flags = 0;
  for (let at = 12, end; at < fileEnd; at = end) {
    const [type, size] = [textAt(bytes, at, 4), numberAt(bytes, at + 4, 4, true)];
    end = at + 8 + size + size % 2;
    const exif = type === "EXIF" && orientationOnly(bytes.subarray(at + 8, end));
    if (exif) {
      parts.push(bytesOf(type), numberBytes(exif.length, 4, true), exif);
      flags = exifFlag;
    } else if (webpChunks.test(type)) {
      parts.push(bytes.subarray(at, end));
    }
  }
  if (textAt(bytes, 12, 4) === "VP8X")
    bytes[20] = bytes[20]! & ~(xmpFlag | exifFlag) | flags;
  const size = parts.reduce((sum, part) => sum + part.length, 4);
  return [bytesOf("RIFF"), numberBytes(size, 4, true), bytesOf("WEBP"), ...parts];
}

// -- GIF --------------------------------------------------------------------------------------------

const [image, extension, trailer, graphicControl] = [0x2c, 0x21, 0x3b, 0xf9];

const paletteBytes = (flags: number) => flags & 0x80 ? 6 << (flags & 7) : 0;

export function stripGif(bytes: Bytes): Bytes[] {
  let at = 13 + paletteBytes(numberAt(bytes, 10, 1));
  const parts = [bytes.subarray(0, at)];
  while (bytes[at] === image || bytes[at] === extension) {
    let end = bytes[at] === image ? at + 11 + paletteBytes(numberAt(bytes, at + 9, 1)) : at + 2;
    while (bytes[end])
      end += 1 + bytes[end]!;
    ++end;
    const isLoopOrProfile = /^(NETSCAPE|ICCRGBG1)/.test(textAt(bytes, at + 3, 8));
    if (bytes[at] === image || bytes[at + 1] === graphicControl || isLoopOrProfile)
      parts.push(bytes.subarray(at, end));
    at = end;
  }
  return [...parts, Uint8Array.of(trailer)];
}
