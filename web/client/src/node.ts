// The entry point for Node, which may have no WebSocket of its own.

import { Chat, type Options } from "./index.js";
import { openSocket } from "./wire/node_socket.js";

export * from "./index.js";

/** Never shares a chat: on a server, one visitor would get another's. */
export function connect(url: string, options: Options): Chat {
  return new Chat(url, { kind: "bot", socket: openSocket, ...options });
}
