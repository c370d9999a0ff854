import assert from "node:assert/strict";

import { becomes } from "../../../web/test/wait.js";
import { refusal, write, type Scenario, type Stage } from "../scenario.js";

/** Begins a growing message with one piece. Returns the function that ends it, and waits until it is stored. */
async function beginWriting({ ada, proxy, bob }: Stage, text: string): Promise<() => Promise<unknown>> {
  const stored = ada.call("grow", { to: `@${bob.name}` });
  await ada.call("piece", { text });
  await proxy.seen("< grown");
  return () => ada.call("piece", {}).then(() => stored);
}

/** Returns the means to push pieces of bob to ada, and to wait for what ada shows. */
async function beginReading({ ada, proxy, bob }: Stage) {
  await write(bob, ada, "first");
  const { conversation, sender, sender_id } = (await proxy.seen("< message")).value;
  const shows = (...texts: string[]) =>
    becomes(async () => (await ada.call("growing", { to: conversation })).texts, texts);
  await shows();
  const piece = (offset: number, text: string, more?: object) =>
    ({ conversation, sender, sender_id, counter: "7", offset, text, ...more });
  return { shows, piece, push: (...fields: Parameters<typeof piece>) => proxy.insert({ piece: piece(...fields) }) };
}

export const growing: Scenario[] = [{
  rule: "G1", claim: "a piece begins at the byte that the last answer names", needs: "grow",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const end = await beginWriting(stage, "né🙂");
    const second = () => proxy.seen("> grow", 1, x => x.value.text === " two");
    const stop = proxy.intercept("> grow", frame => {
      if (frame.value.text !== " two")
        return false;
      stop();
      frame.answer("grown", { held: 0 });
      return true;
    });
    await ada.call("piece", { text: " two" });
    assert.equal((await second()).value.offset, 7);
    await proxy.seen("> grow", 1, x => !x.value.offset && x.value.text === "né🙂 two");
    await end();
    assert.deepEqual(await bob.textsWith(ada), ["né🙂 two"]);
  },
}, {
  rule: "G2", claim: "a writer without text sends an empty piece, also after a login", needs: "grow",
  async run(stage) {
    const { ada, proxy } = stage;
    await beginWriting(stage, "wait");
    proxy.intercept("> grow", frame => { // A node would interrupt the message if a busy machine came back late.
      frame.answer("grown", { held: 4 });
      return true;
    });
    await ada.reconnects();
    await proxy.seen("> grow", 2, ({ link, value }) => link > 1 && !value.text && value.offset === 4);
  },
}, {
  rule: "G3", claim: "a refused piece and a lost end are repeated", needs: "grow",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    proxy.takeNext("> grow", frame => frame.answer("error", refusal("retry", 20)));
    const end = await beginWriting(stage, "whole");
    proxy.takeNext("< sent", () => proxy.cut());
    await end();
    assert.deepEqual((await bob.history(`@${ada.name}`)).map(x => [x.text, "interrupted" in x]), [["whole", false]]);
  },
}, {
  rule: "G4", claim: "pieces are appended by bytes, and offset 0 replaces another text", needs: "growing",
  async run(stage) {
    const { shows, push } = await beginReading(stage);
    push(0, "né🙂");
    push(7, " two");
    push(0, "né");
    push(11, "!");
    await shows("né🙂 two!");
    push(0, "other");
    await shows("other");
  },
}, {
  rule: "G5", claim: "an old piece is skipped, and after a gap the text is asked for", needs: "growing",
  async run(stage) {
    const { ada, proxy } = stage;
    const { shows, push, piece } = await beginReading(stage);
    const asked = proxy.hold("> growing");
    push(0, "abcd");
    push(1, "bc");
    push(4, "e");
    await shows("abcde");
    await ada.roundTrip();
    assert.equal(asked.frames.length, 0);
    push(7, "h");
    (await asked.count(1))[0]!.answer("piece", piece(0, "abcdefgh"));
    await shows("abcdefgh");
  },
}, {
  rule: "G6", claim: "a text goes at its last piece, or with its message", needs: "growing",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    const { shows, push } = await beginReading(stage);
    const texts = async () => (await ada.call("growing", { to: `@${bob.name}` })).texts;
    push(0, "dropped");
    await shows("dropped");
    push(7, "", { over: true });
    await ada.roundTrip();
    assert.deepEqual(await texts(), []);
    const held = proxy.hold("< message", x => x.seq === 2);
    await write(bob, ada, "stored");
    push(0, "sto", { counter: (await held.count(1))[0]!.value.client_id!.counter });
    await shows("sto");
    held.release();
    await ada.gets("first", "stored");
    assert.deepEqual(await texts(), []);
  },
}, {
  rule: "G6", claim: "a text without further pieces goes", needs: "growing", slow: true,
  async run(stage) {
    const { shows, push } = await beginReading(stage);
    push(0, "forgotten");
    await shows("forgotten");
    await shows();
  },
}];
