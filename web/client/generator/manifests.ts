// Makes the library's package.json, and its twin at the top of the repository, which npm needs for a git URL.

import { readFileSync } from "node:fs";

import { declarationsOf, entries, stemOf, type Entry } from "../pack/entries.mjs";

type Manifest = Record<string, unknown> & { devDependencies: Record<string, string> };

const read = (path: string) => JSON.parse(readFileSync(path, "utf8")) as Manifest;

const print = (manifest: object) => JSON.stringify(manifest, undefined, 2) + "\n";

function conditionsOf({ source, node, types = source, esmOnly }: Entry, dist: string): object {
  const formOf = (module: string, folder = "types", extension = "js") =>
    ({ types: `${dist}/${folder}/${declarationsOf(types)}`, default: `${dist}/${stemOf(module)}.${extension}` });
  const both = (module: string) => ({ require: formOf(module, "types-cjs", "cjs"), default: formOf(module) });
  return esmOnly ? formOf(source) : node ? { node: both(node), default: formOf(source) } : both(source);
}

/** Returns the library's package.json with the paths of the built files, which lie in the folder `dist`. */
const manifestFor = (dist: string) => ({
  ...read("client/package.json"),
  types: `./${dist}/types/${declarationsOf(entries["."]!.source)}`,
  exports: Object.fromEntries(Object.entries(entries).map(([name, entry]) => [name, conditionsOf(entry, `./${dist}`)])),
  files: [dist],
});

export const libraryManifest = (): string => print(manifestFor("dist"));

export function topManifest(): string {
  const { esbuild, typescript } = read("package.json").devDependencies;
  return print({
    "//": "Generated from web/client/package.json by `npm run generate` in web/.",
    ...manifestFor("web/client/dist"),
    scripts: { prepare: "node web/client/pack/main.mjs" },
    devDependencies: { esbuild, typescript },
  });
}
