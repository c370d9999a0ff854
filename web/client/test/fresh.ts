// Installs the library of the last commit into empty projects outside the checkout, as a user would. It downloads
// packages, so only `./check --sdks` runs it.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { it } from "node:test";
import { pathToFileURL } from "node:url";

import { suite } from "../../test/suite.js";
import { startNode } from "../src/testing.js";
import { runFirstExample } from "./support/first_example.js";

const checkers = ["publint@0.3.25", "@arethetypeswrong/cli@0.18.6", "typescript@7.1.2", "@types/react@19.3.5"];
const nativeTools = ["metro@0.88.2", "@react-native/metro-babel-transformer@0.89.1", "hermes-compiler@260318099.0.9",
  "@babel/runtime@7.29.20", "react@19.3.1"];

const top = mkdtempSync(join(tmpdir(), "parley-fresh-"));

function run(cwd: string, command: string, ...words: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(command, words, { cwd, encoding: "utf8" });
  assert.equal(status, 0, `${command} ${words.join(" ")}\n${error?.message ?? stdout + stderr}`);
  return stdout.trim();
}

function projectWith(name: string, ...packages: string[]): string {
  const folder = join(top, name);
  mkdirSync(folder);
  writeFileSync(join(folder, "package.json"), '{ "name": "app" }');
  run(folder, "npm", "install", "--no-audit", "--no-fund", "--prefer-offline", ...packages);
  return folder;
}

const importsOf = (entries: string[]) => entries
  .map((name, i) => `import * as entry${i} from "parley-chat${name.slice(1)}";\nexport { entry${i} };\n`).join("");

const clone = join(top, "clone");
run(top, "git", "clone", "--quiet", resolve(".."), clone);
const tarball = join(top, run(top, "npm", "pack", "--silent", join(clone, "web/client")));
const tools = projectWith("tools", ...checkers);
const tool = (name: string) => join(tools, "node_modules/.bin", name);

suite("a fresh installation", () => rm(top, { recursive: true }), () => {
  for (const [way, source] of [["pack", tarball], ["git", `git+${pathToFileURL(clone).href}`]] as const)
    it(`from ${way} sends a message, and has complete types`, async () => {
      const project = projectWith(way, source);
      // An installation blocks this process, which would miss that an earlier node closes its idle connections.
      const node = await startNode();
      await runFirstExample(node, project).finally(() => node.close());

      const installed = join(project, "node_modules/parley-chat");
      const { exports } = JSON.parse(readFileSync(join(installed, "package.json"), "utf8")) as
        { exports: Record<string, object> };
      const names = Object.keys(exports);
      const shared = names.filter(name => JSON.stringify(exports[name]).includes(".cjs"));
      run(project, "tar", "czf", "installed.tgz", "-C", "node_modules", "--transform=s/^parley-chat/package/",
        "parley-chat");
      run(project, tool("publint"), "installed.tgz", "--strict");
      run(project, tool("attw"), "installed.tgz", "--profile=node16", "--entrypoints", ...shared);
      run(project, tool("attw"), "installed.tgz", "--profile=esm-only");

      // The compiler checks the declarations themselves, without those of Node.
      writeFileSync(join(project, "all.mts"), importsOf(names));
      writeFileSync(join(project, "all.cts"), importsOf(shared));
      writeFileSync(join(project, "tsconfig.json"), JSON.stringify({
        compilerOptions: {
          strict: true, noEmit: true, skipDefaultLibCheck: true, module: "node16", types: [],
          paths: { react: [join(tools, "node_modules/@types/react/index.d.ts")] },
        },
        files: ["all.mts", "all.cts"],
      }));
      run(project, tool("tsc"));
    });

  it("is built by Metro and the Hermes compiler", t => {
    const project = projectWith("native", tarball, ...nativeTools);
    writeFileSync(join(project, "app.js"),
      importsOf([".", "./backend", "./growing", "./list", "./native", "./react", "./sealed", "./store"]));
    writeFileSync(join(project, "metro.config.js"), `module.exports = {
      cacheStores: [], maxWorkers: 1,
      resolver: { useWatchman: false, unstable_conditionNames: ["react-native"] },
      transformer: { babelTransformerPath: require.resolve("@react-native/metro-babel-transformer") },
    };`);
    run(project, "node_modules/.bin/metro", "build", "app.js", "--platform=android", "--minify=false",
      "--out=bundle.js");
    assert.match(readFileSync(join(project, "bundle.js"), "utf8"), /parley\.json\.1/);
    run(project, "node_modules/hermes-compiler/hermesc/linux64-bin/hermesc", "-w", "-O", "-emit-binary",
      "-out=bundle.hbc", "bundle.js");
    t.diagnostic(`${statSync(join(project, "bundle.hbc")).size} bytes of bytecode`);
  });
});
