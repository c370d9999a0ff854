// Makes one file of JavaScript for each entry, platform and module format.

import { resolve } from "node:path";

import { build } from "esbuild";

import { entries, stemOf } from "./entries.mjs";

/**
 * Leaves the imports of other entries in place, so that a program has the core and each class once.
 * @param {string} own
 * @returns {import("esbuild").Plugin}
 */
function keepImportsOfOthers(own) {
  const names = new Map(Object.entries(entries).filter(([name]) => name !== own)
    .map(([name, { source }]) => [resolve(source).replace(/\.tsx?$/, ".js"), `parley-chat${name.slice(1)}`]));
  return {
    name: "other entries",
    setup: hooks => hooks.onResolve({ filter: /^\./ }, ({ resolveDir, path }) => {
      const name = names.get(resolve(resolveDir, path));
      return name ? { path: name, external: true } : undefined;
    }),
  };
}

/** @param {string} folder */
export async function bundleAll(folder) {
  await build({
    absWorkingDir: process.cwd(), entryPoints: ["chat/style.css"], bundle: true, minify: true, logLevel: "warning",
    outfile: `${folder}/element/styles.css`,
  });
  for (const [name, { source, node, esmOnly, options }] of Object.entries(entries)) {
    const bundle = (/** @type {string} */ module, /** @type {"esm" | "cjs"} */ format) => build({
      absWorkingDir: process.cwd(), entryPoints: [module], bundle: true, target: "es2022", logLevel: "warning", format,
      outfile: `${folder}/${stemOf(module)}.${format === "esm" ? "js" : "cjs"}`,
      platform: module === node || format === "cjs" ? "node" : "browser",
      external: ["react"], plugins: [keepImportsOfOthers(name)], ...options,
    });
    await Promise.all([bundle(source, "esm"), node && bundle(node, "esm"), esmOnly || bundle(node ?? source, "cjs")]);
  }
}
