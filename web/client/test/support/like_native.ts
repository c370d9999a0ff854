// Importing this makes Node resemble React Native: it deletes the functions that may be missing there.

import { WebSocket } from "ws";

// Node loads its `fetch` at the first use, and that needs TextDecoder then.
await new Response("").text();

Reflect.deleteProperty(globalThis, "TextDecoder");
Reflect.deleteProperty(globalThis, "structuredClone");
Reflect.deleteProperty(globalThis, "crypto");
Reflect.deleteProperty(AbortSignal, "timeout");
Reflect.deleteProperty(AbortSignal, "any");
Reflect.deleteProperty(AbortSignal.prototype, "throwIfAborted");
Reflect.deleteProperty(Blob.prototype, "arrayBuffer");

/** The WebSocket of `ws` throws an error that has no listener. That of React Native does not. */
class QuietWebSocket extends WebSocket {
  constructor(url: string, protocol: string) {
    super(url, protocol);
    this.on("error", () => undefined);
  }
}

Object.assign(globalThis, { WebSocket: QuietWebSocket });
