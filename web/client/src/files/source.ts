// Files whose bytes are read when they are needed. React Native's Blob can neither take bytes nor give them.

export type NamedBlob = Blob & { name?: string };

export interface FileSource {
  name?: string;
  type: string;
  size: number;
  /** Returns `length` bytes from the offset `from` on. */
  read(from: number, length: number): Promise<Uint8Array>;
}

/** Returns a stand-in for a `Blob`, for `sendFile` and `upload`. It has `slice` and `arrayBuffer`. */
export function fileFrom(source: FileSource): NamedBlob {
  const { name, type } = source;
  const range = (start: number, size: number): object => ({
    name, type, size,
    slice: (from = 0, to = size) => range(start + from, Math.max(Math.min(to, size) - from, 0)),
    async arrayBuffer() {
      const bytes = new Uint8Array(size ? await source.read(start, size) : []);
      if (bytes.length !== size)
        throw new RangeError(`read gave ${bytes.length} bytes of ${name ?? "the file"} at ${start}, not ${size}`);
      return bytes.buffer;
    },
  });
  return range(0, source.size) as NamedBlob;
}

export const bytesAt = async (file: Blob, from: number, length: number): Promise<Uint8Array<ArrayBuffer>> =>
  new Uint8Array(await file.slice(from, from + length).arrayBuffer());

/** A file that consists of parts. All but the last have `partSize` bytes. */
export const fileInParts = (about: Omit<FileSource, "read">, partSize: number,
  partAt: (index: number) => Uint8Array | Promise<Uint8Array>): NamedBlob => fileFrom({
  ...about,
  async read(from, length) {
    const bytes = new Uint8Array(length);
    for (let at = from - from % partSize; at < from + length; at += partSize)
      bytes.set((await partAt(at / partSize)).subarray(Math.max(from - at, 0), from + length - at),
        Math.max(at - from, 0));
    return bytes;
  },
});

/** Whether the platform's Blob takes bytes and gives them. */
export function hasBlobs(): boolean {
  try {
    return "arrayBuffer" in new Blob([new Uint8Array(1)]);
  } catch {
    return false;
  }
}

/** Returns a `Blob`, or in React Native a stand-in. */
export const blobOf = (bytes: Uint8Array<ArrayBuffer>, type: string): Blob =>
  hasBlobs() ? new Blob([bytes], { type }) : fileInParts({ type, size: bytes.length }, bytes.length, () => bytes);
