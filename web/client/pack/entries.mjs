// The entries of the package. After a change, `npm run generate` in web/ writes both package.json files anew.

/**
 * @typedef {object} Entry
 * @property {string} source The module, from web/. An import of another entry's module stays an import.
 * @property {string} [node] The module for Node, if that has another one.
 * @property {string} [types] The module that has the types, if `source` lacks some.
 * @property {boolean} [esmOnly] It has no CommonJS form.
 * @property {boolean} [nativeOnly] It loads only in React Native.
 * @property {import("esbuild").BuildOptions} [options] Further options for esbuild.
 */

/**
 * The element has parts that it loads on demand, and its styles as a text.
 * @type {import("esbuild").BuildOptions}
 */
const elementOptions = {
  outfile: undefined, outdir: "client/dist", chunkNames: "element/[name]-[hash]", splitting: true, charset: "utf8",
  tsconfig: "chat/tsconfig.json", alias: { "parley-styles": "./client/dist/element/styles.css" },
  loader: { ".css": "text" }, banner: { js: "/*! Contains Preact (c) Jason Miller, MIT licence. */" },
};

/** @type {Record<string, Entry>} */
export const entries = {
  ".": { source: "client/src/index.ts", node: "client/src/node.ts" },
  "./backend": { source: "client/src/backend.ts" },
  "./capnp": { source: "client/src/capnp.ts", node: "client/src/capnp_node.ts" },
  "./element": { source: "chat/src/element.ts", esmOnly: true, options: elementOptions },
  "./growing": { source: "client/src/growing.ts" },
  "./internal": { source: "client/src/internal.ts" },
  "./list": { source: "client/src/list.ts" },
  "./native": { source: "client/src/native.ts" },
  "./native-ui": {
    source: "native/src/native_ui.ts", nativeOnly: true,
    options: { jsx: "automatic", external: ["react", "react-native"] },
  },
  "./push": { source: "client/src/push.ts" },
  "./react": { source: "client/src/react.ts", options: { banner: { js: '"use client";' } } },
  "./react-ui": {
    source: "chat/src/react_ui.ts", esmOnly: true,
    options: { banner: { js: '"use client";' }, external: ["react", "react-dom"] },
  },
  "./sealed": { source: "client/src/sealed.ts" },
  "./store": { source: "client/src/store.ts", node: "client/src/store_node.ts", types: "client/src/store_node.ts" },
  "./testing": { source: "client/src/testing.ts", options: { platform: "node" } },
};

/** Returns the name of a module's files in dist/, without an extension. */
export const stemOf = (/** @type {string} */ source) => source.replace(/.*\/|\.tsx?$/g, "");

/** Returns the path of a module's declarations in dist/types/ and dist/types-cjs/. */
export const declarationsOf = (/** @type {string} */ source) => source.replace(/\.tsx?$/, ".d.ts");
