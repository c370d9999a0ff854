// The entry point parley-chat/capnp for Node, whose socket reports why it did not open.

import { randomBytes } from "node:crypto";

import { CapnpSocket, subprotocol } from "./capnp/socket.js";
import type { OpenSocket } from "./wire/connection.js";
import { openSocket } from "./wire/node_socket.js";

export const capnp: OpenSocket = url => new CapnpSocket(openSocket(url, subprotocol), randomBytes);
