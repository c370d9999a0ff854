// Archives a device's store with waiting writes. stores.test.ts lists what it contains.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

import { Adapters } from "../../../tests/clients/adapter.js";
import { Client } from "../../../tests/clients/client.js";
import { FrameProxy } from "../../../tests/clients/frame_proxy.js";
import { refusal } from "../../../tests/clients/scenario.js";
import { startJwtNode, User } from "../../../web/test/users.js";
import { becomes, until } from "../../../web/test/wait.js";
import { archiveOf, library, storePath } from "./archive.js";

const node = await startJwtNode();
const proxy = await new FrameProxy(node.port).start();
const ada = new Client(new Adapters(library), await User.create(node, "ada"), proxy);
const bob = await User.create(node, "bob");
const to = "@bob";

async function chat(): Promise<void> {
  await bob.send(ada, "Hi Ada");
  await ada.gets("Hi Ada");
  await ada.send(to, "hello");
  if (!ada.has("cache"))
    return;
  const { seq } = await (await ada.queueFile(to, "a.txt", "a file")).done;
  await ada.shows(to, "Hi Ada", "hello", "a.txt");
  assert.ok((await ada.call("media", { to, seq })).base64);
}

/** The library keeps a refused message only if no call awaits it, as after a restart. */
async function keepRefusedMessage(): Promise<void> {
  await ada.goOffline();
  await ada.queue("@ada", "refused");
  await ada.call("close", {});
  proxy.takeNext("> send", frame => frame.answer("error", refusal("muted")));
  proxy.down = false;
  await ada.open();
  await becomes(async () => (await ada.call("refused", { to: "@ada" })).messages.length, 1);
}

async function loseResponse(): Promise<void> {
  const responses = proxy.hold("< sent");
  await ada.queue(to, "response lost");
  await responses.count(1);
  await ada.goOffline();
}

async function writeOffline(): Promise<void> {
  await ada.queue(to, "written offline");
  await ada.enqueue("react", { to, seq: 1, reaction: "tea" });
  if (ada.has("outbox"))
    await ada.queueFile(to, "b.txt", "a waiting file");
  await ada.queue(to, "written last");
}

try {
  mkdirSync(join(ada.folder, "store"));
  ada.opening.store = join(ada.folder, storePath);
  await ada.open();
  await until(() => ada.state?.name === "online");
  await chat();
  await keepRefusedMessage();
  await loseResponse();
  await writeOffline();
  await ada.call("close", {});
  await bob.send(ada, "missed");
  await node.kill("SIGTERM");
  execFileSync("cp", ["--archive", node.dataDir, join(ada.folder, "data")]); // Unlike cpSync, it keeps hard links.
  execFileSync("tar", ["--create", "--xz", "--exclude=rocksdb.log", "--file", archiveOf(process.env.PARLEY_RELEASE!),
    "--directory", ada.folder, "store", "data"]);
} finally {
  await ada.end(false);
  await node.remove();
}
