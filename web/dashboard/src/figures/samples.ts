// The figures of the nodes over time. Counters and histograms only grow, so a sample keeps their differences.

import type { Facts, Value } from "../answers.js";

/** The stages of a message in their order, with the part of a system that each one depends on. */
export const stages = {
  decode: "the I/O threads",
  wait: "the cores, or one busy room",
  journal: "the disk, or the number of writes",
  sync: "the disk",
  push: "the cores",
  ack: "the clients or their network",
  answer: "all stages up to the sync, and the other replicas",
};

export type Stage = keyof typeof stages;
export const stageNames = Object.keys(stages) as Stage[];

/** The counts of durations up to each bound in microseconds, in ascending order. */
export type Histogram = [bound: number, count: number][];

/** One node between two polls. */
export interface Sample {
  node: number;
  time: number;
  seconds: number;
  /** The growth of each counter. Labels follow its name after a blank. */
  grown: Record<string, number>;
  stages: Partial<Record<Stage, Histogram>>;
  /** The age in microseconds of the oldest work that is still in a stage. Histograms have only finished work. */
  unfinished: Partial<Record<Stage, number>>;
  stuckRequests: number;
  connections: number;
  freeBytes: number;
}

export interface Reading { time: number; figures: Facts }

/** Returns the numbers of a metric by their labels. A metric without labels has the label "". */
export function labelled(metric: Value | undefined): [labels: string, value: number][] {
  const entries = typeof metric === "object" && metric ? Object.entries(metric) : [["", metric]];
  return entries.filter((entry): entry is [string, number] => typeof entry[1] === "number");
}

export function total(metric: Value | undefined): number {
  return labelled(metric).reduce((sum, [, value]) => sum + value, 0);
}

function grownCounters(before: Facts, after: Facts): Sample["grown"] {
  return Object.fromEntries(Object.keys(after).filter(name => name.endsWith("_total")).flatMap(name => {
    const old = new Map(labelled(before[name]));
    return labelled(after[name]).map(([labels, value]) => [`${name} ${labels}`.trim(), value - (old.get(labels) ?? 0)]);
  }).filter(([, growth]) => growth !== 0)) as Sample["grown"];
}

function grownStage(before: Facts, after: Facts, stage: Stage): Histogram {
  const buckets = (of: Facts) => labelled((of.parley_stage_duration_seconds as Facts | undefined)?.[stage]);
  const old = new Map(buckets(before));
  return buckets(after).map(([bound, count]): Histogram[0] => [Number(bound), count - (old.get(bound) ?? 0)])
    .filter(([bound]) => bound > 0).sort(([a], [b]) => a - b);
}

/** Returns nothing if the node has restarted between the two. */
export function sampleBetween(node: number, before: Reading, after: Reading): Sample | undefined {
  const grown = grownCounters(before.figures, after.figures);
  if (Object.values(grown).some(growth => growth < 0))
    return undefined;
  const histograms = stageNames.map(stage => [stage, grownStage(before.figures, after.figures, stage)] as const);
  return {
    node,
    time: after.time,
    seconds: (after.time - before.time) / 1e6,
    grown,
    stages: Object.fromEntries(histograms.filter(([, histogram]) => histogram.at(-1)?.[1])),
    unfinished: {
      sync: total(after.figures.parley_journal_oldest_seconds) * 1e6,
      answer: total(after.figures.parley_requests_oldest_seconds) * 1e6,
    },
    stuckRequests: total(after.figures.parley_requests_stuck),
    connections: total(after.figures.parley_connections),
    freeBytes: total(after.figures.parley_store_free_bytes),
  };
}

export function byNode(samples: Sample[]): Sample[][] {
  return [...new Set(samples.map(x => x.node))].map(node => samples.filter(x => x.node === node));
}

const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);

/** Adds up the growth of the counters whose name and labels match. */
export function growth(samples: Sample[], name: RegExp): number {
  return sum(samples.flatMap(x => Object.entries(x.grown).filter(([key]) => name.test(key)).map(([, value]) => value)));
}

/** Adds up the rates of the nodes. */
export function perSecond(samples: Sample[], name: RegExp): number {
  return sum(byNode(samples).map(own => growth(own, name) / sum(own.map(x => x.seconds))));
}

export function connections(samples: Sample[]): number {
  return sum(byNode(samples).map(own => own.at(-1)!.connections));
}

export function stuckRequests(samples: Sample[]): number {
  return sum(byNode(samples).map(own => own.at(-1)!.stuckRequests));
}

/** Interpolates within a bucket, as Prometheus does. Returns nothing if no message has passed the stage. */
export function quantile(samples: Sample[], stage: Stage, share: number): number | undefined {
  const all = samples.flatMap(x => x.stages[stage] ? [x.stages[stage]] : []);
  const merged = all[0]?.map(([bound], i) => [bound, sum(all.map(histogram => histogram[i]![1]))] as const);
  if (!merged)
    return undefined;
  const rank = share * merged.at(-1)![1];
  const at = merged.findIndex(([, count]) => count >= rank);
  const [[low, below], [high, upTo]] = [merged[at - 1] ?? [0, 0], merged[at]!];
  return low + (high - low) * (rank - below) / (upTo - below);
}

/** Returns the microseconds until a node's disk is full, if it has lost space for five minutes or longer. */
export function timeUntilFull(own: Sample[]): number | undefined {
  const [first, last] = [own[0], own.at(-1)];
  if (!first || !last || last.time - first.time < 300e6 || last.freeBytes >= first.freeBytes)
    return undefined;
  return last.freeBytes * (last.time - first.time) / (first.freeBytes - last.freeBytes);
}
