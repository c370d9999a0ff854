// Byte strings, and the one error of this folder.

import * as noble from "../../../../vendor/mls/mls.js";

export type Bytes = Uint8Array;

export const none: Bytes = new Uint8Array();

/** In constant time. */
export const equal = (a: Bytes, b: Bytes): boolean => noble.equalBytes(a, b);
export const hex = (x: Bytes): string => noble.bytesToHex(x);
export const unhex = (x: string): Bytes => noble.hexToBytes(x);
export const randomBytes = (size: number): Bytes => noble.randomBytes(size);

/** Strings count as UTF-8. */
export const join = (...parts: (Bytes | string)[]): Bytes =>
  noble.concatBytes(...parts.map(x => typeof x === "string" ? new TextEncoder().encode(x) : x));

export const bigEndian = (x: number, size: number): Bytes => unhex(x.toString(16).padStart(2 * size, "0"));

/** Cuts off parts of these sizes. The last part is the rest. */
export function split<Sizes extends number[]>(x: Bytes, ...sizes: Sizes): [...{ [I in keyof Sizes]: Bytes }, Bytes] {
  let at = 0;
  const parts = sizes.map(size => x.slice(at, at += size)) as { [I in keyof Sizes]: Bytes };
  need(at <= x.length, "the input is cut short");
  return [...parts, x.slice(at)];
}

/** The input is damaged, forged, or outside Parley's part of MLS. Trying again does not help. */
export class Refusal extends Error {
  override name = "Refusal";
}

export function need(holds: unknown, otherwise: string): asserts holds {
  if (!holds)
    throw new Refusal(otherwise);
}

/** Throws an error of noble or ts-mls as a Refusal. They have many kinds of errors for bad input. */
export function refuse(cause: unknown): never {
  throw cause instanceof Refusal ? cause : new Refusal((cause as Error).message, { cause });
}

export function refusing<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    refuse(error);
  }
}
