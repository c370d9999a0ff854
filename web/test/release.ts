// Released JavaScript libraries, from the repository's history.

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type * as library from "../client/src/node.js";
import type * as sealed from "../client/src/sealed.js";
import type * as stores from "../client/src/store_node.js";
import { bundle } from "./site.js";

/** This release has no sealed conversations. */
const release = "632a44256ffaa46ea9dc73dc7aee07aafb889950";
const firstSealingRelease = "8befe0fd93d9e2d9ff6474f3b3fa7e9304346951";
const firstCachingRelease = "1b8bcb04e4d24414f41c4a0870bc4011c55f8c6b";

/** The reason to skip a test that needs the release, or false. */
export const lacksRelease = spawnSync("git", ["cat-file", "-e", firstSealingRelease]).status !== 0
  && "the history of the repository lacks the release";

/** `entry` is a file of client/src. `options` are those of esbuild. */
export const releasedBundle = (entry: string, ...options: string[]): string =>
  bundleAt([release, "client/src"], entry, options);

/** `archived` is a commit and the folders that the bundle needs. */
function bundleAt(archived: string[], entry: string, options: string[]): string {
  const scratch = mkdtempSync(join(tmpdir(), "parley-release-"));
  try {
    execFileSync("tar", ["-x", "-C", scratch],
      { input: execFileSync("git", ["archive", ...archived], { maxBuffer: 64 << 20 }) });
    return bundle(join(scratch, "client/src", entry), ...options);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** The release's entry for Node. */
export const loadRelease = (): Promise<typeof library> => import(`data:text/javascript,${
  encodeURIComponent(releasedBundle("node.ts", "--platform=node"))}`) as Promise<typeof library>;

/** The same as `releasedBundle` for release 0.3.0. */
export const lastReleasedBundle = (entry: string, ...options: string[]): string =>
  bundleAt([firstSealingRelease, "client/src", "vendor/mls"], entry, options);

const loadLast = <T>(entry: string, ...options: string[]) =>
  import(`data:text/javascript,${encodeURIComponent(lastReleasedBundle(entry, ...options))}`) as Promise<T>;

/** The entry for Node of release 0.3.0. */
export const loadLastRelease = (): Promise<typeof library> => loadLast("node.ts", "--platform=node");

/** The entry parley-chat/sealed of release 0.3.0. */
export const loadSealingRelease = (): Promise<typeof sealed> => loadLast("sealed.ts");

/** The entry parley-chat/store of release 0.3.0. */
export const loadReleasedStores = (): Promise<typeof stores> => loadLast("store_node.ts", "--platform=node");

/** The entries for Node, parley-chat/sealed and parley-chat/store of release 0.4.0. */
export const loadCachingRelease = () => Promise.all(["node.ts", "sealed.ts", "store_node.ts"].map(entry =>
  import(`data:text/javascript,${encodeURIComponent(
    bundleAt([firstCachingRelease, "client/src", "vendor/mls"], entry, ["--platform=node"]))}`))) as
  Promise<[typeof library, typeof sealed, typeof stores]>;
