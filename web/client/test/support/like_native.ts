// Importing this makes Node resemble React Native: it deletes the functions that may be missing there, and refuses
// the requests that Android's network code refuses.

import { WebSocket } from "ws";

// Node loads its `fetch` at the first use, and that needs TextDecoder then.
void new Response("");

Reflect.deleteProperty(globalThis, "TextDecoder");
Reflect.deleteProperty(globalThis, "structuredClone");
Reflect.deleteProperty(globalThis, "crypto");
Reflect.deleteProperty(globalThis, "MessageChannel");
Reflect.deleteProperty(AbortSignal, "timeout");
Reflect.deleteProperty(AbortSignal, "any");
Reflect.deleteProperty(AbortSignal.prototype, "throwIfAborted");
Reflect.deleteProperty(Blob.prototype, "arrayBuffer");

/** React Native makes a Blob only of strings and blobs. */
class BlobOfTexts extends Blob {
  constructor(parts: BlobPart[] = [], options?: BlobPropertyBag) {
    if (parts.some(part => part instanceof ArrayBuffer || ArrayBuffer.isView(part)))
      throw new Error("a Blob cannot be made of bytes");
    super(parts, options);
  }
}

/** The WebSocket of `ws` throws an error that has no listener. That of React Native does not. */
class QuietWebSocket extends WebSocket {
  constructor(url: string, protocol: string) {
    super(url, protocol);
    this.on("error", () => undefined);
  }
}

const nodesFetch = fetch;

/** Android sends no body without a type, and no stream. */
function androidsFetch(url: string, init: RequestInit = {}): Promise<Response> {
  const { body, headers } = init;
  const isRefused = body && (!new Headers(headers).has("Content-Type") || body instanceof ReadableStream);
  return isRefused ? Promise.reject(new TypeError("Network request failed")) : nodesFetch(url, init);
}

Object.assign(globalThis, { Blob: BlobOfTexts, WebSocket: QuietWebSocket, fetch: androidsFetch });
