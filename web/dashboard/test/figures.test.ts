import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { alertsFile, alertsPath, referencePage, referencePath } from "../generator/alerts_file.js";
import type { Facts } from "../src/answers.js";
import { alertsOf } from "../src/figures/alerts.js";
import { rules } from "../src/figures/rules.js";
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

test("work that has not finished is slow, though no histogram has it", () => {
  const quick = sample(1, { sync: 1e3 });
  const waiting = sample(1, { sync: 1e3 }, { parley_requests_oldest_seconds: 9, parley_requests_stuck: 40 });
  const hung = sample(2, {}, { parley_journal_oldest_seconds: 8 });
  assert.match(slowestStage([waiting]).text, /is answer on node 1: a request has not finished for 9.* requests: 40/);
  assert.match(slowestStage([waiting, hung]).text, /is sync on node 2: a write has not finished for 8/);
  assert.equal(slowestStage([hung]).slow, true);
  assert.equal(slowestStage([waiting, quick]).slow, false);
});

test("the time until a disk is full needs five minutes of samples", () => {
  const at = (time: number, freeBytes: number) => ({ ...sample(1, {}), time, freeBytes });
  assert.equal(timeUntilFull([at(0, 110), at(300e6, 100)]), 3000e6);
  assert.equal(timeUntilFull([at(0, 110), at(299e6, 100)]), undefined);
});

test("the page knows each alert of Prometheus", () => {
  const text = readFileSync(alertsPath, "utf8");
  assert.deepEqual(Object.keys(rules), text.match(/(?<=- alert: )\w+/g));
  assert.equal(text, alertsFile(), `${alertsPath} is out of date: run \`npm run generate\` in web/`);
  const page = readFileSync(referencePath, "utf8");
  assert.equal(page, referencePage(), `${referencePath} is out of date: run \`npm run generate\` in web/`);
});

test("a backup is old after two periods of the schedule, and if its time is in the future", () => {
  const now = 1e15;
  const textsFor = (hoursAgo: number, everyHours: number) => alertsOf(new Map([[1, { hour: [], now, figures: {
    parley_ready: 1, parley_store_writable: 1, parley_backup_every_seconds: everyHours * 3600,
    parley_backup_last_timestamp_seconds: now / 1e6 - hoursAgo * 3600,
  } }]])).map(x => x.text);
  assert.deepEqual([textsFor(11, 6), textsFor(47, 0), textsFor(200, 168)], [[], [], []]);
  assert.deepEqual(textsFor(13, 6), ["Node 1: there is no backup of the last 12 h."]);
  assert.deepEqual(textsFor(-1, 6), ["Node 1: the time of the newest backup is in the future."]);
});

test("each alert fires in the page for its own trouble, and for no other", () => {
  const now = 1e15;
  const well = { parley_ready: 1, parley_store_writable: 1, parley_backup_last_timestamp_seconds: now / 1e6 };
  const firing = (figures: Facts | undefined, hour: Sample[] = []) =>
    alertsOf(new Map([[1, { figures: figures && { ...well, ...figures }, hour, now }]])).map(x => x.name);
  const grown = (figures: Facts, minutesAgo = 0) =>
    firing({}, [{ ...sample(1, {}, figures), time: now - minutesAgo * 60e6 }]);
  const free = (time: number, freeBytes: number) => ({ ...sample(1, {}), time, freeBytes });
  const found = {
    ParleyNodeDown: firing(undefined),
    ParleyNotReady: firing({ parley_ready: 0 }),
    ParleyCannotWrite: firing({ parley_store_writable: 0 }),
    ParleyDiskFails: grown({ parley_requests_refused_total: { storage_failed: 1 } }, 9),
    ParleyActorCrashed: grown({ parley_actor_crashes_total: 1 }, 9),
    ParleyDiskFillsUp: firing({}, [free(now - 300e6, 110), free(now, 100)]),
    ParleyAnswersSlowly: grown({ parley_stage_duration_seconds: { answer: { 1e6: 0, 2e6: 100 } } }),
    ParleyOverloaded: grown({ parley_requests_refused_total: { overloaded: 6, no_credit: 6 } }),
    ParleyFewFilesLeft: firing({ process_open_fds: 95, process_max_fds: 100 }),
    ParleyJobStalled: firing({ parley_jobs_stalled_seconds: { erase: 901, wipe: 0 } }),
    ParleyBackupOld: firing({ parley_backup_last_timestamp_seconds: now / 1e6 - 3 * 86_400 }),
    ParleyBackupNotVerified: firing({ parley_backup_verify_failed: 1 }),
    ParleyBackupFailed: firing({ parley_backup_failed: 1 }),
    ParleyBackupLags: firing({ parley_backup_lag_seconds: 61 }),
    ParleyRestoreUndecided: firing({ parley_restore_undecided: 1 }),
    ParleyRestoreUnreviewed: firing({ parley_restore_unreviewed: 1 }),
    ParleySettingsDiffer: firing({ parley_settings_differ: 1 }),
    ParleyUploadsRefused: firing({ parley_uploads_refused: 1 }),
    ParleyUnfitToLead: firing({ parley_unfit_to_lead: 1 }),
    ParleyCertificateEnds: firing({ parley_certificate_expires_timestamp_seconds: { clients: now / 1e6 + 86_400 } }),
    ParleyKeyExpires: firing({ parley_key_expires_timestamp_seconds: { api: now / 1e6 + 86_400 } }),
    ParleyWithoutLeader: firing({ parley_groups_without_leader: 2 }),
    ParleyElectionsFrequent: grown({ parley_elections_total: 600 }),
    ParleyReplicaLags: firing({ parley_replica_lag_entries: 1001 }),
    ParleyLinkBroken: firing({ parley_links_broken: 1 }),
    ParleyClockSkew: firing({ parley_clock_skew_seconds: -31 }),
    ParleyFilesMissing: firing({ parley_files_missing: 1 }),
    ParleyFilesLost: firing({ parley_files_lost: 1 }),
    ParleyBucketFails: grown({ parley_files_bucket_failures_total: 1 }),
    ParleyWebhookBehind: firing({ parley_webhook_oldest_seconds: 301 }),
    ParleyWebhookRefuses: grown({ parley_webhook_events_total: { refused: 1 } }, 59),
    ParleyWebhookEventsLost: grown({ parley_webhook_events_total: { lost: 1 } }, 59),
    ParleyBeforeSendFails: grown({ parley_before_send_total: { failed_open: 1 } }),
    ParleyPushPaused: firing({ parley_push_lanes_paused: { ios: 1 } }),
    ParleyPushWaiting: firing({ parley_push_oldest_seconds: 61 }),
    ParleyPushRefused: grown({ parley_push_results_total: { "ios refused": 2, "ios sent": 1 } }),
  };
  assert.deepEqual(found, Object.fromEntries(Object.keys(rules).map(name => [name, [name]])));
  assert.deepEqual(grown({ parley_files_bucket_failures_total: 1 }, 6), []);
  assert.deepEqual(firing({ parley_jobs_stalled_seconds: { erase: 900, wipe: 900 } }), []);
  assert.deepEqual(grown({ parley_push_results_total: { "ios refused": 2, "ios sent": 2 } }), []);
});

test("nodes with the same trouble share an alert, and a silent node comes first", () => {
  const seen = (figures?: Facts) => ({ figures, hour: [], now: 1e15 });
  const well = { parley_ready: 1, parley_store_writable: 1 };
  assert.deepEqual(alertsOf(new Map([[1, seen(well)], [2, seen(well)], [3, seen()]])).map(x => x.text),
    ["Node 3: no answer.", "Nodes 1, 2: there is no backup of the last two days."]);
});

test("a shell reads a shown command as its words", () => {
  const hostile = "a b'; echo $(id) \"c\"";
  const shown = command(["lock", hostile, "", false, 0]).replace("parleyctl", "printf '%s\\n'");
  assert.equal(execFileSync("sh", ["-c", shown], { encoding: "utf8" }), `lock\n${hostile}\n0\n`);
});
