// The typed client of parley-chat/backend, against a node, and against a gateway that fails in front of it.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { until } from "../../test/wait.js";
import { Backend, BackendError, pages, type api, type BackendOptions } from "../src/backend.js";
import { ParleyError } from "../src/index.js";

const node = await startJwtNode();
const key = await node.addKey("shop", "send", "read", "rooms", "users", "act");
const backend = new Backend(node.url, key);

type Fault = (response: ServerResponse, forward: (then: (answer: IncomingMessage) => void) => void) => void;

const loseAnswer: Fault = (response, forward) => forward(() => response.destroy());
const answerWith = (status: number, headers = {}): Fault => response =>
  response.writeHead(status, headers).end("<html>");

/** Returns a client whose next requests meet these faults, and the list of all its requests. */
async function behindGateway(faults: Fault[], options?: BackendOptions): Promise<[Backend, IncomingMessage[]]> {
  const requests: IncomingMessage[] = [];
  const server = createServer((incoming, response) => {
    const { method, url: path, headers } = incoming;
    const forward = (then: (answer: IncomingMessage) => void) =>
      void incoming.pipe(request({ host: "127.0.0.1", port: node.port, method, path, headers, agent: false }, then));
    const fault = faults[requests.push(incoming) - 1];
    if (fault)
      fault(response, forward);
    else
      forward(answer => answer.pipe(response.writeHead(answer.statusCode!, answer.headers)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  defer(() => server.close().closeAllConnections());
  return [new Backend(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, key, options), requests];
}

suite("the backend client", () => node.remove(), () => {
  it("sends once for each key, acts for a user, and reads all pages", async () => {
    const [ada, bob] = [await User.create(node), await User.create(node)];
    const { room } = await backend.createRoom({ title: "order", members: [ada.name, bob.name] });
    for (const text of ["a", "a", "b"])
      await backend.sendMessage(room, { text }, { idempotencyKey: text });
    const { seq } = await backend.sendMessage(room, { text: "c" }, { as: ada.name });
    await backend.addReaction(room, seq, { reaction: "+1", as: bob.name });
    const all: api.Message[] = [];
    for await (const { messages } of pages(page => backend.listMessages(room, { limit: 2, page, with: ["people"] })))
      all.unshift(...messages);
    assert.deepEqual(all.filter(x => x.type === "message").map(x => [x.sender, x.text, x.reactions]),
      [["shop", "a", undefined], ["shop", "b", undefined], [ada.name, "c", { "+1": 1 }]]);
  });

  it("puts a room with roles, and with createOnly leaves an existing one as it is", async () => {
    const [ada, bob] = [await User.create(node), await User.create(node)];
    const members = [{ user: ada.name, role: "admin" as const }, bob.name];
    const { room } = await backend.putRoom("key:17", { title: "first", members }, { createOnly: true });
    await assert.rejects(backend.putRoom("key:17", { title: "stale" }, { createOnly: true }),
      (error: BackendError) => error.status === 412 && error.problem?.room === room);
    assert.equal((await backend.getRoom(room)).title, "first");
    assert.equal((await backend.putRoom("key:17", { title: "second" })).title, "second");
    assert.deepEqual((await backend.listMembers(room)).members.filter(x => x.role === "admin").map(x => x.name),
      [ada.name]);
  });

  it("uploads and downloads bytes, and writes a stream as a growing message", async () => {
    const to = `@${(await User.create(node)).name}`;
    const { sha256, size } = await backend.uploadFile(new Uint8Array([0, 1, 255]));
    const { seq } = await backend.sendMessage(to, { file: { name: "bytes", type: "image/png", sha256, size } });
    const part = await backend.downloadFile(to, seq, { range: "bytes=1-2" });
    assert.deepEqual([...new Uint8Array(await part.arrayBuffer())], [1, 255]);
    await backend.growMessage(to, new Blob(["né", "🙂"]).stream());
    assert.equal(((await backend.listMessages(to)).messages.at(-1) as api.ContentMessage).text, "né🙂");
  });

  it("throws the node's code and text", async () => {
    const error = await backend.sendMessage("@nobody", { text: "hi" }).catch((error: unknown) => error);
    assert.ok(error instanceof BackendError && error instanceof ParleyError);
    assert.deepEqual([error.code, error.status, error.retryable, error.message],
      ["unknown_user", 404, false, error.problem!.title]);
  });

  it("refuses an argument that would lead to another route", async () => {
    const [client, requests] = await behindGateway([]);
    for (const member of ["", "..", undefined as never])
      await assert.rejects(client.removeMember("key:order", member), { code: "malformed", message: /be a part/ });
    assert.deepEqual(requests, []);
  });

  it("repeats a send under one key, and waits as long as a gateway says", async () => {
    const ada = await User.create(node);
    const [client, requests] = await behindGateway([loseAnswer, answerWith(503, { "Retry-After": "1" })]);
    const start = performance.now();
    await client.sendMessage(`@${ada.name}`, { text: "once" });
    assert.ok(performance.now() - start >= 1000);
    assert.deepEqual([requests.length, await ada.textsWith({ name: "shop" })], [3, ["once"]]);
  });

  it("repeats no request that lacks a key, and no other one for ever", async () => {
    const [client, requests] = await behindGateway(Array<Fault>(9).fill(answerWith(502)), { retries: 1 });
    await assert.rejects(client.putUser("@ada", {}), { code: "retry", status: 502, message: /not from a node/ });
    assert.equal(requests.length, 1);
    await assert.rejects(client.listRooms(), { code: "retry" });
    assert.equal(requests.length, 3);
  });

  it("names a peer that is silent, and a page that is no node", async () => {
    const [silent] = await behindGateway([() => undefined], { retries: 0, timeout: 50 });
    await assert.rejects(silent.listRooms(), { code: "offline", message: /did not answer: 50 ms have passed/ });
    const [page] = await behindGateway([answerWith(200)]);
    await assert.rejects(page.listRooms(), { code: "malformed", message: /not from a node: HTTP 200/ });
  });

  it("ends a call that waits when its signal aborts", async () => {
    for (const fault of [() => undefined, answerWith(503, { "Retry-After": "59" })]) {
      const [client, requests] = await behindGateway([fault]);
      const controller = new AbortController();
      const call = client.listRooms({ signal: controller.signal });
      await until(() => requests[0]);
      controller.abort();
      await assert.rejects(call, { name: "AbortError" });
      assert.equal(requests.length, 1);
    }
  });
});
