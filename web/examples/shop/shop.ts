// Joins the parts of the shop: a private node, an identity provider, the backend and the assistant.

import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";

import { startNode } from "../../client/src/testing.js";
import { audience, Provider } from "../../test/provider.js";
import { bundle } from "../../test/site.js";
import { assist, type Model } from "./assistant.js";
import { backend } from "./backend.js";
import { Parley } from "./parley.js";
import { SignIn } from "./sign_in.js";

const workers = 4;

export async function openShop(model: Model) {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://localhost:${(server.address() as AddressInfo).port}`;
  const callback = `${url}/callback`;
  const provider = await new Provider(callback).start();

  const node = await startNode({ setup: "examples/shop/parley-setup.toml", options: ["--confine"] });
  const shop = new Parley(node.url, node.keys["shop/backend"]!);
  const assistant = new Parley(node.url, node.keys["assistant/worker"]!);
  const feed = node.feeds.assistant!.id;
  await promisify(execFile)("parleyctl", ["import", "examples/shop/history.jsonl", "--connect", new URL(node.url).host],
    { env: { ...process.env, PARLEY_API_KEY: node.apiKey } });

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
    await node.close();
  }

  return { url, node, feed, stop };
}
