import assert from "node:assert/strict";

import { becomes } from "../../../web/test/wait.js";
import { addressOf, allStored } from "../client.js";
import type { Frame } from "../frame_proxy.js";
import { refusal, write, type Scenario } from "../scenario.js";

export const sending: Scenario[] = [{
  rule: "S1", claim: "messages survive a kill, and the one that had left keeps its counter", needs: "store",
  async run({ ada, proxy, bob }) {
    const answers = proxy.hold("< sent");
    await ada.queue(bob, "left");
    await answers.count(1);
    await ada.kill();
    proxy.down = true;
    await ada.open();
    await ada.queue(bob, "waited");
    await ada.kill();
    answers.drop();
    proxy.down = false;
    await ada.open();
    await ada.send(bob, "last");
    assert.deepEqual(await bob.textsWith(ada), ["left", "waited", "last"]);
  },
}, {
  rule: "S2", claim: "a message has a counter of the client, so a repeat stores nothing",
  async run({ ada, proxy, bob }) {
    proxy.takeNext("< sent", () => proxy.cut());
    await ada.send(bob, "once");
    const { counter } = (await proxy.seen("> send")).value;
    assert.deepEqual((await bob.history(`@${ada.name}`)).map(x => x.client_id?.counter), [`${counter}`]);
  },
}, {
  rule: "S3", claim: "counters rise, also when the store is lost",
  async run({ ada, proxy, bob, another }) {
    await ada.send(bob, "1");
    await ada.send(bob, "2");
    const anew = await another();
    await anew.open();
    await anew.send(bob, "3");
    const [a, b, c] = [...proxy.frames("> send"), ...anew.proxy.frames("> send")].map(x => BigInt(x.value.counter!));
    assert.ok(a! < b! && b! < c!, `the counters are ${a}, ${b}, ${c}`);
  },
}, {
  rule: "S4", claim: "no message overtakes a lost one, or waits for a refused one",
  async run({ ada, proxy, bob }) {
    await ada.goOffline();
    const [refused, ...others] = await ada.queue(bob, "refused", "lost", "third", "fourth");
    proxy.takeNext("> send", frame => frame.answer("error", refusal("bad_text")));
    const stop = proxy.intercept("> send", frame => {
      if (frame.value.text !== "lost" || Number(frame.value.previous ?? 0))
        return false;
      stop();
      frame.answer("error", refusal("retry", 0));
      return true;
    });
    proxy.down = false;
    await assert.rejects(refused!.done, { code: "bad_text" });
    await allStored(others);
    assert.deepEqual(await bob.textsWith(ada), ["lost", "third", "fourth"]);
  },
}, {
  rule: "S5", claim: "messages to a name and to the id of that chat keep their order",
  async run({ ada, bob, another }) {
    const { conversation } = await write(bob, ada, "0");
    const anew = await another(); // No node has told this device the id.
    anew.proxy.down = true;
    await anew.open();
    const sent = [await anew.queue(bob, "1"), await anew.queue(conversation, "2"), await anew.queue(bob, "3")];
    anew.proxy.takeNext("> send", frame => frame.answer("error", refusal("retry", 100)));
    anew.proxy.down = false;
    await allStored(sent.flat());
    assert.deepEqual(await bob.textsWith(ada), ["0", "1", "2", "3"]);
  },
}, {
  rule: "S6", claim: "sends and pages stay within the credit",
  async run({ ada, proxy, bob }) {
    const { conversation } = await ada.send(bob, "first");
    proxy.rewrite("< welcome", welcome => Object.assign(welcome, { credit_sends: 4, credit_bytes: 150_000 }));
    await ada.reconnects();
    const open = new Map<unknown, Frame["kind"]>();
    const most = { requests: 0, pages: 0 };
    for (const kind of ["> send", "> history"] as const)
      proxy.intercept(kind, ({ id }) => {
        most.requests = Math.max(most.requests, open.set(id, kind).size);
        most.pages = Math.max(most.pages, [...open.values()].filter(x => x === "> history").length);
        return false;
      });
    for (const kind of ["< sent", "< history", "< error"] as const) // Late answers let the requests pile up.
      proxy.intercept(kind, frame => !!setTimeout(() => {
        open.delete(frame.id);
        frame.pass();
      }, 50));
    await allStored(await ada.queue(bob, ..."abcdefghijkl"));
    await Promise.all([..."abcdef"].map(() => ada.call("request", { name: "history", fields: { conversation } })));
    assert.ok(most.requests <= 4 && most.pages <= 2, `at most ${JSON.stringify(most)} were unanswered`);
  },
}, {
  rule: "S7", claim: "a message is repeated after the pause that the error names",
  async run({ ada, proxy, bob }) {
    proxy.takeNext("> send", frame => frame.answer("error", refusal("too_fast", 400)));
    await allStored(await ada.queue(bob, "1", "2"));
    const [first, second] = proxy.frames("> send").filter(x => x.value.text === "1");
    assert.ok(second!.time - first!.time >= 390, `it was repeated after ${second!.time - first!.time} ms`);
    assert.deepEqual(await bob.textsWith(ada), ["1", "2"]);
  },
}, {
  rule: "S8", claim: "a pause of an hour is a refusal, and later messages go on",
  async run({ ada, proxy, bob }) {
    proxy.takeNext("> send", frame => frame.answer("error", refusal("too_fast", 3_600_000)));
    const [first, second] = await ada.queue(bob, "1", "2");
    await assert.rejects(first!.done, { code: "too_fast" });
    await second!.done;
    assert.deepEqual(await bob.textsWith(ada), ["2"]);
  },
}, {
  rule: "S9", claim: "half of an emoji leaves as U+FFFD", needs: "surrogates",
  async run({ ada, proxy, bob }) {
    await ada.send(bob, "🙂 \ud83d");
    assert.equal((await proxy.seen("> send")).value.text, "🙂 \ufffd");
  },
}, {
  rule: "S10", claim: "a request whose connection broke fails, and is not repeated",
  async run({ ada, proxy }) {
    proxy.takeNext("< change", () => proxy.cut());
    await ada.reconnects(() => assert.rejects(ada.call("request", { name: "create_room", fields: { title: "once" } }),
      ({ code }: { code: string }) => code !== "unanswered"));
    await ada.roundTrip();
    assert.equal(proxy.frames("> create_room").length, 1);
  },
}, {
  rule: "S11", claim: "a new device finds the message that the old one stored, and sends the other", slow: true,
  async run({ ada, proxy, bob }) {
    const [answers, lost] = [proxy.hold("< sent"), proxy.hold("> send", x => x.text === "lost")];
    await ada.queue(bob, "stored", "lost");
    await answers.count(1);
    await ada.goOffline();
    answers.drop();
    lost.drop();
    await ada.user.revokeDevices();
    proxy.rewrite("> login", login => login.device &&= "another word");
    proxy.down = false;
    await ada.online();
    await ada.send(bob, "last");
    await becomes(() => bob.textsWith(ada), ["stored", "lost", "last"]);
  },
}, {
  rule: "S12", claim: "a message that is refused after a restart stays, unsent, until it is discarded", needs: "store",
  async run({ ada, proxy, bob }) {
    const to = addressOf(bob);
    const refused = async () => (await ada.call("refused", { to })).messages.map(x => [x.text, x.code]);
    await ada.goOffline();
    await ada.queue(bob, "refused");
    await ada.call("close", {});
    proxy.takeNext("> send", frame => frame.answer("error", refusal("muted")));
    proxy.down = false;
    await ada.open();
    await ada.send(bob, "later");
    await becomes(refused, [["refused", "muted"]]);
    await ada.reopen();
    await ada.send(bob, "after a restart");
    await becomes(refused, [["refused", "muted"]]);
    await ada.call("discard", { to });
    await becomes(refused, []);
    await ada.reopen();
    await ada.send(bob, "last");
    assert.deepEqual(await refused(), []);
    assert.deepEqual(await bob.textsWith(ada), ["later", "after a restart", "last"]);
  },
}];
