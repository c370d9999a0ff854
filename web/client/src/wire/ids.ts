// Ids of users and direct chats. They follow from the names, by BLAKE2b (RFC 7693).

const iv = [
  0x6a09e667f3bcc908n, 0xbb67ae8584caa73bn, 0x3c6ef372fe94f82bn, 0xa54ff53a5f1d36f1n,
  0x510e527fade682d1n, 0x9b05688c2b3e6c1fn, 0x1f83d9abfb41bd6bn, 0x5be0cd19137e2179n,
];

/** The order of the message's words in each of ten rounds, in hexadecimal digits. */
const sigma = "0123456789abcdef" + "ea489fd61c02b753" + "b8c052fdae367194" + "7931dcbe265a40f8" + "905724afe1bc683d"
  + "2c6a0b834d75fe19" + "c51fed4a0763928b" + "db7ec13950f4862a" + "6fe9b308c2d714a5" + "a2847615fb9e3cd0";

/** `bytes` must not be empty. A key is their first block. Typed arrays are taken to be little-endian. */
export function blake2b(bytes: number[], size: number, keySize = 0): Uint8Array {
  const rotate = (x: bigint, by: bigint) => x >> by | x << 64n - by;
  let state = new BigUint64Array(iv);
  state[0]! ^= BigInt(0x01010000 | keySize << 8 | size);
  for (let done = 0; done < bytes.length;) {
    const block = new BigUint64Array(new Uint8Array(128).map(() => bytes[done++]!).buffer);
    const v = new BigUint64Array([...state, ...iv]);
    v[12]! ^= BigInt(Math.min(done, bytes.length));
    v[14]! ^= done < bytes.length ? 0n : -1n;
    // Each step is half of the function G. A round has sixteen: eight on columns, then eight on diagonals.
    for (let step = 0; step < 12 * 16; ++step) {
      const at = (row: number) => 4 * row + ((step >> 1) + (step & 8 && row)) % 4;
      v[at(0)]! += v[at(1)]! + block[parseInt(sigma[step % 160]!, 16)]!;
      v[at(3)] = rotate(v[at(3)]! ^ v[at(0)]!, step % 2 ? 16n : 32n);
      v[at(2)]! += v[at(3)]!;
      v[at(1)] = rotate(v[at(1)]! ^ v[at(2)]!, step % 2 ? 63n : 24n);
    }
    state = state.map((word, i) => word ^ v[i]! ^ v[i + 8]!);
  }
  return new Uint8Array(state.buffer, 0, size);
}

const hash = (text: string, rest: number[] = []): string =>
  toHex(blake2b([...new TextEncoder().encode(text), ...rest], 16), 2);

export const toHex = (numbers: Iterable<number>, digits: number): string =>
  [...numbers].map(x => x.toString(16).padStart(digits, "0")).join("");

/** A name as nodes store it. An @ in front means nothing. */
export const normalize = (name: string): string =>
  name.replace(/^@/, "").replace(/[A-Z]/g, letter => letter.toLowerCase());

export const userId = (name: string): string => hash("user:" + normalize(name));

/** Of the chat between these two, who may be the same. */
export const directId = (one: string, other: string): string =>
  hash("direct:", [one, other].map(userId).sort().join("").match(/../g)!.map(byte => parseInt(byte, 16)));

/** Requests name a conversation by its id, or a direct chat as "@bob". */
export const conversationId = (user: string, to: string): string => to.startsWith("@") ? directId(user, to) : to;
