// Builds the packed screens as an app's build does, but without React Native's own modules. test.sh runs it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

import { buildSync } from "esbuild";

const folder = resolve("native/node_modules/.app");
mkdirSync(folder, { recursive: true });
const run = (program: string, ...words: string[]) => execFileSync(`../${program}`, words, { cwd: folder });
const compile = (name: string) =>
  run("hermes-compiler/hermesc/linux64-bin/hermesc", "-w", "-emit-binary", `-out=${name}.hbc`, `${name}.js`);

test("Metro and the Hermes compiler build the screens", () => {
  writeFileSync(`${folder}/app.js`, 'export * from "parley-chat/native-ui";');
  writeFileSync(`${folder}/metro.config.js`, `module.exports = {
    projectRoot: __dirname, watchFolders: [__dirname + "/.."], maxWorkers: 1, cacheStores: [],
    resolver: {
      useWatchman: false, unstable_conditionNames: ["react-native"], nodeModulesPaths: [__dirname + "/.."],
      resolveRequest: (context, name, platform) =>
        name === "react-native" ? { type: "empty" } : context.resolveRequest(context, name, platform),
    },
    transformer: { babelTransformerPath: require.resolve("@react-native/metro-babel-transformer") },
  };`);
  run(".bin/metro", "build", "app.js", "--platform=android", "--minify=false", "--out=bundle.js");
  assert.match(readFileSync(`${folder}/bundle.js`, "utf8"), /expoAdapters/);
  compile("bundle");
});

// The compiler checks only literals. Hermes would refuse another expression when the app starts.
test("Hermes knows the regular expressions that the shared modules construct", () => {
  const made: RegExp[] = [];
  const recording = new Proxy(RegExp, {
    construct: (_, [source, flags]: string[]) => made[made.push(new RegExp(source!, flags)) - 1]!,
  });
  const { outputFiles } = buildSync({ entryPoints: ["native/src/shared.ts"], bundle: true, write: false });
  runInNewContext(outputFiles[0]!.text, { RegExp: recording, TextEncoder, TextDecoder });
  assert.ok(made.some(({ source }) => source.includes("Emoji")));
  writeFileSync(`${folder}/expressions.js`, `globalThis.all = [${made.join(",\n")}];`);
  compile("expressions");
});
