// Joins the parts of the gallery: a private node with sample data, the assistant, and the server of the pages.

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as pause } from "node:timers/promises";

import { grow } from "../../client/src/growing.js";
import { connect, type Credentials } from "../../client/src/node.js";
import { startNode } from "../../client/src/testing.js";
import { Parley } from "../shop/parley.js";
import { desk } from "./desk.js";
import { pages } from "./pages.js";
import { addSample } from "./sample.js";

/** Stands for your language model. */
async function* answer(): AsyncIterable<string> {
  for (const word of "I am only a sample, but **your model** would answer here, word by word.".split(/(?= )/))
    yield await pause(70, word);
}

export async function openGallery() {
  const node = await startNode({ setup: "examples/gallery/parley-setup.toml" });
  const app = new Parley(node.url, node.keys["gallery/backend"]!);
  const files = pages(node.url, await addSample(app));
  const tokenOf = (user: string, device?: string | null) =>
    app.call<Credentials>("POST", `users/@${user}/tokens`, { device });

  const assistant = connect(node.url, { user: "assistant", login: ({ device }) => tokenOf("assistant", device) });
  assistant.on("message", ({ conversation, sender }) => {
    if (sender !== assistant.user)
      grow(assistant, assistant.conversation(conversation), answer()).catch(console.error);
  });

  const answerDesk = desk(app);
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url!, "http://localhost");
    const user = /^\/token\/(\w+)$/.exec(pathname)?.[1]; // A real app takes the user from its own session.
    const json = user ? tokenOf(user, searchParams.get("device"))
      : pathname.startsWith("/desk/") && answerDesk(request, response);
    if (json)
      json.then(body => response.end(JSON.stringify(body)), () => response.writeHead(502).end());
    else
      response.writeHead(files[pathname] ? 200 : 404, { "Content-Type": "text/html; charset=utf-8" })
        .end(files[pathname]);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  async function stop(): Promise<void> {
    server.close().closeAllConnections();
    await assistant.close();
    await node.close();
  }

  return { url: `http://localhost:${(server.address() as AddressInfo).port}`, stop };
}
