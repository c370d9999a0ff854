// Holds docs/build/clients.md to the scenarios and to a node.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { startJwtNode, User } from "../../../web/test/users.js";
import { write } from "../scenario.js";
import { scenarios } from "../scenarios/all.js";

const manual = readFileSync("../docs/build/clients.md", "utf8");

test("each rule has a scenario, and each scenario a rule", () => {
  const rules = [...manual.matchAll(/^- \*\*([A-Z]\d+)\./gm)].map(([, rule]) => rule);
  assert.deepEqual([...new Set(scenarios.map(x => x.rule))].sort(), rules.sort());
});

test("the test vectors are the ids that a node gives", async t => {
  const node = await startJwtNode();
  t.after(() => node.remove());
  const vectors = [...manual.matchAll(/^\| `(\w+)`(?:, `(\w+)`)? \| `(\w{32})` \|$/gm)];
  assert.equal(vectors.length, 6);
  for (const [, name, other, id] of vectors) {
    const user = await User.create(node, name!.toLowerCase());
    assert.equal(id, other ? (await write(user, { name: other }, "hello")).conversation
      : (await user.http<{ user_id: string }>("GET", `users/@${name}`)).user_id);
  }
});
