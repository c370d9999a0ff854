// Checks a real node against matrix.txt. PARLEY_ROWS is a regular expression that selects rows by name.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { suite } from "../../../web/test/suite.js";
import { callers, pairKeys } from "./callers.js";
import { deadCitations } from "./citations.js";
import { Deployment } from "./deployment.js";
import { HttpClient } from "./http_client.js";
import { Probe, type Result } from "./probe.js";
import { bodyFields, routes } from "./routes.js";
import { samples } from "./samples.js";
import { Scene } from "./scene.js";
import { readTable, scopeSets } from "./table.js";
import { allScopes } from "./values.js";

const rows = readTable();
const [plain, withJwt] = await Promise.all([Deployment.start(false), Deployment.start(true)]);
const probes = [...callers, ...pairKeys(rows.flatMap(scopeSets))].flatMap(caller =>
  (caller.transports ?? ["http", "json", "capnp"] as const)
    .map(transport => new Probe(caller.needsJwt ? withJwt : plain, caller, transport)));

/** Runs 24 at a time, because each may need one of the deployment's 32 room types. */
async function forEachProbe(run: (probe: Probe) => Promise<void>): Promise<void> {
  const queue = probes.values();
  await Promise.all(Array.from({ length: 24 }, async () => {
    for (const probe of queue)
      await run(probe);
  }));
}

function requestsOfSchema(): string[] {
  const schema = readFileSync("../schema/client.capnp", "utf8");
  const union = /^struct ClientFrame\b.*?^ {2}union\b(.*?)^ {2}\}/ms.exec(schema);
  return [...union![1]!.matchAll(/^ +(\w+) +@\d+/gm)]
    .map(([, name]) => name!.replace(/[A-Z]/g, x => `_${x.toLowerCase()}`)).filter(x => x !== "none");
}

const distinct = (names: (string | undefined)[]) => [...new Set(names)].filter(Boolean).sort();

/** Fails with one line for each problem, followed by the places that have it. */
function assertNone(found: [problem: string, place: string][]): void {
  const lines = distinct(found.map(([problem]) => problem)).map(problem =>
    `${problem}: ${distinct(found.map(x => x[0] === problem ? x[1] : "")).join("; ")}`);
  assert.ok(!lines.length, ["", ...lines].join("\n"));
}

suite("access matrix", () => Promise.all([plain.node.remove(), withJwt.node.remove()]), () => {
  const unexplained: [string, string][] = [];
  const counts = { cases: 0, refusals: 0 };

  test("every request has a row", () =>
    assert.deepEqual(distinct(rows.map(x => x.request)), distinct(requestsOfSchema())));

  test("every route has a row", () => assert.deepEqual(distinct(rows.map(x => x.route)), distinct(routes)));

  test("every field that the reference reserves for backends has a row", () => {
    const reserved = /needs an API key|needs the scope|Only backends|Only an unbound key/;
    assertNone(rows.flatMap(({ request, route }) => Object.entries(request && route && bodyFields(route) || {})
      .filter(([field, x]) => reserved.test(x.description ?? "") && !(`${request} ${field}` in samples))
      .map(([field]): [string, string] => [request!, field])));
  });

  test("every sample has a row, and every column has a caller", () => {
    assert.deepEqual(Object.keys(samples).filter(name => !rows.some(x => x.name === name)), []);
    assert.deepEqual(distinct(rows.flatMap(x => Object.keys(x.cells))), distinct(callers.map(x => x.column)));
  });

  test("the cited pages and sections exist", () =>
    assert.deepEqual(deadCitations("../tests/node/access/matrix.txt"), []));

  for (const row of rows.filter(x => new RegExp(process.env.PARLEY_ROWS ?? "").test(x.name)))
    test(row.name, async () => {
      const mismatches: [string, string][] = [];
      await forEachProbe(async probe => {
        const { column, name } = probe.caller;
        const { outcome, mismatch } =
          await probe.run(row).catch((error: Error): Result => ({ mismatch: `setup failed: ${error.message}` }));
        if (mismatch)
          mismatches.push([`${row.name} [${column}] ${mismatch}`, `${name} over ${probe.transport}`]);
        if (outcome?.code === "forbidden" && /^(not allowed)?$/.test(outcome.text ?? ""))
          unexplained.push([`no reason for ${row.name}`, column]);
        counts.cases += Number(!!outcome);
        counts.refusals += Number(!!outcome && outcome.code !== "ok");
      });
      assertNone(mismatches);
    });

  test("the monitoring port accepts only the scope webhooks, and only for webhooks", async () => {
    const scene = new Scene(plain, "", "owner");
    const accepted = async ({ bearer }: { bearer?: string }) => Promise.all(["webhooks", "users"].map(async path =>
      (await new HttpClient(plain.monitoringPort, { bearer }).ask(`GET /v1/${path}`)).code === "ok"));
    assert.deepEqual(await accepted({ bearer: plain.secret("admin.key") }), [true, true]);
    for (const scope of allScopes)
      assert.deepEqual(await accepted(await scene.key([scope])), [scope === "webhooks", false], scope);
    for (const credential of [{}, scene.serviceToken, await scene.newDevice(await scene.owner())])
      assert.deepEqual(await accepted(credential), [false, false]);
  });

  test("every forbidden has a reason", t => {
    t.diagnostic(`${rows.length} rows, ${counts.cases} cases, of which ${counts.refusals} are refusals`);
    assertNone(unexplained);
  });
});
