// Starts all parts on this machine, with new data: an identity provider, a node, the shop and its assistant.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

import { Node } from "../../test/node.js";
import { audience, Provider } from "../../test/provider.js";
import { bundle } from "../../test/site.js";
import { assist, type Model } from "./assistant.js";
import { backend } from "./backend.js";
import { Parley } from "./parley.js";
import { SignIn } from "./sign_in.js";

const workers = 4;

export async function start(model: Model) {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://localhost:${(server.address() as AddressInfo).port}`;
  const callback = `${url}/callback`;
  const provider = await new Provider(callback).start();

  const node = await new Node(["--confine", "--web-origin", url]).start();
  const shop = new Parley(node.url, await node.addKey("shop", "users", "act", "rooms", "send"));
  const assistant = new Parley(node.url, await node.addKey("assistant", "read", "send"));
  const added = await node.parleyctl("--json", "webhook", "add", "--pull", "--events", "message.created",
    "--tag", "assistant", "--with", "people,room", "--own-key", "assistant/test");
  const { id: feed } = JSON.parse(added) as { id: number };
  await node.parleyctl("import", "examples/shop/history.jsonl",
    "--connect", `127.0.0.1:${node.port}`, "--service-token", `${node.dataDir}/service.token`);

  const page = { html: readFileSync("examples/shop/index.html", "utf8"), script: bundle("examples/shop/page.ts") };
  const signIn = new SignIn({ provider: provider.url, id: audience, secret: "secret", callback });
  server.on("request", backend(shop, signIn, page));
  const running = new AbortController();
  for (let i = 0; i < workers; ++i)
    void assist(assistant, feed, model, running.signal);

  async function stop(): Promise<void> {
    running.abort();
    server.close().closeAllConnections();
    provider.close();
    await node.remove();
  }

  return { url, node, feed, stop };
}
