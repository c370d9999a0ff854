// Builds web/client/dist. `npm pack` runs it, and so does an installation from a git URL.

import { execFileSync } from "node:child_process";
import { copyFileSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";

process.chdir(fileURLToPath(new URL("../..", import.meta.url)));

// For a git URL npm has installed both tools, because the package.json at the top names them.
await Promise.all([import("esbuild"), import("typescript")]).catch(() => {
  execFileSync("test/install.sh", { stdio: ["ignore", process.stderr, process.stderr] });
  execFileSync(process.execPath, [fileURLToPath(import.meta.url)], { stdio: "inherit" });
  process.exit();
});

const [{ bundleAll }, { declareAll }] = await Promise.all([import("./bundles.mjs"), import("./declarations.mjs")]);
rmSync("client/dist", { recursive: true, force: true });
await bundleAll("client/dist");
declareAll("client/dist");
copyFileSync("../LICENSE", "client/LICENSE");
