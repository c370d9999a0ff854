import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import type { Facts } from "../src/answers.js";
import { alertsOf, rules } from "../src/figures/alerts.js";
import { perSecond, quantile, sampleBetween, timeUntilFull, type Sample, type Stage } from "../src/figures/samples.js";
import { slowestStage } from "../src/figures/slowest.js";
import { command } from "../src/format.js";

/** Ten seconds in which 100 messages took up to so many microseconds at each stage. */
function sample(node: number, took: Partial<Record<Stage, number>>, more: Facts = {}): Sample {
  const buckets = (us: number) => Object.fromEntries([1e3, 1e5, 2e5, 4e5].map(x => [x, x >= us ? 100 : 0]));
  const stages = Object.fromEntries(Object.entries(took).map(([stage, us]) => [stage, buckets(us)]));
  return sampleBetween(node, { time: 0, figures: {} },
    { time: 10e6, figures: { parley_stage_duration_seconds: stages, ...more } })!;
}

test("quantiles and rates cover all nodes", () => {
  const samples = [1e3, 4e5].map((sync, i) => sample(i + 1, { sync }, { parley_messages_stored_total: 100 }));
  assert.deepEqual([0.25, 0.75].map(share => quantile(samples, "sync", share)), [500, 3e5]);
  assert.equal(quantile(samples, "ack", 0.5), undefined);
  assert.equal(perSecond([...samples, ...samples], /stored/), 20);
});

test("a restart gives no sample", () => {
  const reading = (count: number) => ({ time: count, figures: { process_cpu_seconds_total: count } });
  assert.equal(sampleBetween(1, reading(9), reading(2)), undefined);
});

test("a slow disk is named, and not the stages that wait for it", () => {
  const quick = sample(1, { sync: 1e3, wait: 1e3 });
  assert.match(slowestStage([quick, sample(2, { sync: 2e5, journal: 4e5, answer: 4e5 })]).text, /is sync on node 2/);
  assert.match(slowestStage([quick, sample(2, { sync: 1e3, wait: 4e5 })]).text, /is wait on node 2/);
  assert.match(slowestStage([quick, sample(2, { ack: 4e5 })]).text, /is ack on node 2.* clients/);
  assert.equal(slowestStage([quick]).slow, false);
});

test("the time until a disk is full needs five minutes of samples", () => {
  const at = (time: number, freeBytes: number) => ({ ...sample(1, {}), time, freeBytes });
  assert.equal(timeUntilFull([at(0, 110), at(300e6, 100)]), 3000e6);
  assert.equal(timeUntilFull([at(0, 110), at(299e6, 100)]), undefined);
});

test("the page knows each alert of Prometheus", () => {
  const names = readFileSync("../docs/monitoring/alerts.yml", "utf8").match(/(?<=- alert: )\w+/g);
  assert.deepEqual(["ParleyNodeDown", ...Object.keys(rules)], names);
});

test("nodes with the same trouble share an alert, and a silent node comes first", () => {
  const seen = (figures?: Facts) => ({ figures, recent: [], hour: [], now: 1e15 });
  const well = { parley_ready: 1, parley_store_writable: 1 };
  assert.deepEqual(alertsOf(new Map([[1, seen(well)], [2, seen(well)], [3, seen()]])).map(x => x.text),
    ["Node 3: no answer.", "Nodes 1, 2: there is no backup of the last two days."]);
});

test("a shell reads a shown command as its words", () => {
  const hostile = "a b'; echo $(id) \"c\"";
  const shown = command(["lock", hostile, "", false, 0]).replace("parleyctl", "printf '%s\\n'");
  assert.equal(execFileSync("sh", ["-c", shown], { encoding: "utf8" }), `lock\n${hostile}\n0\n`);
});
