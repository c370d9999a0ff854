// Ids of users and direct chats. They follow from the names, by BLAKE2b (RFC 7693).

const iv = [
  0x6a09e667f3bcc908n, 0xbb67ae8584caa73bn, 0x3c6ef372fe94f82bn, 0xa54ff53a5f1d36f1n,
  0x510e527fade682d1n, 0x9b05688c2b3e6c1fn, 0x1f83d9abfb41bd6bn, 0x5be0cd19137e2179n,
];

/** The order of the message's words in each of ten rounds, in hexadecimal digits. */
const sigma = "0123456789abcdef" + "ea489fd61c02b753" + "b8c052fdae367194" + "7931dcbe265a40f8" + "905724afe1bc683d"
  + "2c6a0b834d75fe19" + "c51fed4a0763928b" + "db7ec13950f4862a" + "6fe9b308c2d714a5" + "a2847615fb9e3cd0";

/** 16 bytes of BLAKE2b of a text and some bytes, at most 128 in all. Typed arrays are taken to be little-endian. */
function hash(text: string, rest: number[] = []): string {
  const bytes = [...new TextEncoder().encode(text), ...rest];
  const block = new BigUint64Array(new Uint8Array(128).map((_, i) => bytes[i]!).buffer);
  const v = new BigUint64Array([...iv, ...iv]);
  v[0]! ^= 0x01010010n; // No key, 16 bytes.
  v[12]! ^= BigInt(bytes.length);
  v[14]! ^= -1n; // This block is the last one.
  const state = v.slice(0, 2);
  const rotate = (x: bigint, by: bigint) => x >> by | x << 64n - by;
  // Each step is half of the function G. A round has sixteen: eight on columns, then eight on diagonals.
  for (let step = 0; step < 12 * 16; ++step) {
    const at = (row: number) => 4 * row + ((step >> 1) + (step & 8 && row)) % 4;
    v[at(0)]! += v[at(1)]! + block[parseInt(sigma[step % 160]!, 16)]!;
    v[at(3)] = rotate(v[at(3)]! ^ v[at(0)]!, step % 2 ? 16n : 32n);
    v[at(2)]! += v[at(3)]!;
    v[at(1)] = rotate(v[at(1)]! ^ v[at(2)]!, step % 2 ? 63n : 24n);
  }
  return toHex(new Uint8Array(state.map((word, i) => word ^ v[i]! ^ v[i + 8]!).buffer), 2);
}

export function toHex(numbers: Iterable<number>, digits: number): string {
  return [...numbers].map(x => x.toString(16).padStart(digits, "0")).join("");
}

/** A name as nodes store it. An @ in front means nothing. */
export function normalize(name: string): string {
  return name.replace(/^@/, "").replace(/[A-Z]/g, letter => letter.toLowerCase());
}

export function userId(name: string): string {
  return hash("user:" + normalize(name));
}

/** Of the chat between these two, who may be the same. */
export function directId(one: string, other: string): string {
  return hash("direct:", [one, other].map(userId).sort().join("").match(/../g)!.map(byte => parseInt(byte, 16)));
}
