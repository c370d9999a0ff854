// SHA-256 (FIPS 180-4) in pieces. That of browsers takes whole files only, and only over HTTPS.

import { toHex } from "../wire/ids.js";

type State = [number, number, number, number, number, number, number, number];

const primes: number[] = [];
for (let n = 2; primes.length < 64; ++n)
  if (primes.every(prime => n % prime !== 0))
    primes.push(n);

const fraction = (x: number) => x % 1 * 2 ** 32 | 0;
const constants = primes.map(x => fraction(Math.cbrt(x)));
const turn = (x: number, by: number) => x >>> by | x << 32 - by;

export class Sha256 {
  #state = new Uint32Array(primes.slice(0, 8).map(x => fraction(Math.sqrt(x))));
  #length = 0;

  /** Takes whole blocks of 64 bytes. It allocates nothing for a round, because Hermes has no JIT compiler. */
  add(blocks: ArrayBufferLike): void {
    const view = new DataView(blocks);
    const w: number[] = [];
    for (let at = 0; at < blocks.byteLength; at += 64) {
      let [a, b, c, d, e, f, g, h] = this.#state as unknown as State;
      for (let i = 0; i < 64; ++i) {
        w[i] = i < 16 ? view.getInt32(at + 4 * i) : w[i - 16]! + w[i - 7]!
          + (turn(w[i - 15]!, 7) ^ turn(w[i - 15]!, 18) ^ w[i - 15]! >>> 3)
          + (turn(w[i - 2]!, 17) ^ turn(w[i - 2]!, 19) ^ w[i - 2]! >>> 10) | 0;
        const one = (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + (e & f ^ ~e & g) + h + constants[i]! + w[i]! | 0;
        const two = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
        h = g;
        g = f;
        f = e;
        e = d + one | 0;
        d = c;
        c = b;
        b = a;
        a = one + two | 0;
      }
      [a, b, c, d, e, f, g, h].forEach((word, i) => this.#state[i]! += word);
      this.#length += 64;
    }
  }

  /** Takes the remaining bytes. Returns the hash in hexadecimal digits. */
  end(rest: Uint8Array): string {
    const padded = new Uint8Array(rest.length + 72 & -64);
    padded.set(rest);
    padded[rest.length] = 0x80;
    new DataView(padded.buffer).setBigUint64(padded.length - 8, BigInt((this.#length + rest.length) * 8));
    this.add(padded.buffer);
    return toHex(this.#state, 8);
  }
}
