// SHA-256 (FIPS 180-4) in pieces. That of browsers takes whole files only, and only over HTTPS.

import { toHex } from "../wire/ids.js";

const primes: number[] = [];
for (let n = 2; primes.length < 64; ++n)
  if (primes.every(p => n % p !== 0))
    primes.push(n);

const fraction = (x: number) => x % 1 * 2 ** 32 | 0;
const constants = primes.map(p => fraction(Math.cbrt(p)));
const beginning = primes.slice(0, 8).map(p => fraction(Math.sqrt(p)));

type State = [number, number, number, number, number, number, number, number];

export class Sha256 {
  #state = new Uint32Array(beginning);
  #words = new Int32Array(64);
  #rest = new Uint8Array(64);
  #length = 0;

  add(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      const begin = this.#length % 64;
      const some = bytes.subarray(at, at + 64 - begin);
      this.#rest.set(some, begin);
      this.#length += some.length;
      at += some.length;
      if (this.#length % 64 === 0)
        this.#mix();
    }
  }

  /** In hexadecimal digits. */
  finish(): string {
    const padding = new Uint8Array(72 - (this.#length + 8) % 64);
    padding[0] = 0x80;
    new DataView(padding.buffer).setBigUint64(padding.length - 8, BigInt(this.#length * 8));
    this.add(padding);
    return toHex(this.#state, 8);
  }

  #mix(): void {
    const w = this.#words;
    const block = new DataView(this.#rest.buffer);
    const turn = (x: number, by: number) => x >>> by | x << 32 - by;
    for (let i = 0; i < 64; ++i)
      if (i < 16) {
        w[i] = block.getInt32(4 * i);
      } else {
        const x = w[i - 15]!;
        const y = w[i - 2]!;
        w[i] = w[i - 16]! + (turn(x, 7) ^ turn(x, 18) ^ x >>> 3) + w[i - 7]! + (turn(y, 17) ^ turn(y, 19) ^ y >>> 10);
      }
    let [a, b, c, d, e, f, g, h] = this.#state as unknown as State;
    for (let i = 0; i < 64; ++i) {
      const one = h + (turn(e, 6) ^ turn(e, 11) ^ turn(e, 25)) + (e & f ^ ~e & g) + constants[i]! + w[i]! | 0;
      const two = (turn(a, 2) ^ turn(a, 13) ^ turn(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
      [h, g, f, e, d, c, b, a] = [g, f, e, d + one | 0, c, b, a, one + two | 0];
    }
    [a, b, c, d, e, f, g, h].forEach((word, i) => this.#state[i]! += word);
  }
}
