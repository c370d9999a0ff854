// The swarm's `--as-apps` and the instruction guard take their requests from tools/client/app_requests.hpp.
// These must be the requests of the real SDK, or the benchmarks measure what no app sends.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { it } from "node:test";
import { promisify } from "node:util";

import { WebSocket } from "ws";

import type { Socket } from "../../../web/client/src/index.js";
import { program } from "../../../web/test/node.js";
import { defer, suite } from "../../../web/test/suite.js";
import { startJwtNode, User } from "../../../web/test/users.js";
import { ChatApp } from "../bench/chat_app.js";
import { FrameProxy } from "../frame_proxy.js";

const node = await startJwtNode();

/** These differ from request to request, or only describe the client. */
const incidental = ["agent", "features", "incarnation", "kind", "previous", "resume", "changed_since", "from", "to"];
const defaults = ["", "shown", "members"];
/** The values of these decide what a request costs. */
const costly = ["limit", "which", "with"];

/** Returns the different forms of the requests: their names, and the fields that they set. */
function formsOf(proxy: FrameProxy): string[] {
  const requests = proxy.log.filter(x => x.kind.startsWith(">") && x.kind !== "> hello");
  return [...new Set(requests.map(({ kind, value }) => [kind, ...Object.entries(value)
    .filter(([name, x]) => x && !defaults.includes(String(x)) && !incidental.includes(name))
    .map(([name, x]) => costly.includes(name) ? `${name}=${String(x)}` : name).sort()].join(" ")))].sort();
}

async function startProxy(): Promise<FrameProxy> {
  const proxy = await new FrameProxy(node.port).start();
  defer(() => proxy.stop());
  return proxy;
}

async function appOf(user: User, proxy: FrameProxy): Promise<ChatApp> {
  const { token } = await user.http<{ token: string }>("POST", "sessions", { name: user.name, jwt: user.jwt });
  return new ChatApp(proxy.url, user.name, token, (url, protocol) => new WebSocket(url, protocol) as unknown as Socket);
}

/** Two apps start with a chat in their lists, open it, and take turns. */
async function requestsOfSdk(): Promise<string[]> {
  const [proxy, ada, bob] = [await startProxy(), await User.create(node), await User.create(node)];
  await Promise.all([ada.send(bob, "hello"), bob.send(ada, "hello")]);
  const [one, other] = [await appOf(ada, proxy), await appOf(bob, proxy)];
  const turns = [[one, other], [other, one]] as const;
  for (let round = 0; round < 2; ++round) { // The first one fills the caches.
    for (const app of [one, other])
      await app.start().then(() => app.stop()); // The next start finds no change.
    proxy.log.length = 0;
    for (const [app, peer] of turns) {
      await app.start();
      await app.open(app.chat.with(peer.name));
    }
    for (const [writer, reader] of turns)
      await Promise.all([new Promise<void>(read => reader.onRead = read), writer.chat.with(reader.name).send("hi")]);
    await proxy.seen("> ack");
    await Promise.all([one.stop(), other.stop()]);
  }
  return formsOf(proxy);
}

/** Its bots reconnect, so that their lists have a chat. */
async function requestsOfSwarm(): Promise<string[]> {
  const proxy = await startProxy();
  const swarm = promisify(execFile)(program("parley-swarm"), [
    "--connect", proxy.url.replace("http", "ws"), "--service-token", `${node.dataDir}/service.token`, "--in-json",
    "--as-apps", "--users", "2", "--rate", "20", "--window", "1", "--seconds", "600",
  ]);
  defer(() => void swarm.child.kill());
  await proxy.seen("> read", 2);
  proxy.log.length = 0;
  proxy.cut();
  await Promise.all((["> people", "> members", "> read", "> send", "> ack"] as const).map(kind => proxy.seen(kind)));
  const forms = formsOf(proxy);
  swarm.child.kill("SIGUSR1");
  await swarm;
  return forms;
}

suite("the workloads of apps", () => node.remove(), () => {
  it("make the requests of the JavaScript SDK", async () => {
    assert.deepEqual(await requestsOfSwarm(), await requestsOfSdk());
  });
});
