// Runs the library in Hermes, the JavaScript engine of React Native, against a real node. test.sh runs it.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { startNode } from "../../client/src/testing.js";
import { openDatabaseAsync, type Database } from "../../client/test/support/expo_sqlite.js";
import { Proxy } from "../../test/proxy.js";
import { becomes, timeout } from "../../test/wait.js";
import type { App } from "./app.js";
import { Bridge } from "./bridge.js";
import { compileForHermes, hermesProgram } from "./compile.js";
import { nativeCalls } from "./native_calls.js";

/** Hermes can read its input only as a REPL, so each line is a statement. */
function startHermes(code: string, database: Database) {
  const hermes = spawn(hermesProgram, ["-w", "-prompt="], { stdio: ["pipe", "pipe", "inherit"] });
  const evaluate = (name: string, text: string) => void hermes.stdin.write(`void ${name}(${JSON.stringify(text)})\n`);
  const bridge: Bridge<App> = new Bridge(text => evaluate("receive", text),
    nativeCalls(database, (...event) => void bridge.call("socketEvent", ...event)));
  hermes.stdin.on("error", () => undefined);
  createInterface(hermes.stdout).on("line", line => {
    if (line.startsWith("{"))
      bridge.receive(line);
    else
      assert.equal(line, "undefined");
  });
  evaluate("(0, eval)", code);
  return { bridge, kill: () => hermes.kill("SIGKILL") };
}

test("in Hermes the library receives, uploads, and restarts from its store", { timeout: 3 * timeout }, async t => {
  const node = await startNode({ rooms: { Garden: ["Ada", "Bob"] } });
  const [room, bob, { name, token }] = [await node.roomId("Garden"), await node.device("Bob"), await node.token("Ada")];
  const proxy = await new Proxy(Number(new URL(node.url).port)).start();
  const [database, code] = [await openDatabaseAsync(":memory:"), compileForHermes("native/hermes/app.ts")];
  let app = startHermes(code, database);
  t.after(() => app.kill());
  t.after(() => Promise.all([node.close(), database.closeAsync()]));
  const shows = (isOnline: boolean, unread: number, ...texts: string[]) =>
    becomes(() => app.bridge.call("screen"), { isOnline, list: [[unread, texts.at(-1)]], texts });

  await app.bridge.call("open", proxy.url, { name, token }, room);
  await becomes(async () => (await app.bridge.call("screen")).isOnline, true);
  await bob.sendMessage(room, { text: "Grüße 🌱" });
  await shows(true, 1, "Grüße 🌱");

  const bytes = randomBytes(300_000);
  await app.bridge.call("sendFile", new Uint8Array(bytes), "a file");
  const last = (await bob.listMessages(room)).messages.at(-1);
  assert.equal(last?.type === "message" && last.attachments?.[0]?.sha256,
    createHash("sha256").update(bytes).digest("hex"));
  await shows(true, 0, "Grüße 🌱", "a file");
  assert.equal(await app.bridge.call("duration", 7200), "2 h");

  proxy.goDown();
  await app.bridge.call("queue", "written offline");
  await app.bridge.call("close");
  app.kill();
  app = startHermes(code, database);
  await app.bridge.call("open", proxy.url, { name, token }, room);
  await shows(false, 0, "Grüße 🌱", "a file", "written offline");
  proxy.down = false;
  await becomes(async () => (await bob.listMessages(room)).messages.flatMap(x => x.type === "message" ? x.text : []),
    ["Grüße 🌱", "a file", "written offline"]);
  await app.bridge.call("close");
});
