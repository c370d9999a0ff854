// How the SDK connects in Node, without a real node.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { test } from "node:test";

import { until } from "../../test/wait.js";
import { connect } from "../src/node.js";
import { openSocket } from "../src/wire/node_socket.js";

test("a close ends its own connection, although the peer is silent", async t => {
  const server = createServer().listen(0, "127.0.0.1").on("upgrade", (request, peer) => {
    const accept = createHash("sha1")
      .update(`${request.headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest("base64");
    peer.write(["HTTP/1.1 101 Switching Protocols", "Upgrade: websocket", "Connection: Upgrade",
      `Sec-WebSocket-Accept: ${accept}`, "Sec-WebSocket-Protocol: chat", "", ""].join("\r\n"));
    t.after(() => peer.destroy());
  });
  t.after(() => server.close());
  await once(server, "listening");
  const connections = new Map<string, Socket>();
  subscribe("undici:client:sendHeaders", message => {
    const { request, socket } = message as { request: { path: string }; socket: Socket };
    connections.set(request.path, socket);
  });

  const { port } = server.address() as AddressInfo;
  const sockets = ["a", "b"].map(x => openSocket(`ws://127.0.0.1:${port}/${x}`, "chat"));
  await Promise.all(sockets.map(x => new Promise(resolve => x.onopen = resolve)));
  sockets[1]!.close();
  await until(() => connections.get("/b")!.destroyed);
  assert.equal(connections.get("/a")!.destroyed, false);
});

test("an address without a scheme is refused at once, with the schemes to use", () => {
  for (const url of ["localhost:7710", "127.0.0.1:7710"])
    assert.throws(() => connect(url, { user: "ada" }), /must begin with http:\/\//);
});
