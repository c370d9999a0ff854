// Stream framing: a table of segments, then the segments. The limits are those of schema/limits.hpp.

import { fail, padded, viewOf } from "./layout.js";

const maxFrameBytes = 1 << 20;
export const maxSegments = 64;

/** Where each segment of the first frame begins, and where the last one ends. Undefined if the frame is incomplete. */
export function segmentBounds(bytes: Uint8Array): number[] | undefined {
  if (bytes.length < 4)
    return;
  const view = viewOf(bytes);
  const count = view.getUint32(0, true) + 1;
  if (count > maxSegments)
    fail("too many segments");
  let end = padded(4 + 4 * count);
  if (bytes.length < end)
    return;
  const bounds = [end];
  for (let i = 1; i <= count; ++i)
    bounds.push(end += 8 * view.getUint32(4 * i, true));
  if (end > maxFrameBytes)
    fail("frame too large");
  return end <= bytes.length ? bounds : undefined;
}

/** Splits TCP chunks or WebSocket messages into frames. */
export class Splitter {
  #buffer = new Uint8Array(0);
  #begin = 0;
  #end = 0;

  /** The frames that this chunk completes. */
  push(chunk: Uint8Array): Uint8Array[] {
    this.#append(chunk);
    const frames = [];
    for (let bounds; (bounds = segmentBounds(this.#buffer.subarray(this.#begin, this.#end)));)
      frames.push(this.#buffer.subarray(this.#begin, this.#begin += bounds.at(-1)!));
    return frames;
  }

  /** Never overwrites bytes, so earlier frames stay valid. */
  #append(chunk: Uint8Array): void {
    if (this.#end + chunk.length > this.#buffer.length) {
      const rest = this.#buffer.subarray(this.#begin, this.#end);
      this.#buffer = new Uint8Array(2 * rest.length + chunk.length);
      this.#buffer.set(rest);
      this.#begin = 0;
      this.#end = rest.length;
    }
    this.#buffer.set(chunk, this.#end);
    this.#end += chunk.length;
  }
}

export function concat(parts: Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
