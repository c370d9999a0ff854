import { createRequire } from "node:module";
import { resolve } from "node:path";

import { buildSync } from "esbuild";

/** Version 0.12, that of React Native 0.70. */
export const hermesProgram = "native/node_modules/hermes-engine-cli/linux64-bin/hermes";

/** Bundles a program, and compiles it with the preset that Metro uses. */
export function compileForHermes(entry: string): string {
  const require = createRequire(resolve("native/package.json"));
  const babel = require("@babel/core") as { transformSync(source: string, options: object): { code: string } };
  const { text } = buildSync({ entryPoints: [entry], bundle: true, write: false }).outputFiles[0]!;
  const options = { enableBabelRuntime: false, unstable_transformProfile: "default" }; // This Hermes has no classes.
  const presets = [[require.resolve("@react-native/babel-preset"), options]];
  return babel.transformSync(text, { filename: "app.js", presets, compact: true }).code;
}
