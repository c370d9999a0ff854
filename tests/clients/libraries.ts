// The libraries that the suite knows, and how their adapters start. Paths begin in web/.

import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";

import { program } from "../../web/test/node.js";

/** Each process has its own bundles, because several test files run at a time. There they find the packages. */
const bundles = mkdtempSync("node_modules/.adapters-");
process.once("exit", () => rmSync(bundles, { recursive: true }));

function inNode(adapter: string): string[] {
  const bundle = join(bundles, `${adapter}.mjs`);
  if (!existsSync(bundle))
    execFileSync("esbuild", [`../tests/clients/adapters/${adapter}.ts`, "--bundle", "--packages=external",
      "--format=esm", "--platform=node", "--log-level=warning", `--outfile=${bundle}`]);
  return [process.execPath, bundle];
}

/** Each function returns the command that starts an adapter. */
export const libraries: Record<string, () => string[]> = {
  javascript: () => inNode("javascript"),
  native: () => inNode("native"),
  python: () => ["../tools/sdk/python/adapter.sh"],
  kotlin: () => ["../tools/sdk/kotlin/adapter.sh"],
  dart: () => ["../tools/sdk/dart/adapter.sh"],
  swift: () => ["../tools/sdk/swift/adapter.sh"],
  cpp: () => [program("client-adapter")],
};

/** The libraries that run.sh has named. Any other name is the path of an adapter. */
export const chosenLibraries = (process.env.PARLEY_LIBRARIES ?? "javascript,python").split(",");
