// Cap'n Proto over TCP, for Node.

import { randomBytes } from "node:crypto";

import type { OpenSocket } from "../wire/connection.js";
import { TcpSocket } from "../wire/tcp_socket.js";
import { CapnpSocket } from "./socket.js";

export const openTcp: OpenSocket = address => {
  const url = new URL(address);
  return new CapnpSocket(new TcpSocket(url), randomBytes, `${url.protocol}//`);
};
