// The cipher of files. DO NOT CHANGE: tests/schema/recorded/sealed.json has the golden bytes.
//
// A file has its own random key, and is encrypted in pieces. The nonce is the piece's number in 11 bytes, then 1 for
// the last piece, else 0. So pieces cannot be reordered or cut off. Only an empty file has an empty piece.

import { sha256 } from "../../../../vendor/mls/mls.js";
import { bytesAt, fileInParts, hasBlobs } from "../../files/source.js";
import { bigEndian, type Bytes, hex, join, need, randomBytes } from "./bytes.js";
import { pause } from "./pace.js";
import { decrypt, encrypt } from "./primitives.js";

const pieceBytes = 65536;
const tagBytes = 16;
/** Pieces in one read. A browser asks another process for each read. */
const piecesInRead = 16;

const countOf = (file: Blob, size: number) => Math.max(1, Math.ceil(file.size / size));

/** Returns a function that reads a piece by its number. */
function readerOf(file: Blob, size: number): (i: number) => Promise<{ piece: Bytes; nonce: Bytes }> {
  let held: [first: number, bytes: Promise<Bytes>] | undefined;
  return async i => {
    const first = i - i % piecesInRead;
    if (held?.[0] !== first)
      held = [first, bytesAt(file, first * size, piecesInRead * size)];
    const piece = (await held[1]).subarray((i - first) * size, (i - first + 1) * size);
    await pause();
    return { piece, nonce: join(bigEndian(i, 11), bigEndian(+(i === countOf(file, size) - 1), 1)) };
  };
}

async function* piecesOf(file: Blob, size: number): AsyncGenerator<{ piece: Bytes; nonce: Bytes }> {
  for (let i = 0, read = readerOf(file, size); i < countOf(file, size); ++i)
    yield read(i);
}

/** `cipher` is a stand-in that encrypts a piece whenever it is read, so no file is whole in memory. */
export function encryptLazily(plain: Blob): { key: Bytes; cipher: Blob } {
  const key = randomBytes(32);
  const read = readerOf(plain, pieceBytes);
  const size = plain.size + countOf(plain, pieceBytes) * tagBytes;
  const tags: string[] = [];
  const cipher = fileInParts({ type: "", size }, pieceBytes + tagBytes, async i => {
    const { piece, nonce } = await read(i);
    const encrypted = encrypt(key, nonce, piece);
    const tag = hex(encrypted.subarray(-tagBytes));
    need((tags[i] ??= tag) === tag, "the file has changed while it was sent"); // A nonce must not serve other bytes.
    return encrypted;
  });
  return { key, cipher };
}

export async function encryptFile(plain: Blob): Promise<{ key: Bytes; cipher: Blob }> {
  const { key, cipher } = encryptLazily(plain);
  const parts: Blob[] = [];
  for await (const { piece } of piecesOf(cipher, pieceBytes + tagBytes))
    parts.push(new Blob([piece as BlobPart]));
  return { key, cipher: new Blob(parts) };
}

/** The caller decides on the type, by what a browser may show. React Native gets a stand-in for its Blob. */
export async function decryptFile(key: Bytes, cipher: Blob, type = ""): Promise<Blob> {
  const parts: BlobPart[] = [];
  const asBlob = hasBlobs(); // A browser may keep blobs on its disk.
  for await (const { piece, nonce } of piecesOf(cipher, pieceBytes + tagBytes)) {
    need(piece.length > tagBytes || parts.length === 0, "the file ends with an empty piece");
    const plain = decrypt(key, nonce, piece);
    parts.push(asBlob ? new Blob([plain]) : plain);
  }
  return asBlob ? new Blob(parts, { type })
    : fileInParts({ type, size: cipher.size - parts.length * tagBytes }, pieceBytes, i => parts[i] as Bytes);
}

/** In hexadecimal digits. */
export async function sha256Of(file: Blob): Promise<string> {
  const hash = sha256.create();
  for await (const { piece } of piecesOf(file, pieceBytes))
    hash.update(piece);
  return hex(hash.digest());
}
