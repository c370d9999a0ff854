import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { Node } from "./node.js";
import { takePort } from "./ports.js";
import { startJwtNode } from "./users.js";
import { until } from "./wait.js";

/** Founds a cluster of three, and waits until each node offers `feature`. */
export async function startCluster(feature: string, ...options: string[]): Promise<Node[]> {
  const folder = mkdtempSync(join(tmpdir(), "parley-cluster-"));
  process.once("exit", () => rmSync(folder, { recursive: true }));
  const key = join(folder, "cluster.key");
  writeFileSync(key, randomBytes(32).toString("hex"), { mode: 0o600 });
  const ports = await Promise.all([takePort(), takePort(), takePort()]);
  const all = ports.map((port, i) => `${i + 1}=127.0.0.1:${port}`).join();
  const nodes = await Promise.all(["1", "2", "3"].map(number =>
    startJwtNode(...options, "--node", number, "--nodes", all, "--cluster-key", key)));
  for (const { url } of nodes)
    await until(async () =>
      (await (await fetch(`${url}/v1/limits`)).json() as { features: string[] }).features.includes(feature));
  return nodes;
}
