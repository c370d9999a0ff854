// Chromium for tests: the one in CHROMIUM, or else the one on the PATH.

import { execSync } from "node:child_process";

import { chromium, type Browser } from "playwright-core";

export function openBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? execSync("command -v chromium", { encoding: "utf8" }).trim(),
    // Tests need this machine only.
    args: ["--disable-gpu", "--disable-quic",
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"],
  });
}
