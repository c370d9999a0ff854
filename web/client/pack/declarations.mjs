// Writes the declarations that the entries refer to, once for ESM and once for CommonJS.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { posix, relative } from "node:path";

import ts from "typescript";

import { declarationsOf, entries } from "./entries.mjs";

/**
 * Returns the declarations of these modules and of all that they import, by their paths from web/.
 * @param {string[]} modules
 */
function emit(modules) {
  /** @type {Map<string, string>} */
  const emitted = new Map();
  const { diagnostics } = ts.createProgram(modules, {
    target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ES2022, moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts", "lib.dom.iterable.d.ts"], types: [], jsx: ts.JsxEmit.Preserve,
    strict: true, noUncheckedIndexedAccess: true, stripInternal: true,
    noCheck: true, declaration: true, emitDeclarationOnly: true,
  }).emit(undefined, (path, text) => emitted.set(relative(".", path).replaceAll("\\", "/"), text));
  for (const { file, messageText } of diagnostics) // Such a module gets no declarations.
    console.error(`${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`);
  return emitted;
}

/** @param {string} folder */
export function declareAll(folder) {
  const modules = Object.values(entries).map(({ source, types }) => types ?? source);
  const emitted = emit(modules);
  const needed = new Set(modules.map(declarationsOf));
  for (const path of needed) { // The loop also visits the paths that it adds.
    const text = emitted.get(path) ?? readFileSync(path, "utf8");
    mkdirSync(posix.dirname(`${folder}/types/${path}`), { recursive: true });
    writeFileSync(`${folder}/types/${path}`, text);
    for (const { fileName } of ts.preProcessFile(text).importedFiles)
      if (fileName.startsWith("."))
        needed.add(posix.join(posix.dirname(path), fileName.replace(/(\.js)?$/, ".d.ts")));
  }
  cpSync(`${folder}/types`, `${folder}/types-cjs`, { recursive: true });
  writeFileSync(`${folder}/types-cjs/package.json`, '{ "type": "commonjs" }\n');
}
