// Opens the stores that earlier releases of a library wrote, with today's library and node.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { Adapter } from "../../../tests/clients/adapter.js";
import { textsOf } from "../../../tests/clients/client.js";
import { Backend } from "../../../web/client/src/backend.js";
import { Node } from "../../../web/test/node.js";
import { takePort } from "../../../web/test/ports.js";
import { becomes } from "../../../web/test/wait.js";
import { archiveOf, library, storePath } from "./archive.js";

/** What ada did in her chat with bob. A message is its text or its file's name, and a reaction is its key. */
interface Contents {
  /** The messages of her cache. Python has none. */
  cached: string[];
  /** Her media cache has a.txt. */
  hasMedia?: true;
  /** Her outbox, in order. The reaction "tea" is for the first message. */
  waiting: string[];
  /** The node's last records. */
  stored: string[];
  /** The messages of bob that she has not received. */
  missed: string[];
  /** Her refused notes to herself. */
  refused: string[];
}

const isPython = library === "python";

const releases: Record<string, Contents> = {
  "0.5.0": {
    cached: ["hello", "Tea?", "a.txt"],
    waiting: isPython ? ["written offline"] : ["written offline", "tea", "b.txt"],
    stored: [isPython ? "Tea?" : "a.txt"],
    missed: [],
    refused: [],
  },
  "0.6.0": {
    cached: ["Hi Ada", "hello", "a.txt"],
    hasMedia: true,
    waiting: ["response lost", "written offline", "tea", ...isPython ? [] : ["b.txt"], "written last"],
    stored: [isPython ? "hello" : "a.txt", "response lost", "missed"],
    missed: ["missed"],
    refused: ["refused"],
  },
};

const to = "@bob";

async function showsOffline(ada: Adapter, { cached, hasMedia, waiting, refused }: Contents) {
  const { messages } = await ada.call("refused", { to: "@ada" }).done;
  assert.deepEqual(messages.map(x => [x.text, x.code]), refused.map(text => [text, "muted"]));
  if (isPython)
    return;
  const window = () => ada.call("window", { to }).done;
  await becomes(async () => textsOf(await window()), [...cached, ...waiting.filter(x => x !== "tea")]);
  const rows = (await window()).messages;
  assert.equal(rows[0]!.reactions?.tea, 1);
  assert.equal((await ada.call("outbox", {}).done).waiting, waiting.length);
  assert.ok((await ada.call("list", {}).done).conversations.some(x => x.title === "bob"));
  if (hasMedia) {
    const { seq } = rows.find(x => x.file === "a.txt")!;
    assert.equal((await ada.call("media", { to, seq }).done).base64, btoa("a file"));
  }
}

async function sendsOnceInOrder(ada: Adapter, node: Node, { waiting, stored }: Contents) {
  await ada.call("send", { to, text: "today" }).done; // It leaves after the whole outbox.
  const backend = new Backend(node.url, await node.addKey("reader", "act", "read"));
  const { messages } = await backend.listMessages("@ada", { as: "bob" });
  const records = messages.map(x => {
    const { text, file, reaction } = x as { text?: string; file?: { name?: string }; reaction?: string };
    return text || file?.name || reaction;
  }).filter(x => x !== undefined);
  const expected = [...stored, ...waiting.filter(x => !stored.includes(x)), "today"];
  assert.deepEqual(records.slice(records.indexOf(stored[0]!)), expected);
  if (waiting.includes("b.txt")) {
    const { seq } = messages.find(x => x.type === "message" && x.file?.name === "b.txt")!;
    assert.equal(await (await backend.downloadFile("@ada", seq, { as: "bob" })).text(), "a waiting file");
  }
}

for (const [release, contents] of Object.entries(releases))
  test(`${library}: a store of ${release} opens offline, and then sends its outbox once, in order`, async t => {
    const folder = mkdtempSync(join(tmpdir(), "parley-released-"));
    const node = new Node(["--token-days", "0"]); // By default the device's token would expire after 90 days.
    const ada = await Adapter.start(library);
    t.after(async () => {
      await Promise.all([ada.kill(), node.remove()]);
      rmSync(folder, { recursive: true });
    });
    execFileSync("tar", ["--extract", "--no-same-owner", "--file", archiveOf(release), "--directory", folder]);
    renameSync(join(folder, "data"), node.dataDir);
    node.port = await takePort();
    const received: unknown[] = [];
    ada.onLine = ({ message }) => message?.sender === "bob" && received.push(message.text);

    // The node accepts no JWT, so only the stored token can log in.
    await ada.call("open", { url: node.url, user: "ada", jwt: "none", store: join(folder, storePath) }).done;
    await showsOffline(ada, contents);
    await node.start();
    await sendsOnceInOrder(ada, node, contents);
    await becomes(() => received, contents.missed);
  });
