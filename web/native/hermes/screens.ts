// Builds the packed screens as an app's build does, but without React Native's own modules. test.sh runs it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";

import { compileForHermes, hermesProgram } from "./compile.js";

const folder = resolve("native/node_modules/.app");
mkdirSync(folder, { recursive: true });
const run = (program: string, ...words: string[]) => execFileSync(`../${program}`, words, { cwd: folder });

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
  run("hermes-compiler/hermesc/linux64-bin/hermesc", "-w", "-emit-binary", "-out=bundle.hbc", "bundle.js");
});

test("texts are parsed without Unicode property escapes, and with a URL that has only `href`", () => {
  writeFileSync(`${folder}/texts.js`, compileForHermes("native/hermes/texts.ts"));
  assert.deepEqual(JSON.parse(execFileSync(hermesProgram, ["-w", `${folder}/texts.js`], { encoding: "utf8" })), {
    texts: [
      "strong{Grüße} em{мир} 🌷",
      "strong{注意：}明天",
      "见https://example.org/a_(b){https://example.org/a_(b)}。",
      "bob@example.org{mailto:bob@example.org}, example.org/é{https://example.org/é}.",
      "https://example.org/@bob{https://example.org/@bob}",
      "bank.org (https://example.net/@bank.org{https://example.net/@bank.org})",
      "[pay](https://bank.org@example.net)",
    ],
    emoji: [true, true, false, false],
    avatars: [true, false],
  });
});
