// What is published: its size, and the package in a folder outside the checkout.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync,
} from "node:fs";
import { connect, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pipeline } from "node:stream";
import { it } from "node:test";
import { createServer } from "node:tls";

import { program } from "../../test/node.js";
import { bundle } from "../../test/site.js";
import { defer, suite } from "../../test/suite.js";
import { User } from "../../test/users.js";
import { becomes, timeout, until } from "../../test/wait.js";
import { entries } from "../pack/entries.mjs";
import { connect as connectChat } from "../src/node.js";
import { startNode } from "../src/testing.js";
import * as sealed from "../src/sealed.js";
import { runFirstExample } from "./support/first_example.js";

const password = "correct horse";
const cwd = mkdtempSync(join(tmpdir(), "parley-package-"));
const run = (command: string, ...words: string[]) => execFileSync(command, words, { cwd, encoding: "utf8" });
const npm = (...words: string[]) => run("npm", ...words, "--silent", "--offline", "--cache", join(cwd, "cache"));

writeFileSync(join(cwd, "package.json"), "{}");
npm("install", "--no-audit", `./${npm("pack", resolve("client")).trim()}`);
const node = await startNode({ options: ["--sealed"] });
const port = Number(new URL(node.url).port);
const ada = await User.create(node, "ada", password);

async function startTlsProxy(): Promise<string> {
  run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", "key.pem", "-out", "cert.pem",
    "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1");
  const [key, cert] = ["key.pem", "cert.pem"].map(name => readFileSync(join(cwd, name)));
  const server = createServer({ key, cert },
    client => pipeline(client, connect(port, "127.0.0.1"), client, () => undefined));
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

suite("the package", () => node.close().then(() => rmSync(cwd, { recursive: true })), () => {
  it("is at most 42,000 bytes, minified and compressed", t => {
    const { length } = execFileSync("gzip", ["-9"], { input: bundle("client/src/index.ts", "--minify") });
    t.diagnostic(`${length} bytes`);
    assert.ok(length <= 42_000);
  });

  it("has the licence", () => {
    assert.deepEqual(readFileSync(join(cwd, "node_modules/parley-chat/LICENSE")), readFileSync("../LICENSE"));
  });

  it("has every file that its exports name", () => {
    const folder = join(cwd, "node_modules/parley-chat");
    const named = readFileSync(join(folder, "package.json"), "utf8").match(/\.\/dist\/[^"]+/g)!;
    assert.deepEqual(named.filter(file => !existsSync(join(folder, file))), []);
  });

  it("can be imported on a server, each entry, and lets the process end", () => {
    for (const name of ["react", "react-dom"])
      symlinkSync(resolve("node_modules", name), join(cwd, "node_modules", name));
    const lines = Object.entries(entries).filter(([, x]) => !x.nativeOnly).flatMap(([path, { esmOnly }]) =>
      ["await import", ...esmOnly ? [] : ["require"]].map(load => `${load}("parley-chat${path.slice(1)}");`));
    assert.equal(run(process.execPath, "-e", `(async () => { ${lines.join("")} console.log("done"); })()`), "done\n");
  });

  it("tells a program why it does not trust a certificate", async () => {
    const address = await startTlsProxy();
    for (const scheme of ["https", "parleys"]) {
      const chat = connectChat(`${scheme}://${address}`, { user: "ada", login: () => ({ password }) });
      defer(() => chat.close());
      assert.equal(await chat.settled(), false);
      assert.match(chat.state.text, /self.signed certificate/);
    }
  });

  it("runs examples/bot over TLS, with a WebSocket and without", async () => {
    const [echo, address] = [await User.create(node, "echo", password), await startTlsProxy()];
    copyFileSync("examples/bot/bot.mjs", join(cwd, "bot.mjs"));
    const env = { ...process.env, PASSWORD: password, NODE_EXTRA_CA_CERTS: "cert.pem" };
    for (const scheme of ["https", "parleys"]) {
      const bot = spawn(process.execPath, ["bot.mjs", `${scheme}://${address}`], { cwd, env });
      defer(() => bot.kill());
      let output = "";
      bot.stdout.on("data", data => output += data);
      await until(() => output.includes("online"));
      await ada.send(echo, scheme);
      await becomes(async () => (await ada.textsWith(echo)).slice(-2), [scheme, `ada wrote: ${scheme}`]);
      bot.kill();
    }
  });

  it("runs examples/assistant, which the manual quotes", async () => {
    const source = readFileSync("examples/assistant/assistant.mjs", "utf8");
    const [, quote] = /```js\n([^]*?)```/.exec(readFileSync("../docs/build/assistants.md", "utf8"))!;
    for (const part of quote!.split("\n\n"))
      assert.ok(source.includes(part), part);
    const assistant = await User.create(node, "assistant", password);
    writeFileSync(join(cwd, "assistant.mjs"), source);
    const env = { ...process.env, PASSWORD: password };
    const bot = spawn(process.execPath, ["assistant.mjs", node.url], { cwd, env });
    defer(() => bot.kill());
    let output = "";
    bot.stdout.on("data", data => output += data);
    await until(() => output.includes("online"));
    await ada.send(assistant, "why?");
    await becomes(() => ada.textsWith(assistant), ["why?", "You asked: why?"]);
  });

  it("runs the README's first example, which misses nothing while it is down", () => runFirstExample(node, cwd));

  it("runs the manual's test with the server of the package parley-server", () => {
    const page = readFileSync("../docs/build/testing.md", "utf8"), server = join(cwd, "node_modules/parley-server");
    writeFileSync(join(cwd, "parley-setup.toml"), /```toml\n([^]*?)```/.exec(page)![1]!);
    writeFileSync(join(cwd, "test.mjs"), /```js\n([^]*?)```/.exec(page)![1]!);
    mkdirSync(server);
    writeFileSync(join(server, "package.json"), "{}");
    symlinkSync(resolve(program(".")), join(server, "bin"));
    assert.match(run("env", `PATH=${cwd}`, process.execPath, "test.mjs"), /pass 1/);
  });

  it("gives all entries one ParleyError, in ESM and in CommonJS", () => {
    const check = `new backend.Backend("${node.url}").listRooms()
      .catch(error => console.log(error instanceof core.ParleyError, error.status))`;
    const [core, backend] = ['"parley-chat"', '"parley-chat/backend"'];
    assert.equal(run(process.execPath, "--input-type=module", "-e",
      `import * as core from ${core}; import * as backend from ${backend}; ${check}`), "true 401\n");
    assert.equal(run(process.execPath, "-e",
      `const core = require(${core}), backend = require(${backend}); ${check}`), "true 401\n");
  });

  it("runs the README's example of a sealed chat", async () => {
    const [, source] = /## Sealed conversations[^]*?```js\n([^]*?)```/.exec(readFileSync("client/README.md", "utf8"))!;
    writeFileSync(join(cwd, "sealed.mjs"), source!);
    await Promise.all(["cyd", "dan"].map(name => User.create(node, name, password)));
    const dan = connectChat(node.url, { user: "dan", login: () => ({ password }), sealing: () => sealed });
    defer(() => dan.close());
    await new sealed.Sealing(dan).setUp(sealed.newRecoveryKey());
    const output = execFileSync(process.execPath, ["sealed.mjs", node.url, "cyd", "dan"],
      { cwd, encoding: "utf8", timeout, env: { ...process.env, PASSWORD: password } });
    assert.ok(output.includes((await new sealed.Sealing(dan).keys()).fingerprint!));
    await becomes(() => dan.with("cyd").last?.text, "for your eyes only");
  });

  it("has types for ESM and CommonJS, and a program ends after close", () => {
    const program = `import { connect } from "parley-chat";
      import { capnp } from "parley-chat/capnp";
      import { Sealing } from "parley-chat/sealed";
      const sealing = () => import("parley-chat/sealed");
      const ways =
        [["${node.url}", {}], ["${node.url}", { socket: capnp }], ["parley://127.0.0.1:${port}", {}]] as const;
      for (const [url, options] of ways) {
        const chat = connect(url, { user: "ada", login: () => ({ password: "${password}" }), sealing, ...options });
        new Sealing(chat).on("change", () => undefined);
        // @ts-expect-error There is no such event.
        chat.on("nothing", () => undefined);
        chat.with("ada").send("note").then(({ seq }) => console.log(seq.toFixed())).then(() => chat.close());
      }`;
    for (const name of ["main.mts", "main.cts"])
      writeFileSync(join(cwd, name), program);
    run(resolve("node_modules/typescript/bin/tsc"), "--strict", "--skipDefaultLibCheck", "--module", "node16",
      "main.mts", "main.cts");
    const seqs = (name: string) => run(process.execPath, name).trim().split("\n").sort().join();
    assert.deepEqual([seqs("main.mjs"), seqs("main.cjs")], ["1,2,3", "4,5,6"]);
    assert.doesNotMatch(bundle(join(cwd, "main.mjs")), /node:net/);
  });
});
