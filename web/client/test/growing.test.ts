// Messages that grow, against a real node.

import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { it } from "node:test";

import { defer, suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { grow, Growing, type GrowOptions } from "../src/growing.js";
import type { Said } from "../src/index.js";
import { growingForgottenAfter } from "../src/limits.js";
import { Client, pair } from "./support/clients.js";

const node = await startJwtNode();
const source = () => new PassThrough({ objectMode: true });

function reader({ chat }: Client): () => string[] {
  const growing = new Growing(chat);
  defer(() => growing.close());
  return () => growing.get().map(x => x.text);
}

/** A message that ada has begun to write, and that bob reads. */
async function begun(options: GrowOptions) {
  const [ada, bob] = await pair(node);
  const [growing, pieces] = [new Growing(bob.chat), source()];
  defer(() => growing.close());
  const stored = grow(ada.chat, ada.chat.with(bob.name), pieces, options);
  stored.catch(() => undefined);
  pieces.write("so far");
  await until(() => growing.get()[0]);
  const history = async () =>
    (await bob.user.history(`@${ada.name}`) as Said[]).map(x => [x.text, x.interrupted, x.data]);
  return { ada, bob, growing, pieces, stored, history, text: growing.get()[0]! };
}

suite("growing messages", () => node.remove(), () => {
  it("a second device gets all so far, and the message stands where it ended", async () => {
    const [ada, bob] = await pair(node);
    const [toBob, early, pieces] = [ada.chat.with(bob.name), reader(bob), source()];
    const stored = grow(ada.chat, toBob, pieces);
    pieces.write("é \ud83c");
    await becomes(early, ["é "]);
    pieces.write("\udf39");
    await becomes(early, ["é 🌹"]);
    const late = reader(await Client.online(node, {}, bob.user));
    await becomes(late, ["é 🌹"]);
    await toBob.send("between");
    pieces.end(" done");
    assert.equal((await stored).seq, 2);
    await becomes(() => [bob.received, early(), late()], [["between", "é 🌹 done"], [], []]);
  });

  it("a source that throws, or gives too much, leaves the text so far as interrupted", async () => {
    const [ada, bob] = await pair(node);
    const toBob = ada.chat.with(bob.name);
    function* failing() {
      yield "half";
      throw new Error("the model is away");
    }
    await assert.rejects(grow(ada.chat, toBob, failing()), /the model is away/);
    await assert.rejects(grow(ada.chat, toBob, ["long", "x".repeat(16_384)]), RangeError);
    await assert.rejects(grow(ada.chat, toBob, []), { code: "bad_text" });
    await assert.rejects(grow(ada.chat, ada.chat.with("nobody"), ["a"]), { code: "unknown_user" });
    const all = await bob.user.history(`@${ada.name}`);
    assert.deepEqual(all.map(x => [x.text, "interrupted" in x]), [["half", true], ["long", true]]);
  });

  it("a reader stops a message, and the writer learns of it while its source is silent", async () => {
    const { growing, stored, history, text } = await begun({ stoppable: true });
    assert.equal(text.stoppable, true);
    await growing.stop(text);
    await assert.rejects(stored, { code: "conflict", stopped: true });
    assert.deepEqual(await history(), [["so far", true, undefined]]);
    await growing.stop(text);
  });

  it("a message that is not stoppable goes on, and ends with its data", async () => {
    const { growing, pieces, stored, history, text } = await begun({ data: { model: "small" } });
    await assert.rejects(growing.stop(text), { code: "forbidden" });
    pieces.end(", so good");
    await stored;
    assert.deepEqual(await history(), [["so far, so good", undefined, { model: "small" }]]);
  });

  it("a stop is repeated until the room has the text again", async () => {
    const { ada, bob, growing, stored, history, text } = await begun({ stoppable: true });
    const began = performance.now();
    ada.proxy.down = true;
    await node.kill();
    await node.start();
    bob.chat.reconnect();
    await bob.is("online");
    const { conversation, sender_id, counter } = text;
    const stopped = growing.stop(text);
    await assert.rejects(bob.chat.request("stop_growing", { conversation, sender_id, counter }),
      { code: "unknown_message" });
    ada.proxy.down = false;
    ada.chat.reconnect();
    await stopped;
    if (performance.now() - began > growingForgottenAfter / 2) // On a busy machine the reader gives the text up.
      await until(async () => (await history())[0]
        ?? bob.chat.request("stop_growing", { conversation, sender_id, counter }).catch(() => undefined));
    await assert.rejects(stored, { stopped: true });
    assert.deepEqual(await history(), [["so far", true, undefined]]);
  });

  it("after a crash of the node the writer begins again, and the message is stored once", async () => {
    const [ada, bob] = await pair(node);
    const [shown, pieces] = [reader(bob), source()];
    const stored = grow(ada.chat, ada.chat.with(bob.name), pieces);
    pieces.write("before");
    await becomes(shown, ["before"]);
    await node.kill();
    await node.start();
    pieces.write(", after");
    await becomes(shown, ["before, after"]);
    pieces.end();
    await stored;
    assert.deepEqual(await bob.user.textsWith(ada), ["before, after"]);
  });
});
