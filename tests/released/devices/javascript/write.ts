// Writes the fixture of a release with that release's SDK and node:
//
//   web/test/run.sh ../tests/released/devices/javascript/write.ts

import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { Backend } from "../../../../web/client/src/backend.js";
import { Node, program } from "../../../../web/test/node.js";
import { Proxy } from "../../../../web/test/proxy.js";
import { User } from "../../../../web/test/users.js";
import { becomes } from "../../../../web/test/wait.js";
import { devices, nodeOptions, onFile } from "./devices.js";

const [release] = /\d+\.\d+\.\d+/.exec(execFileSync(program("parleyd"), ["--version"], { encoding: "utf8" }))!;
const password = "correct horse";
const folder = mkdtempSync(join(tmpdir(), "parley-released-"));
const node = await new Node(nodeOptions).start();

await node.addKey("app", "configure").then(key => new Backend(node.url, key).putSettings({ registration: "open" }));
await Promise.all(["bob", "cyd", ...Object.keys(devices)].map(name => User.create(node, name, password)));
const bob = await onFile({ folder, url: node.url, user: "bob", password });
const cyd = await onFile({ folder, url: node.url, user: "cyd", password });
await bob.call("setUpKeys");

for (const [user, { open, caches }] of Object.entries(devices)) {
  const proxy = await new Proxy(node.port).start();
  const device = await open({ folder, url: proxy.url, user, password });
  await device.call("setUpKeys");
  await device.call("seal", "bob");
  await device.call("send", "bob", "sealed question");
  await bob.call("send", user, "sealed answer");
  await cyd.call("send", user, "hello, 你好 👋");
  await device.call("send", "cyd", "hello cyd");
  await becomes(() => device.call("lines", "bob"), ["sealed question", "sealed answer"]);
  await becomes(() => device.call("lines", "cyd"), ["hello, 你好 👋", "hello cyd"]);
  await becomes(() => device.call("rows"), ["bob: sealed answer", "cyd: hello cyd"]);
  proxy.goDown();
  await device.call("fillOutbox", caches);
  await device.close();
}

await Promise.all([bob.close(), cyd.close()]);
await node.kill("SIGTERM");
cpSync(node.dataDir, join(folder, "node"), { recursive: true });
execFileSync("tar", ["--create", "--xz", "--exclude=rocksdb.log", "--directory", folder,
  "--file", `../tests/released/devices/javascript/${release}.tar.xz`, "."]);
await node.remove();
rmSync(folder, { recursive: true });
