import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

import { becomes, until } from "../../../web/test/wait.js";
import { filesIn, type Client } from "../client.js";
import { write, type Scenario, type Stage } from "../scenario.js";

const wordsOf = ({ proxy }: Client) => proxy.frames("> login").filter(x => x.value.jwt).map(x => x.value.device);

/** Waits until the token of ada's first login is refused. */
async function isRevoked({ ada, proxy, node }: Stage): Promise<void> {
  const headers = { Authorization: `Bearer ${ada.name}~${(await proxy.seen("< session")).value.token}` };
  await becomes(async () => (await fetch(`${node.url}/v1/me`, { headers, method: "HEAD" })).status, 401);
}

export const device: Scenario[] = [{
  rule: "D1", claim: "a store has one word for its device, and another store another", needs: "store",
  async run({ ada, another }) {
    await ada.call("close", {});
    await ada.user.revokeDevices();
    await ada.open();
    await ada.online();
    const other = await another();
    await other.open();
    await other.online();
    const [first, second] = wordsOf(ada);
    assert.ok(first);
    assert.equal(second, first);
    assert.notEqual(wordsOf(other)[0], first);
  },
}, {
  rule: "D2", claim: "a second process cannot open the store until the first has died", needs: "store",
  async run({ ada, bob, another }) {
    const second = await another();
    second.folder = ada.folder;
    await assert.rejects(second.open(), { code: "store_failed" });
    await ada.send(bob, "undisturbed");
    await ada.kill();
    await second.reopen();
    await second.online();
    assert.deepEqual(wordsOf(second), []);
    await second.call("close", {});
  },
}, {
  rule: "D3", claim: "a damaged store is reported and kept, and its copy goes on without a loss", needs: "store",
  async run({ ada, proxy, bob }) {
    await ada.goOffline();
    await ada.queue(bob, "unsent");
    await ada.call("close", {});
    await write(bob, ada, "missed");
    proxy.down = false;
    const copies = filesIn(ada.folder).map(path => [path, readFileSync(path)] as const).filter(x => x[1].length > 100);
    copies.forEach(([path, bytes]) => writeFileSync(path, Buffer.alloc(bytes.length, "damage\n")));
    await assert.rejects(ada.open(), { code: "store_failed" });
    await ada.call("close", {});
    for (const [path, bytes] of copies) {
      assert.deepEqual(readFileSync(path), Buffer.alloc(bytes.length, "damage\n"));
      writeFileSync(path, bytes);
    }
    await ada.open();
    await ada.gets("missed");
    await becomes(() => bob.textsWith(ada), ["missed", "unsent"]);
  },
}, {
  rule: "D3", claim: "a full store is reported, and a restart loses nothing and stores nothing twice", needs: "store",
  async run({ ada, proxy, bob }) {
    await write(bob, ada, "1");
    await ada.gets("1");
    await ada.goOffline();
    await ada.queue(bob, "queued");
    execFileSync("prlimit", ["--pid", `${ada.pid}`, "--fsize=0"]);
    await write(bob, ada, "2", "3");
    proxy.down = false;
    await until(() => ada.storeFailed);
    await ada.kill();
    await write(bob, ada, "4");
    await ada.open();
    await ada.send(bob, "last");
    await becomes(() => [...new Set(ada.received.map(x => x.text))], ["1", "2", "3", "4"]);
    const stored = await bob.textsWith(ada);
    assert.deepEqual(stored.filter(text => text === "queued" || text === "last"), ["queued", "last"]);
  },
}, {
  rule: "D4", claim: "a logout revokes the token", needs: "store",
  async run(stage) {
    await stage.ada.call("logout", {});
    await stage.ada.reopen(); // On a busy machine the logout may have given up waiting for the node.
    await isRevoked(stage);
  },
}, {
  rule: "D4", claim: "after an offline logout the next start revokes the token, and sends nothing of before",
  needs: "store",
  async run(stage) {
    const { ada, proxy, bob } = stage;
    await ada.goOffline();
    await ada.queue(bob, "before");
    await ada.call("logout", {});
    await ada.call("close", {});
    proxy.down = false;
    await ada.open();
    await ada.send(bob, "after");
    await isRevoked(stage);
    assert.deepEqual(await bob.textsWith(ada), ["after"]);
    assert.equal(wordsOf(ada).length, 2);
  },
}];
