// A live stream with a chat beside it (docs/build/channels.md). Anybody reads, and users write without joining.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { startNode } from "../../client/src/testing.js";
import { Parley } from "../shop/parley.js";

const people = { ada: "Ada Okafor", bob: "Bob Weber", mia: "Mia Tanaka" };

async function addEvent(app: Parley): Promise<string> {
  for (const [name, display_name] of Object.entries(people))
    await app.call("PUT", `users/@${name}`, { display_name, directory: "town", moderator: name === "mia" });
  await app.call("PATCH", "me", { display_name: "Acme" });
  await app.call("PUT", "room-types/stream", {
    roles: [{ name: "audience", can: ["write", "react", "edit", "recall_own"] }], watcher_role: "audience",
    hide_member_events: true,
  });
  const { room } = await app.call<{ room: string }>("PUT", "rooms/key:launch",
    { title: "Launch day", type: "stream", access: "open", history: "shared", directory: "town", members: ["ada"] });
  await app.call("POST", `conversations/${room}/messages`, { text: "Welcome! We begin soon." }, { "Parley-As": "ada" });
  return room;
}

/** `options` are those of the node. */
export async function openLiveEvent(options: string[] = []) {
  const node = await startNode({ setup: "examples/live/parley-setup.toml", options });
  const app = new Parley(node.url, node.keys["live/backend"]!);
  const room = await addEvent(app);
  const page = readFileSync("examples/live/index.html", "utf8").replace("NODE_URL", node.url).replace("ROOM_ID", room);

  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url!, "http://localhost");
    const user = /^\w+$/.exec(searchParams.get("user") ?? "")?.[0]; // A real app takes the user from its own session.
    const token = pathname === "/viewer-token" ? app.call("POST", "viewer-tokens", { rooms: [room] })
      : pathname === "/token" && app.call("POST", `users/@${user}/tokens`, { device: searchParams.get("device") });
    if (token)
      token.then(body => response.end(JSON.stringify(body)), () => response.writeHead(502).end());
    else
      response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" })
        .end(page.replace("LOGIN", user ? `token-url="/token?user=${user}"` : `viewer-token-url="/viewer-token"`));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  async function stop(): Promise<void> {
    server.close().closeAllConnections();
    await node.close();
  }

  return { url: `http://localhost:${(server.address() as AddressInfo).port}`, app, room, stop };
}
