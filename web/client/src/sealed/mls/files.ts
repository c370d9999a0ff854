// The cipher of files. DO NOT CHANGE: tests/schema/recorded/sealed.json has the golden bytes.
//
// A file has its own random key, and is encrypted in pieces. The nonce is the piece's number in 11 bytes, then 1 for
// the last piece, else 0. So pieces cannot be reordered or cut off. Only an empty file has an empty piece.

import { sha256 } from "../../../../vendor/mls/mls.js";
import { bigEndian, type Bytes, hex, join, need, randomBytes } from "./bytes.js";
import { pause } from "./pace.js";
import { decrypt, encrypt } from "./primitives.js";

const pieceBytes = 65536;
const tagBytes = 16;
/** Pieces in one read. A browser asks another process for each read. */
const piecesInRead = 16;

async function* piecesOf(file: Blob, size: number): AsyncGenerator<{ piece: Bytes; nonce: Bytes }> {
  const count = Math.max(1, Math.ceil(file.size / size));
  for (let first = 0; first < count; first += piecesInRead) {
    const read = new Uint8Array(await file.slice(first * size, (first + piecesInRead) * size).arrayBuffer());
    for (let i = first, at = 0; i < Math.min(count, first + piecesInRead); ++i) {
      await pause();
      yield { piece: read.subarray(at, at += size), nonce: join(bigEndian(i, 11), bigEndian(+(i === count - 1), 1)) };
    }
  }
}

export async function encryptFile(plain: Blob): Promise<{ key: Bytes; cipher: Blob }> {
  const key = randomBytes(32);
  const parts: Blob[] = [];
  for await (const { piece, nonce } of piecesOf(plain, pieceBytes))
    parts.push(new Blob([encrypt(key, nonce, piece)]));
  return { key, cipher: new Blob(parts) };
}

/** The result has no type, because the caller decides what a browser may show. */
export async function decryptFile(key: Bytes, cipher: Blob): Promise<Blob> {
  const parts: Blob[] = [];
  for await (const { piece, nonce } of piecesOf(cipher, pieceBytes + tagBytes)) {
    need(piece.length > tagBytes || parts.length === 0, "the file ends with an empty piece");
    parts.push(new Blob([decrypt(key, nonce, piece)]));
  }
  return new Blob(parts);
}

/** In hexadecimal digits. */
export async function sha256Of(file: Blob): Promise<string> {
  const hash = sha256.create();
  for await (const { piece } of piecesOf(file, pieceBytes))
    hash.update(piece);
  return hex(hash.digest());
}
