// The library's transports in Node. PARLEY_TRANSPORT selects the one for tests against a real node.

import assert from "node:assert/strict";

import { openTcp } from "../../src/capnp/tcp.js";
import { capnp } from "../../src/capnp_node.js";
import type { OpenSocket } from "../../src/index.js";
import { openSocket } from "../../src/wire/node_socket.js";

export const transports: Record<string, OpenSocket> = { json: openSocket, capnp, tcp: openTcp };

export const transport = transports[process.env.PARLEY_TRANSPORT ?? "json"] ?? assert.fail("no such transport");

/** Unless a transport is selected, bots use all of them side by side. */
export const botTransports = process.env.PARLEY_TRANSPORT ? [transport] : Object.values(transports);

/** Shows the node as one that lacks a feature. */
export const withoutFeature = (feature: string): OpenSocket => (url, protocol) => {
  const inner = openSocket(url, protocol);
  const mention = new RegExp(`,"${feature}"(?!:)|"${feature}",`);
  return new Proxy(inner, {
    get: (_, name: "send" | "close") => inner[name].bind(inner),
    set: (_, name: string, listener: (event: { data?: string }) => void) => Reflect.set(inner, name,
      name !== "onmessage" ? listener : ({ data }: { data: string }) => listener({ data: data.replace(mention, "") })),
  });
};
