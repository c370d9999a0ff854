// The JavaScript library of a release that has no sealed conversations, from the repository's history.

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type * as library from "../client/src/node.js";
import { bundle } from "./site.js";

const release = "632a44256ffaa46ea9dc73dc7aee07aafb889950";

/** The reason to skip a test that needs the release, or false. */
export const lacksRelease = spawnSync("git", ["cat-file", "-e", release]).status !== 0
  && "the history of the repository lacks the release";

/** `entry` is a file of client/src. `options` are those of esbuild. */
export function releasedBundle(entry: string, ...options: string[]): string {
  const scratch = mkdtempSync(join(tmpdir(), "parley-release-"));
  try {
    execFileSync("tar", ["-x", "-C", scratch], { input: execFileSync("git", ["archive", release, "client/src"]) });
    return bundle(join(scratch, "client/src", entry), ...options);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** The release's entry for Node. */
export const loadRelease = (): Promise<typeof library> => import(`data:text/javascript,${
  encodeURIComponent(releasedBundle("node.ts", "--platform=node"))}`) as Promise<typeof library>;
