// Random schedules of sealed conversations, with devices in C++ and in TypeScript. PARLEY_SEEDS is their number, and
// PARLEY_FIRST_SEED the first one. PARLEY_TRACE=yes prints each command and what it leads to.

import assert from "node:assert/strict";
import { describe, it, type TestContext } from "node:test";

import { program } from "../../test/node.js";
import { Cluster } from "./schedules/cluster.js";
import { CppProgram, TypeScriptProgram } from "./schedules/devices.js";
import type { Sabotage } from "./schedules/driver.js";
import { Model } from "./schedules/model.js";
import { Schedule } from "./schedules/schedule.js";
import type { Service } from "./schedules/service.js";

const first = Number(process.env.PARLEY_FIRST_SEED ?? 1);
const programs = [() => new TypeScriptProgram(), () => new CppProgram(program("sealed-device"))];

/** Reports what happened in the schedules, and fails if any of them did. */
async function runSchedules(t: TestContext, count: number, service: () => Service, sabotage?: Sabotage): Promise<void> {
  const seen = new Map<string, number>();
  const note = (what: string) => {
    seen.set(what, (seen.get(what) ?? 0) + 1);
    if (process.env.PARLEY_TRACE)
      console.log(`  ${what}`);
  };
  const failures: string[] = [];
  for (let seed = first; seed < first + count && !(sabotage && failures[0]); ++seed)
    await new Schedule(seed, { service: service(), programs, count: note, sabotage }).run()
      .catch((error: Error) => failures.push(`seed ${seed}: ${error.stack}`));
  if (!sabotage)
    [...seen].sort().forEach(([what, number]) => t.diagnostic(`${number} ${what}`));
  assert.ok(!failures[0], failures.join("\n"));
}

describe("random schedules", () => {
  it("keep their promises on a model of the node", t =>
    runSchedules(t, Number(process.env.PARLEY_SEEDS ?? 3), () => new Model()));

  it("keep their promises on three nodes whose leader is killed", async t => {
    const cluster = await new Cluster().start();
    await runSchedules(t, Number(process.env.PARLEY_SEEDS ?? 1), () => {
      cluster.disconnect();
      return cluster;
    }).finally(() => cluster.remove());
  });

  it("fail if writers keep a removed member", t =>
    assert.rejects(runSchedules(t, 10, () => new Model(), "keep"), /was out, and reads/));

  it("fail if a store drops what it has confirmed", t =>
    assert.rejects(runSchedules(t, 10, () => new Model(), "forget"), /without a reason|cannot read/));
});
