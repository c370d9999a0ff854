import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";

import type { Said } from "../../../web/client/src/index.js";
import { becomes } from "../../../web/test/wait.js";
import { allStored, type Client } from "../client.js";
import type { Place, Window } from "../protocol.js";
import { createRoom, numbered, refusal, write, type Scenario, type Stage } from "../scenario.js";

/** Makes a direct chat with ada's message "own" at seq 1, and bob's "theirs" at 2. Her window shows both. */
async function chatOfTwo({ ada, bob }: Stage): Promise<string> {
  const { conversation } = await ada.send(bob, "own");
  await write(bob, ada, "theirs");
  await ada.shows(conversation, "own", "theirs");
  return conversation;
}

/** Returns the text, the file's name or the reaction of each record behind those of `chatOfTwo`. */
const storedIn = async ({ bob }: Stage, to: string) => (await bob.history(to)).slice(2)
  .map(x => x.text || (x as Said).file?.name || (x as { reaction?: string }).reaction);

const unreadOnNode = async ({ user }: Client) =>
  (await user.http<{ unread: number }>("GET", "conversations")).unread;

const contentOf = ({ messages }: Window) => messages.map(x => [x.text || x.file, x.reactions?.yes ?? 0]);

export const outbox: Scenario[] = [{
  rule: "O1", claim: "a file, a text, an edit and a reaction survive a kill, and leave in their order", needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob, node } = stage;
    const [to, bytes] = [await chatOfTwo(stage), randomBytes(1_200_000)];
    await ada.goOffline();
    await Promise.all([ada.queueFile(to, "offer.pdf", bytes), ada.queue(to, "Do you agree?"),
      ada.enqueue("edit", { to, seq: 1, text: "edited" }), ada.enqueue("react", { to, seq: 2, reaction: "yes" })]);
    await ada.kill();
    proxy.down = false;
    await ada.open();
    await becomes(() => storedIn(stage, to), ["offer.pdf", "Do you agree?", "edited", "yes"]);
    const response = await fetch(node.url + ((await bob.history(to))[2] as Said).file!.url!);
    assert.ok(bytes.equals(Buffer.from(await response.arrayBuffer())));
  },
}, {
  rule: "O1", claim: "no byte of a file leaves for a room that was sealed unknown to the device", needs: "outbox",
  nodeOptions: ["--sealed"],
  async run({ ada, proxy, bob }) {
    await ada.goOffline();
    const file = await ada.queueFile(await createRoom(bob, [ada], { sealed: true }), "secret.txt");
    proxy.down = false;
    await assert.rejects(file.done, { code: /^(sealed_only|no_keys)$/ });
    assert.deepEqual(proxy.requests, []);
  },
}, {
  rule: "O1", claim: "a vote shows at once, survives a kill, and leaves in its order", needs: "outbox",
  async run({ ada, proxy, bob }) {
    const { conversation: to, seq } = await bob.http<Place>("POST", `conversations/@${ada.name}/messages`,
      { text: "tea?", poll: { options: ["yes", "no"] } });
    const tallyOf = ({ messages }: Window) => [messages[0]?.tally?.counts, messages[0]?.tally?.chosen];
    await ada.shows(to, "tea?");
    await ada.gets("tea?");
    await ada.reopenOffline();
    await ada.shows(to, "tea?");
    await ada.enqueue("vote", { to, seq, options: [0] });
    await ada.enqueue("vote", { to, seq, options: [1] });
    await ada.queue(to, "voted");
    await ada.sees(to, tallyOf, [[0, 1], [1]]);
    await ada.kill();
    await ada.open();
    await ada.sees(to, tallyOf, [[0, 1], [1]]);
    proxy.down = false;
    await becomes(async () => (await bob.textsWith(ada)).at(-1), "voted");
    await becomes(() => ada.call("outbox", {}), { waiting: 0 });
    const stored = await bob.history(to);
    assert.deepEqual([(stored[0] as Said).tally?.counts, stored.at(-1)?.text], [[0, 1], "voted"]);
    await ada.sees(to, tallyOf, [[0, 1], [1]]);
  },
}, {
  rule: "O2", claim: "the list shows a waiting edit and a waiting recall", needs: "outbox",
  async run({ ada, bob }) {
    const lastTexts = async () => (await ada.list()).map(x => x.last?.text);
    const { conversation: to, seq } = await ada.send(bob, "own");
    await becomes(lastTexts, ["own"]);
    await ada.goOffline();
    await ada.enqueue("edit", { to, seq, text: "edited" });
    await becomes(lastTexts, ["edited"]);
    await ada.enqueue("recall", { to, seq });
    await becomes(async () => (await lastTexts()).map(Boolean), [false]);
  },
}, {
  rule: "O2", claim: "a read mark shows at once, survives a kill, and reaches the node", needs: "outbox",
  async run(stage) {
    const { ada } = stage;
    const unread = async () => (await ada.list()).map(x => x.unread);
    const to = await chatOfTwo(stage);
    await becomes(unread, [1]);
    await ada.goOffline();
    await ada.enqueue("read", { to, seq: 2 });
    await becomes(unread, [0]);
    await ada.kill();
    await ada.open();
    await becomes(unread, [0]);
    assert.equal(await unreadOnNode(ada), 1);
    await ada.goOnline();
    await becomes(() => unreadOnNode(ada), 0);
  },
}, {
  rule: "O2", claim: "a view shows the outbox at once, and after a restart", needs: "outbox",
  async run(stage) {
    const { ada } = stage;
    const to = await chatOfTwo(stage);
    await ada.goOffline();
    await ada.queueFile(to, "plan.txt");
    await ada.queue(to, "text");
    await ada.enqueue("edit", { to, seq: 1, text: "edited" });
    await ada.enqueue("react", { to, seq: 2, reaction: "yes" });
    const expected = [["edited", 0], ["theirs", 1], ["plan.txt", 0], ["text", 0]];
    await ada.sees(to, contentOf, expected);
    await ada.reopen();
    await ada.sees(to, contentOf, expected);
  },
}, {
  rule: "O2", claim: "the list shows a waiting message, also of a chat that does not exist yet", needs: "outbox",
  async run(stage) {
    const { ada, bob } = stage;
    const lastTexts = async () => (await ada.list()).map(x => x.last?.text);
    const to = await chatOfTwo(stage);
    await write(bob, await createRoom(bob, [ada]), "in a room");
    await becomes(lastTexts, ["in a room", "theirs"]);
    await ada.goOffline();
    await ada.queue(to, "waiting");
    await becomes(lastTexts, ["waiting", "in a room"]);
    await ada.queue(ada.user, "a first note");
    await ada.reopen();
    await becomes(lastTexts, ["a first note", "waiting", "in a room"]);
  },
}, {
  rule: "O3", claim: "an upload holds back its conversation, but no other and no read mark", needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const [to, uploads] = [await chatOfTwo(stage), proxy.holdUploads()];
    const calls = [await ada.queueFile(to, "slow.txt"), ...await ada.queue(to, "behind it")];
    await uploads.begun();
    await ada.send(await createRoom(bob, [ada]), "elsewhere");
    await ada.enqueue("read", { to, seq: 2 });
    await becomes(() => unreadOnNode(ada), 0);
    assert.deepEqual(await storedIn(stage, to), []);
    uploads.release();
    await allStored(calls);
    assert.deepEqual(await storedIn(stage, to), ["slow.txt", "behind it"]);
    assert.deepEqual(await ada.closeAndFind("the bytes of slow.txt"), []);
  },
}, {
  rule: "O4", claim: "a cancelled upload lets the next message go, and leaves no copy", needs: "outbox",
  async run(stage) {
    const { ada, proxy } = stage;
    const [to, uploads] = [await chatOfTwo(stage), proxy.holdUploads()];
    const [file, later] = [await ada.queueFile(to, "slow.txt"), await ada.queue(to, "behind it")];
    await uploads.begun();
    await ada.shows(to, "own", "theirs", "slow.txt", "behind it");
    const { key } = (await ada.call("window", { to })).messages[2]!;
    assert.deepEqual(await ada.call("cancel", { to, key }), { cancelled: true });
    await assert.rejects(file.done, { code: "cancelled" });
    await allStored(later);
    await ada.shows(to, "own", "theirs", "behind it");
    assert.deepEqual(await storedIn(stage, to), ["behind it"]);
    assert.deepEqual(await ada.closeAndFind("the bytes of slow.txt"), []);
  },
}, {
  rule: "O4", claim: "without a network, only a message that has not left can be cancelled", needs: "outbox",
  async run(stage) {
    const { ada, proxy } = stage;
    const [to, sends] = [await chatOfTwo(stage), proxy.hold("> send")];
    await ada.queue(to, "has left");
    await sends.count(1);
    await ada.goOffline();
    sends.drop();
    await ada.queue(to, "has not");
    await ada.shows(to, "own", "theirs", "has left", "has not");
    for (const { key, text } of (await ada.call("window", { to })).messages.slice(2))
      assert.deepEqual(await ada.call("cancel", { to, key }), { cancelled: text === "has not" });
    proxy.down = false;
    await ada.reopen();
    await ada.send(to, "last");
    assert.deepEqual(await storedIn(stage, to), ["has left", "last"]);
  },
}, {
  rule: "O5", claim: "every state has an own message once and under one key, also when its answer is lost",
  needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await chatOfTwo(stage);
    await ada.send(to, "plain");
    await (await ada.queueFile(to, "plan.txt")).done;
    proxy.takeNext("< sent", () => proxy.cut());
    await ada.send(to, "repeated");
    const pushes = proxy.hold("< message");
    await write(bob, to, "late");
    await ada.send(to, "behind a gap");
    pushes.release();
    await ada.shows(to, "own", "theirs", "plain", "plan.txt", "repeated", "late", "behind a gap");
    await ada.sees(to, x => x.messages.map(y => y.seq), [1, 2, 3, 4, 5, 6, 7]);
    for (const text of ["plain", "plan.txt", "repeated", "behind a gap"]) {
      const keys = ada.lines.flatMap(x => x.window ?? [])
        .map(x => x.messages.filter(y => (y.text || y.file) === text).map(y => y.key).join(" and "));
      assert.deepEqual([...new Set(keys.slice(keys.findIndex(Boolean)))], [keys.at(-1)], text);
    }
  },
}, {
  rule: "O5", claim: "an own edit and an own reaction do not blink", needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await chatOfTwo(stage);
    await ada.call("edit", { to, seq: 1, text: "edited" });
    proxy.takeNext("< sent", () => proxy.cut());
    await ada.call("react", { to, seq: 2, reaction: "yes" });
    await write(bob, to, "last");
    await ada.sees(to, contentOf, [["edited", 0], ["theirs", 1], ["last", 0]]);
    const states = ada.lines.flatMap(x => x.window?.messages[1] ? contentOf(x.window).slice(0, 2).join(" ") : []);
    assert.deepEqual(states.filter((x, i) => x !== states[i - 1]), [...new Set(states)]);
    assert.ok(states.every(x => !x.includes("theirs,2")));
  },
}, {
  rule: "O6", claim: "a refused file and a refused edit stay until they are discarded", needs: "outbox",
  async run(stage) {
    const { ada, proxy } = stage;
    const to = await chatOfTwo(stage);
    const codes = async () => (await ada.call("refused", { to })).messages.map(x => x.code);
    await ada.goOffline();
    await ada.queueFile(to, "plan.txt");
    await ada.enqueue("edit", { to, seq: 1, text: "edited" });
    await ada.reopen();
    for (const [kind, code] of [["> send", "muted"], ["> revise", "forbidden"]] as const)
      proxy.takeNext(kind, frame => frame.answer("error", refusal(code)));
    proxy.down = false;
    await becomes(codes, ["muted", "forbidden"]);
    await ada.reopenOffline();
    await becomes(codes, ["muted", "forbidden"]);
    await ada.shows(to, "own", "theirs", "plan.txt");
    await ada.sees(to, x => x.messages[2]?.refused, "muted");
    await ada.call("discard", { to });
    await becomes(codes, []);
    await ada.shows(to, "own", "theirs");
    assert.deepEqual(await ada.closeAndFind("the bytes of plan.txt"), []);
  },
}, {
  rule: "O6", claim: "a refused file, text and edit can be retried, also after a restart", needs: "outbox",
  async run(stage) {
    const { ada, proxy } = stage;
    const to = await chatOfTwo(stage);
    const codes = async () => (await ada.call("refused", { to })).messages.map(x => x.code);
    await ada.goOffline();
    await ada.queueFile(to, "plan.txt");
    await ada.queue(to, "text");
    await ada.enqueue("edit", { to, seq: 1, text: "edited" });
    await ada.reopen();
    const stops = (["> send", "> revise"] as const).map(kind => proxy.intercept(kind, frame => {
      frame.answer("error", refusal("muted"));
      return true;
    }));
    proxy.down = false;
    await becomes(codes, ["muted", "muted", "muted"]);
    stops.forEach(stop => stop());
    await ada.reopen();
    await becomes(codes, ["muted", "muted", "muted"]);
    await ada.call("retry", { to });
    await becomes(() => storedIn(stage, to), ["plan.txt", "text", "edited"]);
    await becomes(codes, []);
    await ada.shows(to, "edited", "theirs", "plan.txt", "text");
  },
}, {
  rule: "O6", claim: "a retry does not undo a newer edit or vote", needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await chatOfTwo(stage);
    const { seq } = await bob.http<Said>("POST", `conversations/${to}/messages`,
      { text: "tea?", poll: { options: ["yes", "no"] } });
    await ada.shows(to, "own", "theirs", "tea?");
    await ada.goOffline();
    await ada.enqueue("edit", { to, seq: 1, text: "older" });
    await ada.enqueue("vote", { to, seq, options: [0] });
    await ada.enqueue("vote", { to, seq, options: [1] }); // It is queued before the refusal, and the edit after it.
    await ada.reopen();
    for (const kind of ["> revise", "> vote"] as const)
      proxy.takeNext(kind, frame => frame.answer("error", refusal("muted")));
    proxy.down = false;
    await ada.send(bob, "between");
    await ada.call("edit", { to, seq: 1, text: "newer" });
    await ada.call("retry", { to });
    await ada.send(bob, "last");
    assert.deepEqual([proxy.frames("> revise").at(-1)?.value.text, proxy.frames("> vote").at(-1)?.value.options],
      ["newer", [1]]);
  },
}, {
  rule: "O7", claim: "a message, an edit and a reaction that have waited leave later messages unread", needs: "outbox",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const to = await chatOfTwo(stage);
    await ada.gets("theirs");
    await ada.goOffline();
    await ada.queue(to, "boarding");
    await ada.enqueue("edit", { to, seq: 1, text: "edited" });
    await ada.enqueue("react", { to, seq: 2, reaction: "yes" });
    await ada.kill();
    await write(bob, to, "unseen", "unseen too");
    proxy.down = false;
    await ada.open();
    await becomes(() => storedIn(stage, to), ["unseen", "unseen too", "boarding", "edited", "yes"]);
    await becomes(() => unreadOnNode(ada), 2);
    await becomes(async () => (await ada.list()).map(x => [x.unread, x.last?.text]), [[2, "boarding"]]);
    await ada.gets("theirs", "unseen", "unseen too");
    await ada.send(to, "landed");
    await becomes(() => unreadOnNode(ada), 0);
  },
}, {
  rule: "O8", claim: "the outbox refuses the entry after 10,000", needs: "outbox", slow: true,
  async run({ ada, bob }) {
    await ada.goOffline();
    for (let first = 0; first < 10_000; first += 500)
      await ada.queue(bob, ...numbered(first, first + 499));
    await assert.rejects(ada.send(bob, "one more"), { code: "outbox_full" });
    assert.deepEqual(await ada.call("outbox", {}), { waiting: 10_000 });
  },
}];
