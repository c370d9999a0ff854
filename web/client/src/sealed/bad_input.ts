// Nodes and other members may send anything. Bad input has no result, and every other error goes on.

import { fromBase64 } from "../capnp/base64.js";
import { CodecError } from "../codec/layout.js";
import { none, Refusal, type Bytes } from "./mls/bytes.js";

export async function unlessRefused<T>(work: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof CodecError))
      throw error;
  }
}

/** The bytes of a field of the wire. A field that is missing or no base64 has none. */
export function bytesOf(text = ""): Bytes {
  try {
    return fromBase64(text);
  } catch {
    return none;
  }
}
