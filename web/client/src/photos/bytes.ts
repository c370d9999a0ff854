export type Bytes = Uint8Array<ArrayBuffer>;

export const textAt = (bytes: Bytes, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

export const bytesOf = (text: string): Bytes => Uint8Array.from(text, letter => letter.charCodeAt(0));

/** Reads an unsigned number of `size` bytes. Throws if the file ends before it. */
export function numberAt(bytes: Bytes, at: number, size: number, littleEndian = false): number {
  if (at + size > bytes.length)
    throw new RangeError("the file ends early");
  const digits = [...bytes.subarray(at, at + size)];
  return (littleEndian ? digits.reverse() : digits).reduce((sum, byte) => sum * 256 + byte, 0);
}

export function numberBytes(value: number, size: number, littleEndian = false): Bytes {
  const digits = Uint8Array.from({ length: size }, (_, at) => value >>> 8 * at);
  return littleEndian ? digits : digits.reverse();
}
