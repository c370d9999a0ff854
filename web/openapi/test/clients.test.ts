// The clients that two generators make from the committed OpenAPI document, each on its tour.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { before, it } from "node:test";

import { Node } from "../../test/node.js";
import { defer, suite } from "../../test/suite.js";
import { User } from "../../test/users.js";

/** Returns the output of a program that must succeed. */
function run(command: string, args: string[] = [], env = {}): string {
  const { status, error, stdout, stderr } =
    spawnSync(command, args, { encoding: "utf8", env: { ...process.env, ...env } });
  assert.equal(status, 0, `${command}: ${error?.message ?? stdout + stderr}`);
  return stdout;
}

/** Runs a tour against a new node that has ada's account and the shop's key. */
async function tour(command: string, file: string, env = {}): Promise<void> {
  const node = await new Node().start();
  defer(() => node.remove());
  await User.create(node, "ada", "correct horse");
  const key = await node.addKey("shop", "send");
  assert.equal(run(command, [file, node.url], { SHOP_KEY: key, ...env }), "the tour is complete\n");
}

suite("generated clients", () => undefined, () => {
  before(() => void run("openapi/test/generate.sh"));

  it("TypeScript: the types and the tour pass tsc --strict", () =>
    void run("test/tsc.sh", ["--strict", "-p", "openapi"]));

  it("TypeScript: the tour runs", async () => {
    const bundle = "../build/openapi/tour.mjs";
    run("esbuild", ["openapi/tour.ts", "--bundle", "--platform=node", "--format=esm", `--outfile=${bundle}`]);
    await tour(process.execPath, bundle);
  });

  it("Python: the package and the tour pass mypy --strict", () => void run("openapi/test/mypy.sh"));

  it("Python: the tour runs", () =>
    tour("../build/venv/bin/python", "openapi/tour.py", { PYTHONPATH: "../build/openapi", no_proxy: "127.0.0.1" }));
});
