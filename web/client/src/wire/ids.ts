// Ids of users and direct chats. Anybody can compute them from the names, with BLAKE2b (RFC 7693).

const word = (1n << 64n) - 1n;

const start = [
  0x6a09e667f3bcc908n, 0xbb67ae8584caa73bn, 0x3c6ef372fe94f82bn, 0xa54ff53a5f1d36f1n,
  0x510e527fade682d1n, 0x9b05688c2b3e6c1fn, 0x1f83d9abfb41bd6bn, 0x5be0cd19137e2179n,
] as const;

/** Which words of the message a round mixes, in hexadecimal digits. */
const rounds = [
  "0123456789abcdef", "ea489fd61c02b753", "b8c052fdae367194", "7931dcbe265a40f8", "905724afe1bc683d",
  "2c6a0b834d75fe19", "c51fed4a0763928b", "db7ec13950f4862a", "6fe9b308c2d714a5", "a2847615fb9e3cd0",
  "0123456789abcdef", "ea489fd61c02b753",
];

/** What each step of a round mixes: columns, then diagonals. */
const places = ["048c", "159d", "26ae", "37bf", "05af", "16bc", "278d", "349e"].map(
  text => [...text].map(digit => parseInt(digit, 16)) as [number, number, number, number]);

/** 16 bytes of BLAKE2b of at most 128 bytes. */
function hash(bytes: Uint8Array): string {
  const block = new DataView(new ArrayBuffer(128));
  bytes.forEach((byte, i) => block.setUint8(i, byte));
  const first = start[0] ^ 0x01010010n; // No key, 16 bytes.
  const v = [first, ...start.slice(1), ...start];
  v[12]! ^= BigInt(bytes.length);
  v[14]! ^= word; // This block is the last one.
  const turn = (x: bigint, by: bigint) => (x >> by | x << 64n - by) & word;
  for (const round of rounds)
    places.forEach(([a, b, c, d], step) => {
      const part = (i: number) => block.getBigUint64(8 * parseInt(round[2 * step + i]!, 16), true);
      v[a] = v[a]! + v[b]! + part(0) & word;
      v[d] = turn(v[d]! ^ v[a]!, 32n);
      v[c] = v[c]! + v[d]! & word;
      v[b] = turn(v[b]! ^ v[c]!, 24n);
      v[a] = v[a]! + v[b]! + part(1) & word;
      v[d] = turn(v[d]! ^ v[a]!, 16n);
      v[c] = v[c]! + v[d]! & word;
      v[b] = turn(v[b]! ^ v[c]!, 63n);
    });
  const out = new DataView(new ArrayBuffer(16));
  out.setBigUint64(0, first ^ v[0]! ^ v[8]!, true);
  out.setBigUint64(8, start[1] ^ v[1]! ^ v[9]!, true);
  return toHex(new Uint8Array(out.buffer));
}

export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, byte => byte.toString(16).padStart(2, "0")).join("");
}

/** As nodes have it; an @ in front means nothing. */
export function normalize(name: string): string {
  return name.replace(/^@/, "").replace(/[A-Z]/g, letter => letter.toLowerCase());
}

export function userId(name: string): string {
  return hash(new TextEncoder().encode("user:" + normalize(name)));
}

/** Of the chat between these two, who may be the same. */
export function directId(one: string, other: string): string {
  const both = [userId(one), userId(other)].sort().join("");
  const bytes = [...new TextEncoder().encode("direct:")];
  for (let i = 0; i < both.length; i += 2)
    bytes.push(parseInt(both.slice(i, i + 2), 16));
  return hash(Uint8Array.from(bytes));
}
