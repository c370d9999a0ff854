// Checks which accesses a change ends, and which it leaves.

import assert from "node:assert/strict";
import type { TestContext } from "node:test";

import { eventually } from "../../../../web/test/wait.js";
import { basicAccesses, type Access } from "./accesses.js";
import type { Tenant } from "./tenant.js";

/** A socket can break before its `closing` frame arrives, which is "closed". */
export const loginEnded = ["closed", "revoked", "locked", "wrong_credentials"];

interface Expectation {
  ends: Access[];
  stays: Access[];
  /** Further error codes that count as an end. */
  codes?: string[];
}

/** The accesses whose outcome is none of these codes. */
const deviating = async (accesses: Access[], codes: string[]) => (await Promise.all(accesses.map(async x => {
  const { code } = await x.use();
  return codes.includes(code) ? [] : `${x.name}: ${code}`;
}))).flat();

const ended = (access: Access, codes: string[]) =>
  eventually(async () => assert.deepEqual(await deviating([access], codes), []));

/** Returns once the nodes have checked their open connections again, as the end of a newly removed key shows. */
async function nextRecheck(t: Tenant): Promise<void> {
  const key = await t.addKey();
  const accesses = await basicAccesses(t, "a removed key", { bearer: key.bearer });
  await t.removeKey(key);
  await Promise.all(accesses.map(x => ended(x, loginEnded)));
}

/** Prints the delays, counted from the answer to the change. */
export async function expectRevoked(context: TestContext, t: Tenant, { ends, stays, codes = [] }: Expectation,
  change: () => Promise<unknown>): Promise<void> {
  const accepted = [...loginEnded, ...codes];
  assert.deepEqual(await deviating([...ends, ...stays], ["ok"]), []);
  await change();
  const [start, delays] = [performance.now(), new Map<string, string>()];
  await Promise.allSettled(ends.map(async x => {
    await ended(x, accepted);
    delays.set(x.name.replace(/ (by|of|at) .*/, ""), ((performance.now() - start) / 1000).toFixed(1));
  }));
  context.diagnostic(`longest delays: ${[...delays].map(([kind, seconds]) => `${kind} ${seconds} s`).join(", ")}`);
  await nextRecheck(t);
  const wrong = [...(await deviating(ends, accepted)).map(x => `must end: ${x}`),
    ...(await deviating(stays, ["ok"])).map(x => `must stay: ${x}`)];
  assert.ok(!wrong.length, ["", ...wrong].join("\n"));
}
