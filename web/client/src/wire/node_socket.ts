// Node's WebSocket, with two things that only its diagnostics channels provide: the reason why it did
// not open, and its TCP connection, without which a close waits forever for a dead peer.

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket as Connection } from "node:net";

import type { Socket } from "./connection.js";
import { hangUp } from "./tcp_socket.js";

interface Diagnostics {
  request?: { origin: string | URL; upgrade: string | null };
  error?: Error;
  response?: { statusCode: number };
  socket?: Connection;
  websocket?: WebSocket;
  address?: { port: number };
}

const channels = [
  "undici:client:sendHeaders", "undici:request:error", "undici:request:headers", "undici:websocket:open"];

export function openSocket(url: string, protocol: string): Socket<string | Uint8Array> {
  const { host } = new URL(url);
  const upgrades: Connection[] = []; // Other sockets may be connecting to the same host.
  let connection: Connection | undefined;
  let cause: Error | undefined;
  const record = (message: unknown) => {
    const { request, error, response, socket: upgrade, websocket, address } = message as Diagnostics;
    if (websocket === socket) {
      connection = upgrades.find(x => x.localPort === address?.port);
      stopRecording();
    } else if (request?.upgrade && new URL(request.origin).host === host) {
      if (upgrade)
        upgrades.push(upgrade);
      else if (response?.statusCode !== 101)
        cause = error ?? new Error(`the WebSocket was refused with HTTP ${response?.statusCode}`);
    }
  };
  const stopRecording = () => channels.forEach(channel => unsubscribe(channel, record));

  const socket = new WebSocket(url, protocol);
  channels.forEach(channel => subscribe(channel, record));
  socket.binaryType = "arraybuffer";
  socket.addEventListener("close", event => {
    stopRecording();
    Object.assign(event, { error: connection ? undefined : cause });
  });
  socket.close = () => {
    WebSocket.prototype.close.call(socket);
    if (connection)
      hangUp(connection);
  };
  return socket as Socket<string | Uint8Array>;
}
