// Runs the scenarios against a library. PARLEY_RULES picks some rules, and PARLEY_LONG adds the slow ones.

import assert from "node:assert/strict";
import { test } from "node:test";

import { startJwtNode } from "../../web/test/users.js";
import { Adapters } from "./adapter.js";
import { columnOf, readColumn } from "./feature_table.js";
import { libraries } from "./libraries.js";
import { play } from "./scenario.js";
import { scenarios } from "./scenarios/all.js";

process.setMaxListeners(0); // Each node that a scenario starts listens for the exit.

const rules = process.env.PARLEY_RULES?.match(/\w+/g);
const unknown = rules?.filter(rule => !scenarios.some(x => x.rule === rule)) ?? [];
assert.deepEqual(unknown, [], `there are no rules called ${unknown.join(", ")}`);

// The slow ones begin first, so that the others run while they wait.
const chosen = scenarios.filter(x => (!rules || rules.includes(x.rule)) && (!x.slow || process.env.PARLEY_LONG))
  .sort((a, b) => Number(b.slow ?? false) - Number(a.slow ?? false));

export function testLibrary(library: string): void {
  test(library, { concurrency: process.env.PARLEY_LONG ? 5 : 3 }, async t => {
    const [node, adapters] = [await startJwtNode(), new Adapters(library)];
    t.after(() => Promise.all([adapters.end(), node.remove()]));
    const adapter = await adapters.take();
    adapters.giveBack(adapter);
    await Promise.all([
      ...chosen.filter(x => x.only?.includes(adapter.name) ?? true).map(scenario => {
        const skip = scenario.needs && !adapter.features.includes(scenario.needs) && `it lacks "${scenario.needs}"`;
        return t.test(`${scenario.rule}: ${scenario.claim}`, { skip }, () => play(scenario, node, adapters));
      }),
      library in libraries && !rules && t.test("the table of features has what the adapter declares", () =>
        assert.deepEqual(readColumn(adapter.name), columnOf(adapter), "run tests/clients/run.sh features")),
    ]);
  });
}
