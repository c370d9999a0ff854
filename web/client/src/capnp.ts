// The entry point parley-chat/capnp.

import { CapnpSocket, subprotocol } from "./capnp/socket.js";
import type { OpenSocket, Socket } from "./wire/connection.js";

/** For the option `socket` of `connect`: Cap'n Proto over WebSocket. */
export const capnp: OpenSocket = url => {
  const socket = new WebSocket(url, subprotocol);
  socket.binaryType = "arraybuffer";
  return new CapnpSocket(socket as Socket<Uint8Array>, count => crypto.getRandomValues(new Uint8Array(count)));
};
