// Today's SDK opens the stores that releases wrote (write.ts), with the node's data of the same moment.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { globSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { after, before, describe, it } from "node:test";

import { Node } from "../../../../web/test/node.js";
import { Proxy } from "../../../../web/test/proxy.js";
import { becomes } from "../../../../web/test/wait.js";
import { notes } from "./app.js";
import { devices, nodeOptions, onFile } from "./devices.js";

const archives = globSync("../tests/released/devices/javascript/*.tar.xz");
assert.ok(archives.length);

for (const [archive, inBucket] of archives.flatMap(x => [[x, false], [x, true]] as const))
  describe(`a device of release ${basename(archive, ".tar.xz")}${inBucket ? " with a storage bucket" : ""}`, () => {
    const [folder, node] = [mkdtempSync(join(tmpdir(), "parley-released-")), new Node(nodeOptions)];
    before(async () => {
      execFileSync("tar", ["--extract", "--no-same-owner", "--file", archive, "--directory", folder]);
      renameSync(join(folder, "node"), node.dataDir);
      await node.start();
    });
    after(() => node.remove().then(() => rmSync(folder, { recursive: true })));

    for (const [user, { open, caches }] of Object.entries(inBucket ? { indexeddb: devices.indexeddb } : devices))
      it(`shows its ${user} store offline, and then sends each waiting write once and in order`, async t => {
        const ifCached = (...lines: string[]) => caches ? lines : [];
        const proxy = await new Proxy(node.port).start();
        proxy.goDown();
        const device = await open({ folder, url: proxy.url, user, inBucket });
        t.after(() => device.close());
        await becomes(() => device.call("rows"), ["bob: sealed answer", "cyd: hello cyd"]);
        await becomes(() => device.call("lines", "cyd"), [
          ...ifCached("hello, 你好 👋 (👍) (waiting)"), "hello cyd",
          "first (waiting)", ...ifCached("notes.txt (waiting)"), "last (waiting)",
        ]);
        await becomes(() => device.call("lines", "bob"),
          [...ifCached("sealed question"), "sealed answer", "sealed later (waiting)"]);

        proxy.down = false;
        await device.call("reconnect");
        await becomes(() => device.call("waiting"), 0);
        const cyd = await onFile({ folder, url: node.url, user: "cyd" });
        t.after(() => cyd.close());
        assert.deepEqual(await cyd.call("records", user),
          ["hello, 你好 👋", "hello cyd", "first", "👍", ...ifCached(notes), "last"]);

        const bob = await onFile({ folder, url: node.url, user: "bob" });
        t.after(() => bob.close());
        await bob.call("send", user, "sealed today");
        const lines = ["sealed question", "sealed answer", "sealed later", "sealed today"];
        await becomes(() => Promise.all([device.call("lines", "bob"), bob.call("lines", user)]), [lines, lines]);
      });
  });
