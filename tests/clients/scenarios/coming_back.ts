import assert from "node:assert/strict";
import { once } from "node:events";

import { becomes, timeout, until } from "../../../web/test/wait.js";
import type { FrameProxy } from "../frame_proxy.js";
import { refusal, type Scenario } from "../scenario.js";

/** Ends the connection as a node does. */
function close(proxy: FrameProxy, code: string, retryAfterMs?: number, elsewhere: string[] = []): void {
  proxy.insert({ closing: { ...refusal(code, retryAfterMs), elsewhere } });
  proxy.socket.close();
}

/** The connection stays open, and carries nothing more. */
const silence = (proxy: FrameProxy) => proxy.socket.pause();

export const comingBack: Scenario[] = [{
  rule: "C1", claim: "a client waits as long as `closing` says",
  async run({ ada, proxy }) {
    const closed = performance.now();
    await ada.reconnects(() => close(proxy, "shutting_down", 700));
    assert.ok(proxy.attempts[1]! - closed >= 690, `it came back after ${proxy.attempts[1]! - closed} ms`);
  },
}, {
  rule: "C1", claim: "the pauses between failed attempts grow",
  async run({ proxy }) {
    proxy.goDown();
    await until(() => proxy.attempts[5]);
    const pauses = proxy.attempts[5]! - proxy.attempts[1]!;
    assert.ok(pauses >= 50 + 100 + 200 + 350, `four pauses took ${pauses} ms`);
  },
}, {
  rule: "C2", claim: "a client goes at once to the node in `elsewhere`, and later to those in `nodes`",
  async run({ ada, proxy, another }) {
    const [{ proxy: second }, { proxy: third }] = [await another(), await another()];
    second.rewrite("< welcome", welcome => welcome.nodes = [third.url]);
    proxy.down = true;
    await ada.reconnects(() => close(proxy, "shutting_down", 3_600_000, [second.url]));
    await second.seen("< session");
    await ada.reconnects(() => second.goDown());
    await third.seen("< session");
  },
}, {
  rule: "C3", claim: "a client that is revoked, displaced, locked or wrong stays away",
  async run({ ada, proxy }) {
    const isRefused = (code: string) => becomes(() => [ada.state?.name, ada.state?.code], ["refused", code]);
    for (const code of ["revoked", "displaced", "locked"]) {
      const attempts = proxy.attempts.length;
      close(proxy, code);
      await isRefused(code);
      assert.equal(proxy.attempts.length, attempts);
      await ada.online();
    }
    proxy.intercept("> login", frame => {
      frame.answer("error", refusal("wrong_credentials"));
      return true;
    });
    proxy.cut();
    await isRefused("wrong_credentials");
  },
}, {
  rule: "C3", claim: "after a lost connection a client comes back from `replaced` once",
  async run({ ada, proxy }) {
    await ada.reconnects();
    await ada.reconnects(() => close(proxy, "replaced"));
    close(proxy, "replaced");
    await becomes(() => [ada.state?.name, ada.state?.code], ["refused", "replaced"]);
  },
}, {
  rule: "C4", claim: "a send that was lost with its connection is repeated",
  async run({ ada, proxy, bob }) {
    proxy.takeNext("> send", () => proxy.cut());
    await ada.send(bob, "again");
    assert.deepEqual(await bob.textsWith(ada), ["again"]);
  },
}, {
  rule: "C4", claim: "`away` is repeated after a login", needs: "background",
  async run({ ada, proxy }) {
    await ada.call("background", { on: true });
    await proxy.seen("> set_presence", 1, x => x.value.state === "away");
    await ada.reconnects();
    await proxy.seen("> set_presence", 1, x => x.link > 1 && x.value.state === "away");
  },
}, {
  rule: "C5", claim: "a ping of the WebSocket is answered",
  async run({ proxy }) {
    proxy.socket.ping();
    await once(proxy.socket, "pong", { signal: AbortSignal.timeout(timeout) });
  },
}, {
  rule: "C5", claim: "a silent connection is replaced", slow: true,
  async run({ ada, proxy }) {
    await ada.reconnects(() => silence(proxy));
  },
}, {
  rule: "C6", claim: "an app is away in the background, and replaces a dead connection on its return",
  needs: "background",
  async run({ ada, proxy }) {
    await ada.call("background", { on: true });
    await proxy.seen("> set_presence", 1, x => x.value.state === "away");
    await proxy.seen("< done", proxy.frames("> set_presence").length); // A late answer would be a sign of life.
    await ada.roundTrip();
    const pings = proxy.hold("> ping");
    proxy.hold("> set_presence");
    await ada.reconnects(async () => {
      await ada.call("background", { on: false });
      await pings.count(1);
    });
    assert.ok(proxy.frames("> set_presence").every(x => x.link === 1 || x.value.state !== "away"));
  },
}];
