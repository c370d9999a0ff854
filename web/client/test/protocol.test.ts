// Rules of docs/build/clients.md that one real node does not provoke. The test plays the nodes.

import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { becomes, until } from "../../test/wait.js";
import { connect, type Fields, type Socket } from "../src/index.js";

class FakeNode implements Socket {
  onopen: Socket["onopen"] = null;
  onmessage: Socket["onmessage"] = null;
  onclose: Socket["onclose"] = null;
  readonly requests: Record<string, Fields>[] = [];

  constructor(readonly url: string) {}

  send(text: string): void {
    this.requests.push(...JSON.parse(text) as Record<string, Fields>[]);
  }

  close(): void {
    this.onclose?.(undefined as never);
  }

  got(member: string): Fields[] {
    return this.requests.map(x => x[member]).filter(x => x !== undefined);
  }

  push(...frames: object[]): this {
    this.onmessage!({ data: JSON.stringify(frames) });
    return this;
  }

  letIn(nodes: string[] = [], features = ["exact_list", "compact"]): this {
    this.onopen!(undefined as never);
    return this.push({ id: 1, welcome: { nodes, features, deployment: "1", credit_sends: 999, credit_bytes: 1e6 } },
      { id: 2, session: { device: "d", token: "t", time: 5e15 } });
  }

  sendAway(code: string, more?: object): void {
    this.push({ closing: { code, text: code, elsewhere: [], ...more } });
  }
}

function start(t: TestContext) {
  const nodes: FakeNode[] = [];
  const chat = connect("https://a.test",
    { user: "ada", login: () => ({ jwt: "j" }), socket: url => nodes[nodes.push(new FakeNode(url)) - 1]! });
  t.after(() => chat.close());
  return { chat, nodes, node: (index: number) => until(() => nodes[index]).then(() => nodes[index]!) };
}

const message = (seq: number, more?: object) => ({ message: { type: "message", conversation: "c", seq, ...more } });

test("other nodes are tried in order, and `elsewhere` at once", async t => {
  const { nodes, node } = start(t);
  (await node(0)).letIn(["https://b.test", "https://c.test"]).close();
  (await node(1)).close();
  (await node(2)).close();
  (await node(3)).letIn().sendAway("stopping", { elsewhere: ["wss://d.test"], retryable: true, retry_after_ms: 1e9 });
  await becomes(() => nodes.map(x => x.url), [..."abcad"].map(x => `wss://${x}.test/v1/stream`));
});

for (const [code, connections] of [["replaced", 2], ["displaced", 1], ["locked", 1]] as const)
  test(`${code} is final on connection ${connections}`, async t => {
    const { chat, nodes, node } = start(t);
    for (let i = 0; i < connections; ++i)
      (await node(i)).letIn().sendAway(code);
    await becomes(() => [chat.state.name, chat.state.code, nodes.length], ["refused", code, connections]);
  });

test("a node that refuses a new field of the login before its welcome gets a login without it", async t => {
  const { chat, node } = start(t);
  const first = await node(0);
  first.onopen!(undefined as never);
  first.push({ id: 2, error: { code: "malformed", text: "'compact' is not a known field" } })
    .push({ id: 1, welcome: { nodes: [], features: ["exact_list"], deployment: "1" } });
  const [login] = (await node(1)).letIn([], ["exact_list"]).got("login");
  assert.deepEqual([login!.row_updates, "compact" in login!, "profiles" in login!], [true, false, false]);
  await becomes(() => chat.state.name, "online");
});

test("counters begin at the session's time, and 64 sends are unanswered at most", async t => {
  const { chat, node } = start(t);
  for (let i = 0; i < 100; ++i)
    void chat.with("bob").send("hello");
  const first = (await node(0)).letIn();
  await becomes(() => first.got("send").length, 64);
  const counters = first.got("send").map(x => x.counter as number);
  assert.ok(counters[0]! >= 5e15);
  assert.deepEqual(first.got("send").map(x => x.previous), [0, ...counters.slice(0, -1)]);
  first.close();
  const second = (await node(1)).letIn();
  await becomes(() => second.got("send"), first.got("send"));
});

test("a duplicate is acknowledged again, and the next login resumes", async t => {
  const { node } = start(t);
  const first = (await node(0)).letIn();
  for (const count of [1, 2]) {
    first.push(message(1));
    await becomes(() => first.got("ack").length, count);
  }
  first.close();
  assert.deepEqual((await node(1)).letIn().got("login")[0]!.resume, [{ conversation: "c", seq: 1 }]);
});

test("acknowledgements wait for a pause, a full batch, a request or the end, unless the app is away", async t => {
  const { chat, node } = start(t);
  const first = (await node(0)).letIn();
  await chat.settled();
  const timers = t.mock.method(globalThis, "setTimeout", () => 1);
  let seq = 0;
  const acknowledged = () => first.got("ack").map(x => (x.cursors as Fields[])[0]!.seq);
  const settle = () => new Promise(resolve => setImmediate(resolve));
  async function push(count: number): Promise<void> {
    for (; count; --count) {
      first.push(message(++seq));
      await settle();
    }
  }
  await push(1);
  assert.deepEqual(acknowledged(), []);
  timers.mock.calls.find(x => x.arguments[1] === 20)!.arguments[0]!();
  await push(2);
  assert.deepEqual(acknowledged(), [1]);
  timers.mock.calls.find(x => x.arguments[1] === 100)!.arguments[0]!();
  await push(33);
  assert.deepEqual(acknowledged(), [1, 3, 35]);
  for (const state of ["away", "active"]) {
    chat.request("set_presence", { state }).catch(() => undefined);
    await settle();
    await push(2);
  }
  assert.deepEqual(acknowledged(), [1, 3, 35, 36, 37, 38]);
  timers.mock.restore();
  await chat.close();
  await becomes(() => acknowledged().at(-1), 40);
});

test("a device that comes back asks for the changes of its list, and drops removed rows", async t => {
  const { chat, node } = start(t);
  const row = (conversation: string) => ({ conversation, head: 0, read: 0, unread: 0, hidden: false });
  async function answer(from: FakeNode, since: string | undefined, page: object): Promise<void> {
    const asked = () =>
      from.requests.find(x => x.conversations?.with_cursor && x.conversations.changed_since === since);
    await until(asked);
    from.push({ id: asked()!.id, conversations: page });
  }
  const stores = (cursor: string) => becomes(async () => (await chat.store.read("identity"))[0]?.listed, cursor);
  const first = (await node(0)).letIn([], ["changes", "exact_list", "compact"]);
  await chat.settled();
  first.push({ conversation: row("a") }).close();
  const second = (await node(1)).letIn([], ["changes", "exact_list", "compact"]);
  await answer(second, undefined, { conversations: [], cursor: "1" });
  await stores("1");
  second.close();
  const third = (await node(2)).letIn([], ["changes", "exact_list", "compact"]);
  await answer(third, "1", { conversations: [row("b")], cursor: "2", more_changes: true });
  await answer(third, "2", { conversations: [], cursor: "3", removed: ["a"] });
  const stored = async () => (await chat.store.read("list")).map(x => x.conversation);
  await becomes(stored, ["b"]);
  await stores("3");
  third.close();
  const fourth = (await node(3)).letIn([], ["changes", "exact_list", "compact"]);
  await answer(fourth, "3", { conversations: [row("d")], cursor: "4", too_old: true });
  await becomes(stored, ["d"]);
});

test("only a node with the feature apps gets its fields", async t => {
  const { chat, node } = start(t);
  const room = chat.conversation("c");
  const view = room.view();
  t.after(view.subscribe(() => undefined));
  const older = (await node(0)).letIn();
  await becomes(() => older.got("history").map(x => "shared" in x), [false]);
  await assert.rejects(room.changeRoom({ history: "shared" }), { code: "unsupported" });
  await assert.rejects(chat.createRoom("r", [], { history: "shared" }), { code: "unsupported" });
  assert.deepEqual([...older.got("change_room"), ...older.got("create_room")], []);
  older.close();
  const newer = (await node(1)).letIn([], ["apps", "exact_list", "compact"]);
  await becomes(() => newer.got("history").map(x => x.shared), [true]);
});

test("kinds of a later release are unknown", async t => {
  const { chat, node } = start(t);
  const view = chat.conversation("c").view();
  (await node(0)).letIn().push({ novelty: {} }, message(1, { type: "poll" }),
    message(2, { type: "event", event_kind: "moved" }), message(3, { type: "revision", change: "pin" }), message(4));
  await becomes(() => view.get().map(x => x.type), ["unknown", "unknown", "unknown", "message"]);
});
