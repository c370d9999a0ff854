// The Cap'n Proto transports. PARLEY_TRANSPORT runs the tests of conversations, sessions and bots over them too.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { it } from "node:test";

import { openBrowser } from "../../test/browser.js";
import { Node } from "../../test/node.js";
import { bundle, serve } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { User } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { ClientFrame, ServerFrame } from "../src/capnp/schema.js";
import { capnp } from "../src/capnp_node.js";
import { decode } from "../src/codec/decode.js";
import { encode } from "../src/codec/encode.js";
import { Splitter } from "../src/codec/framing.js";
import type { Init } from "../src/codec/layout.js";
import { connect } from "../src/node.js";
import { openSocket } from "../src/wire/node_socket.js";
import { everyRequest, password } from "./support/every_request.js";

const start = () => new Node(["--search", "--search-prefixes", "--notices", "--user-rate", "0",
  "--sealed", "--advertise-web", "http://127.0.0.1:1"]).start();
const [node, twin] = await Promise.all([start(), start()]);

/** Hides secrets and times, and drops the fields that only JSON has. */
function comparable(this: object, key: string, value: unknown): unknown {
  if (key === "ticket_key" || ("event_kind" in this && ["event", "access"].includes(key)))
    return undefined;
  if (["token", "bytes", "deployment", "days", "last_seen", "waited_ms", "viewers"].includes(key)
    || (key === "seconds" && "start" in this))
    return typeof value;
  // The devices of services are random, and the id of an audit record has its time.
  if ((key === "device" && "user_id" in this) || (key === "id" && "actor_kind" in this)
    || (key === "next" && JSON.stringify(this).includes('"actor_kind"')))
    return (value as string).length;
  if (typeof value === "string")
    return value.replace(/~\d+~[\da-f]{32}(?=&|$)/, "~PROOF").replace(/\b\d{16}\b/, "TIME");
  return typeof value === "number" && value > 1e15 ? "TIME" : value;
}

/** A TCP server that plays a node. */
async function fakeNode() {
  const frames: ClientFrame[] = [];
  const sockets: Socket[] = [];
  const server = createServer(socket => {
    const splitter = new Splitter();
    sockets.push(socket.unref().on("error", () => undefined));
    socket.on("data", (data: Buffer) => frames.push(...splitter.push(data).map(x => decode(ClientFrame, x))));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`, frames, sockets,
    push: (frame: Init<ServerFrame>) => sockets.at(-1)!.write(encode(ServerFrame, frame)),
  };
}

async function connectedFake(nodes: string[] = []) {
  const fake = await fakeNode();
  const chat = connect(`parley://${fake.address}`, { user: "ada", login: () => ({ jwt: "j" }) });
  defer(() => chat.close());
  await until(() => fake.frames[1]?.login);
  const features = ["exact_list", "compact"];
  fake.push({ request_id: 1n, welcome: { nodes, features, credit_sends: 9, credit_bytes: 1e6 } });
  fake.push({ request_id: 2n, session: { device: 1n, token: new Uint8Array(32) } });
  assert.ok(await chat.settled());
  return fake;
}

suite("Cap'n Proto", () => Promise.all([node.remove(), twin.remove()]), () => {
  it("every request has the answer that it has in JSON", async () => {
    const [actual, expected] = await Promise.all([everyRequest(node, capnp), everyRequest(twin, openSocket)]);
    const plain = (x: unknown) => JSON.parse(JSON.stringify(x, comparable)) as unknown;
    expected.forEach((step, i) => assert.deepEqual(plain(actual[i]), plain(step)));
    const unasked = ClientFrame.fields().map(([name]) => name).filter(name => !actual.some(([x]) => x === name));
    assert.deepEqual(unasked, ["request_id", "none", "ack", "pong", "ticket_login"]);
  });

  it("a page sends binary frames, and its link to an avatar opens after a login by token", async () => {
    const [browser, user] = await Promise.all([openBrowser(), User.create(node, "lea", password)]);
    defer(() => browser.close());
    const page = await browser.newPage();
    const kinds = new Set();
    page.on("websocket", socket => socket.on("framesent", ({ payload }) => kinds.add(typeof payload)));
    await page.goto(await serve({ "/a.js": bundle("client/src/index.ts"), "/b.js": bundle("client/src/capnp.ts") }));
    const link = await page.evaluate<string>(`(async () => {
      const [{ Chat }, { capnp }] = [await import("/a.js"), await import("/b.js")];
      const open = login => new Chat("${node.url}", { user: "${user.name}", socket: capnp, login });
      const first = open(() => ({ password: "${password}" }));
      await first.profile();
      await first.setProfile({ avatar: "file:" + (await first.upload(new Blob(["GIF89a"]))).sha256 });
      await first.close();
      return (await open().profile()).avatar_url;
    })()`);
    assert.deepEqual([await (await fetch(node.url + link)).text(), [...kinds]], ["GIF89a", ["object"]]);
  });

  it("a ping over TCP is answered", async () => {
    const fake = await connectedFake();
    fake.push({ ping: null });
    await becomes(() => fake.frames.at(-1), { request_id: 0n, pong: null });
  });

  it("malformed bytes end the connection, and other nodes are reached over TCP", async () => {
    const [second, third] = [await fakeNode(), await fakeNode()];
    (await connectedFake([second.address])).sockets[0]!.write("no frame");
    await until(() => second.frames[1]?.login);
    second.push({ closing: { code: "stopping", retryable: true, elsewhere: [third.address] } });
    await until(() => third.frames[1]?.login);
  });
});
