// Checks a real node against operators.txt. PARLEY_ROWS is a regular expression that selects rows by their call.

import assert from "node:assert/strict";
import { test } from "node:test";

import { suite } from "../../../web/test/suite.js";
import { deadCitations } from "./citations.js";
import { callers, type Caller } from "./operators/callers.js";
import { callCommand, callRoute } from "./operators/calls.js";
import { commandsWithoutRow, listedRoutesWithoutRow, parsedRoutesWithoutRow } from "./operators/coverage.js";
import { Site } from "./operators/site.js";
import { differences, readState } from "./operators/state.js";
import {
  expectedVerdicts, isAllowed, isRefused, isUnknownKey, readTable, tableFile, type Row,
} from "./operators/table.js";
import { untilNoBackupRuns, Values } from "./operators/values.js";

const rows = readTable();
const selected = rows.filter(x => new RegExp(process.env.PARLEY_ROWS ?? "").test(x.call));
const [site, devSite] = await Promise.all([Site.start(), Site.start(true)]);
const siteOf = (row: Row) => row.isRoute && row.call.includes(" dev/") ? devSite : site;

const callersOf = (row: Row, which: typeof isAllowed) =>
  callers.filter(x => which(row, x.column) && (row.isRoute || !x.onlyHttp));

const onlyReads = (row: Row) => isAllowed(row, "view") || row.call.startsWith("GET ");

let calls = 0;

/** Returns a line if the outcome is not the row's. */
async function check(row: Row, caller: Caller, call: string, query = ""): Promise<string[]> {
  const at = siteOf(row);
  const key = await caller.key(at);
  const { verdict, text } = await (row.isRoute ? callRoute(at, key, call, query) : callCommand(at, key, call));
  const expected: string[] = expectedVerdicts(row, caller.column);
  ++calls;
  const who = `${caller.name}${query && ` with ${query}`}`;
  return expected.includes(verdict) ? []
    : [`${row.call} [${who}]: expected ${expected.join(" or ")}, got ${verdict} ${text}`];
}

const assertNone = (lines: string[]) => assert.ok(!lines.length, ["", ...lines].join("\n"));

// All refusals use one set of values. They come before all other calls, so no background work changes the state.
const untouched = new Values(site);
for (const row of rows)
  await untouched.fill(row.call);
for (const caller of callers)
  await Promise.all([caller.key(site), caller.key(devSite)]);
let state = await readState(site, untouched);

/** Returns a line for each part of the state that has changed since the last call. */
async function changes(): Promise<string[]> {
  const before = state;
  state = await readState(site, untouched);
  return differences(before, state).map(x => `a refused call changed ${x}`);
}

async function end(): Promise<void> {
  untouched.close();
  await Promise.all([site.remove(), devSite.remove()]);
}

suite("operator matrix", end, () => {
  test("every command has a row", async () => assertNone(await commandsWithoutRow(site, rows)));

  test("every route has a row", async () =>
    assertNone([...listedRoutesWithoutRow(rows), ...await parsedRoutesWithoutRow(site, rows, untouched)]));

  test("every column has a caller", () =>
    assert.deepEqual(new Set(rows.flatMap(x => Object.keys(x.cells))), new Set(callers.map(x => x.column))));

  test("the cited pages and sections exist", () => assertNone(deadCitations(tableFile)));

  test("parleyctl stops at a key that is not accepted", async () => {
    const queue = selected.filter(x => !x.isRoute).flatMap((row, turn) => callersOf(row, isUnknownKey)
      .filter((_, i, all) => process.env.PARLEY_EVERY_KEY || i === turn % all.length)
      .map(caller => ({ row, caller }))).values();
    const mismatches: string[] = [];
    await Promise.all(Array.from({ length: 20 }, async () => { // The admin port takes 32 connections.
      for (const { row, caller } of queue)
        mismatches.push(...await check(row, caller, await untouched.fill(row.call)));
    }));
    assertNone([...mismatches, ...await changes()]);
  });

  for (const row of selected.filter(x => callersOf(x, isRefused).length))
    test(`refuses ${row.call}`, async () => {
      const call = await untouched.fill(row.call);
      const mismatches = await Promise.all(callersOf(row, isRefused).map(async caller => {
        if (row.isRoute)
          return [...await check(row, caller, call), ...await check(row, caller, call, "at=1")];
        return isUnknownKey(row, caller.column) ? [] : check(row, caller, call);
      }));
      assertNone([...mismatches.flat(), ...onlyReads(row) ? [] : await changes()]);
    });

  test("no refused call has changed anything later", async () => assertNone(await changes()));

  for (const row of selected.filter(x => callersOf(x, isAllowed).length))
    test(`allows ${row.call}`, async () => {
      const allowed = callersOf(row, isAllowed);
      const mismatches: string[] = [];
      const run = async (caller: Caller) => {
        const values = new Values(siteOf(row));
        mismatches.push(...await check(row, caller, await values.fill(row.call)).finally(() => values.close()));
      };
      if (onlyReads(row))
        await Promise.all(allowed.map(run));
      else
        for (const caller of allowed)
          await run(caller).then(() => untilNoBackupRuns(site));
      assertNone(mismatches);
    });

  test("some calls were made", t => {
    t.diagnostic(`${selected.length} rows, ${callers.length} callers, ${calls} calls`);
    assert.ok(calls);
  });
});
