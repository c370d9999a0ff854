// Node's WebSocket, with the reason why it did not open. Its own events have none, as in a browser.

import { subscribe, unsubscribe } from "node:diagnostics_channel";

import type { Socket } from "./connection.js";

interface Exchange {
  request: { origin: string | URL; upgrade: string | null };
  error?: Error;
  response?: { statusCode: number };
}

const channels = ["undici:request:error", "undici:request:headers"];

export function openSocket(url: string, protocol: string): Socket<string | Uint8Array> {
  const { host } = new URL(url);
  let cause: Error | undefined;
  const record = (message: unknown) => {
    const { request, error, response } = message as Exchange;
    if (request.upgrade && new URL(request.origin).host === host && response?.statusCode !== 101)
      cause = error ?? new Error(`the WebSocket was refused with HTTP ${response?.statusCode}`);
  };
  const stopRecording = () => channels.forEach(channel => unsubscribe(channel, record));

  const socket = new WebSocket(url, protocol);
  channels.forEach(channel => subscribe(channel, record));
  socket.binaryType = "arraybuffer";
  socket.addEventListener("open", stopRecording);
  socket.addEventListener("close", event => {
    stopRecording();
    Object.assign(event, { error: cause });
  });
  return socket as Socket<string | Uint8Array>;
}
