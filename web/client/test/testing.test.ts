// The fixture of `parley-chat/testing`.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { it } from "node:test";

import { bundle } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { until } from "../../test/wait.js";
import { Backend } from "../src/backend.js";
import { signIn } from "../src/node.js";
import { startNode } from "../src/testing.js";

const setup = "../tests/web/parley-setup.toml";
const folder = mkdtempSync(join(tmpdir(), "parley-testing-"));
const [parley, other] = await Promise.all([
  startNode({ setup, users: ["cleo"], rooms: { "order-17": ["ada", "bob"] } }),
  startNode({ tenant: "north", users: ["dan"], options: ["--confine"] }),
]);

function isRunning(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") Z ");
  } catch {
    return false;
  }
}

suite("the fixture", () => Promise.all([parley.close(), other.close(), rm(folder, { recursive: true })]), () => {
  it("gives each node its own users, tenant and options", async () => {
    await assert.rejects(other.userName("cleo"), { code: "unknown_user" });
    await assert.rejects(other.inTenant("south").userName("dan"), { code: "unknown_user" });
    await assert.rejects((await other.device("dan")).createRoom({ title: "mine" }), { status: 403 });
  });

  it("has the keys and feeds of the setup file, and tokens for clients", async () => {
    await new Backend(parley.url, parley.keys["shop/backend"]).sendMessage("key:order-17", { text: "Paid" });
    await parley.backend.pullFeed(parley.feeds.assistant!.id, {});
    const chat = await signIn(parley.url, { login: ({ device }) => parley.token("cleo", device) });
    defer(() => chat.close());
    assert.deepEqual([await chat.settled(), chat.user], [true, await parley.userName("cleo")]);
  });

  it("finds events by the app's ids, each once", async () => {
    const room = "a/b c", id = await parley.addRoom(room, ["ada", "bob"]);
    for (const [user, text] of [["bob", "one"], ["ada", "two"], ["ada", "three"]])
      await (await parley.device(user!)).sendMessage(id, { text });
    assert.deepEqual((await parley.events("message.created", { room })).map(x => x.data.text), ["one", "two", "three"]);
    for (const text of ["two", "three"])
      assert.equal((await parley.waitForEvent("message.created", { user: "ada", room })).data.text, text);
    await assert.rejects(parley.waitForEvent("message.created", { user: "ada", room, seconds: 0 }),
      /no event message.created for .*ada.* came within 0 s[^]*three/);
    await parley.backend.addMembers(id, { members: ["id:cleo"] });
    await parley.waitForEvent("member.added", { user: "cleo", webhook: "orders" });
    assert.deepEqual(await parley.events("member.added", { webhook: "archive" }), []);
  });

  it("waits for a room that does not exist yet, and for a user who exists no more", async () => {
    await assert.rejects(parley.waitForEvent("message.created", { room: "later", seconds: 0 }), /came within 0 s \(/);
    const event = parley.waitForEvent("message.created", { room: "later" });
    await parley.addUser("eve");
    await parley.backend.sendMessage(await parley.addRoom("later", ["eve"]), { text: "now" });
    assert.equal((await event).data.text, "now");
    await parley.backend.closeAccount("id:eve");
    await parley.waitForEvent("user.deleted", { user: "eve" });
  });

  it("refuses a filter that can match nothing", async () => {
    await assert.rejects(parley.pushes({ user: "adda" }), { code: "unknown_user" });
    await assert.rejects(parley.events(undefined, { webhook: "order" }), /has no webhook order/);
    await assert.rejects(parley.events("message.sent" as never), /no event has the type message.sent/);
  });

  it("captures the push of a scheduled message when the clock has moved, in a tenant", async () => {
    const north = parley.inTenant("north");
    await north.addUser("bob");
    await (await north.device("bob")).setPush({ app: "ios", token: "0a1b2c3d" });
    const at = new Date(+await north.advance(0) + 3_600_000).toISOString();
    await north.backend.scheduleMessage(await north.addRoom("order-17", ["bob"]), { at, text: "Shipped" });
    assert.deepEqual(await north.pushes(), []);
    await north.advance(3610);
    assert.equal((await north.pushes({ user: "bob" })).length, 1);
    assert.match((await north.waitForPush({ user: "bob", room: "order-17" })).text, /Shipped/);
    assert.deepEqual(await parley.pushes({ user: "bob" }), []);
    await assert.rejects(north.advance(-1), /seconds/);
  });

  it("takes a command that publishes ports, and tries again if one is taken", async () => {
    process.env.PARLEYD_COMMAND = `env MARK="${folder}/a mark" ../tests/web/like_a_container.sh
      '{setup_dir}' {port} {operator_port}`;
    defer(() => delete process.env.PARLEYD_COMMAND);
    const node = await startNode({ setup, users: ["ada"] });
    await node.advance(0);
    await node.close();
    assert.ok(node.keys["shop/backend"] && !existsSync(node.dataDir));
  });

  it("runs the image without a server, and never pulls it", async () => {
    const PATH = mkdtempSync(join(folder, "bin-"));
    symlinkSync("/bin/false", join(PATH, "docker"));
    const [version] = /[\d.]+/.exec(String(execFileSync("parleyd", ["--version"])))!;
    await assert.rejects(startNode({ env: { PATH, HOOK: "x" } }),
      new RegExp(`docker run .*--pull never .*-e HOOK parley:${version} .*--dev-container`));
  });

  it("runs the build of the clone that it was installed from, also of its container", async () => {
    const clone = join(folder, "clone"), app = join(folder, "app"), before = process.cwd();
    const add = (path: string, text = "#!/bin/sh\nexit 1\n") => {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text, { mode: 0o755 });
    };
    add(join(app, "package.json"), JSON.stringify({ devDependencies: { "parley-chat": "file:../clone" } }));
    add(join(app, "test/package.json"), "{}");
    add(join(clone, "tools/container/run.sh"));
    process.chdir(join(app, "test"));
    defer(() => process.chdir(before));
    const start = () => startNode({ env: { PATH: folder } });
    await assert.rejects(start(), /ENOENT.*a clone that .\/run has built/);
    add(join(clone, "build-container/bin/parleyd"));
    await assert.rejects(start(), /clone\/tools\/container\/run.sh --listen 127.0.0.1:\d+ .*--fixture/);
    add(join(clone, "build/bin/parleyd"));
    await assert.rejects(start(), /clone\/build\/bin\/parleyd --dev --fixture/);
  });

  it("names the cause of a failed start", async () => {
    writeFileSync(join(folder, "wrong.toml"), "[webhoks.orders]\n");
    await assert.rejects(startNode({ env: { PATH: folder } }), /ENOENT. Install the package parley-server/);
    await assert.rejects(startNode({ setup: "missing.toml" }), /missing.toml does not exist/);
    await assert.rejects(startNode({ setup: join(folder, "wrong.toml") }), /did not start[^]*webhoks/);
    await assert.rejects(startNode({ options: ["--serch"] }), /status 2\n.*--serch/);
    await assert.rejects(startNode({ users: "ada" as never }), /must be lists, not "ada"/);
  });

  it("leaves no process and no data after SIGKILL", async () => {
    writeFileSync(join(folder, "testing.mjs"), bundle("client/src/testing.ts", "--platform=node"));
    const test = spawn(process.execPath, ["--input-type=module", "-e", `import { startNode } from "./testing.mjs";
      const node = await startNode({ command: ["sh", "-c", 'echo $$ >pid; exec parleyd "$@"', "sh"] });
      process.stdout.write(node.dataDir);
      process.stdin.resume();`], { cwd: folder });
    const dataDir = String(await once(test.stdout, "data")), pid = readFileSync(join(folder, "pid"), "utf8").trim();
    assert.ok(isRunning(pid) && existsSync(dataDir));
    test.kill("SIGKILL");
    await until(() => !isRunning(pid) && !existsSync(dataDir));
  });
});
