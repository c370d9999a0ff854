import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";

import { becomes, eventually, until } from "../../../web/test/wait.js";
import type { Client } from "../client.js";
import { write, type Scenario } from "../scenario.js";
import { remove } from "./deletion.js";

/** Waits for three seconds without a request for history. A library that polls asks once a second. */
const stopsReading = ({ proxy }: Client) => eventually(async () => {
  const before = proxy.frames("> history").length;
  await delay(3000);
  assert.equal(proxy.frames("> history").length, before, "the library keeps reading history");
});

export const retries: Scenario[] = [{
  rule: "S15", claim: "a file outlasts a proxy's 408, 429, 500 and 522", needs: "outbox",
  async run({ ada, proxy, bob }) {
    proxy.failures.push([408, "timeout"], [429, ""], [500, '{"message": "down"}'], [522, "<html>down</html>"]);
    const { seq } = await (await ada.queueFile(`@${bob.name}`, "a.txt")).done;
    assert.deepEqual([seq, proxy.failures], [1, []]);
  },
}, {
  rule: "S15", claim: "a proxy's 403 or 405 rejects a file at once", needs: "outbox",
  async run({ ada, proxy, bob }) {
    for (const status of [403, 405]) {
      proxy.failures.push([status, "<html>no</html>"]);
      await assert.rejects((await ada.queueFile(`@${bob.name}`, `${status}.txt`)).done);
    }
    assert.equal(proxy.requests.length, 2);
  },
}, {
  rule: "R15", claim: "a deleted chat is not polled, also after a restart", needs: "cache", slow: true,
  async run(stage) {
    const { conversation } = await write(stage.bob, stage.ada, "before the first login");
    const phone = await stage.another();
    await phone.open();
    await until(async () => (await phone.list())[0]);
    await remove(stage, conversation);
    await becomes(() => phone.list(), []);
    await stopsReading(phone);
    await phone.reopen();
    await phone.online();
    await stopsReading(phone);
  },
}, {
  rule: "R15", claim: "a gap that history does not close waits for the next message", needs: "cache", slow: true,
  async run({ ada, proxy, bob }) {
    await write(bob, ada, "1");
    await ada.gets("1");
    const stop = proxy.rewrite("< history", page => Object.assign(page, { messages: [], more: false, head: 1 }));
    const lost = proxy.hold("< message", x => x.seq === 2);
    const before = proxy.frames("> history").length;
    await write(bob, ada, "2", "3");
    await proxy.seen("> history", before + 1);
    await stopsReading(ada);
    stop();
    lost.drop();
    await write(bob, ada, "4");
    await ada.gets("1", "2", "3", "4");
  },
}, {
  rule: "C7", claim: "in the background the pauses grow beyond 5 seconds", needs: "life", slow: true,
  async run({ ada, proxy }) {
    await ada.call("background", { on: true });
    await ada.goOffline();
    const { attempts } = proxy;
    const first = attempts.length;
    await until(() => attempts.some((time, i) => i > first && time - attempts[i - 1]! > 6000));
    proxy.down = false;
    await ada.reconnects(() => ada.call("background", { on: false }));
  },
}, {
  rule: "C7", claim: "a send in the background starts the back-off again", needs: "life", slow: true,
  async run({ ada, proxy, bob }) {
    await ada.call("background", { on: true });
    await ada.goOffline();
    const { attempts } = proxy;
    const first = attempts.length;
    await until(() => attempts.length >= first + 6);
    await ada.queue(bob, "from the background");
    // Without the send, seven more attempts would take over five minutes.
    await until(() => attempts.length >= first + 13);
    proxy.down = false;
    await becomes(() => bob.textsWith(ada), ["from the background"]);
  },
}, {
  rule: "C7", claim: "a send in the background arrives after a reconnect, and the user stays away", needs: "life",
  async run({ ada, proxy, bob }) {
    await ada.call("background", { on: true });
    await ada.goOffline();
    const [queued] = await ada.queue(bob, "from the background");
    proxy.down = false;
    await queued!.done;
    const { link } = await proxy.seen("> send");
    await proxy.seen("> set_presence", 1, x => x.link === link);
    assert.deepEqual(proxy.frames("> set_presence").filter(x => x.link === link && x.value.state !== "away"), []);
  },
}];
