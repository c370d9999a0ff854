// The conditions of alerts. Each is an expression for Prometheus, and the same test of what the page has seen.

import type { Facts } from "../answers.js";
import { clocksDiffer, dayUs, secondUs } from "../format.js";
import { growth, labelled, perSecond, quantile, timeUntilFull, total, type Sample, type Stage } from "./samples.js";

/** The state of one node. */
export interface Seen {
  /** Missing if the node is silent. */
  figures?: Facts;
  /** The samples of the last hour. */
  hour: Sample[];
  now: number;
}

export interface Condition {
  expr: string;
  holds(seen: Required<Seen>): boolean;
}

/** A counter, and the values of its last label that count. Metrics are named without `parley_`. */
export type Counter = [metric: string, label?: string, values?: string];

const gauge = ({ figures }: Required<Seen>, metric: string) => total(figures[`parley_${metric}`]);

const samplesOf = ({ hour, now }: Seen, minutes: number) => hour.filter(x => x.time > now - minutes * 60 * secondUs);

/** Returns the selector of a counter's last minutes. */
function range([metric, label, values = ""]: Counter, minutes: number): string {
  const filter = label ? `{${label}${/\W/.test(values) ? "=~" : "="}"${values}"}` : "";
  return `parley_${metric}${filter}[${minutes % 60 ? `${minutes}m` : `${minutes / 60}h`}]`;
}

/** Returns the pattern of a counter's keys in a sample. */
const keys = ([metric, , values]: Counter) => new RegExp(`^parley_${metric}( .*)?${values ? ` (${values})` : ""}$`);

export const either = (...all: Condition[]): Condition =>
  ({ expr: all.map(x => x.expr).join(" or "), holds: seen => all.some(x => x.holds(seen)) });

export const isZero = (metric: string): Condition =>
  ({ expr: `parley_${metric} == 0`, holds: seen => !gauge(seen, metric) });

export const above = (metric: string, limit: number): Condition =>
  ({ expr: `parley_${metric} > ${limit}`, holds: seen => gauge(seen, metric) > limit });

/** The metric has a value for each of its labels, and their sum means nothing. */
export const anyAbove = (metric: string, limit: number): Condition => ({
  expr: `parley_${metric} > ${limit}`,
  holds: ({ figures }) => labelled(figures[`parley_${metric}`]).some(([, value]) => value > limit),
});

/** The metric may be negative. */
export const fartherThan = (metric: string, limit: number): Condition =>
  ({ expr: `abs(parley_${metric}) > ${limit}`, holds: seen => Math.abs(gauge(seen, metric)) > limit });

/** These two metrics have their whole names. Other programs have those of a process too, so the job is named. */
export function shareAbove(used: string, most: string, share: number): Condition {
  const own = (name: string) => name.startsWith("parley_") ? name : `${name}{job="parley"}`;
  return {
    expr: `${own(used)} / ${own(most)} > ${share}`,
    holds: ({ figures }) => total(figures[used]) > share * total(figures[most]),
  };
}

export const grows = (counter: Counter, minutes: number): Condition => ({
  expr: `increase(${range(counter, minutes)}) > 0`,
  holds: seen => growth(samplesOf(seen, minutes), keys(counter)) > 0,
});

/** `limit` is a number per second. */
export const rateAbove = (counter: Counter, minutes: number, limit: number): Condition => ({
  expr: `sum by (instance) (rate(${range(counter, minutes)})) > ${limit}`,
  holds: seen => perSecond(samplesOf(seen, minutes), keys(counter)) > limit,
});

/** The two counters differ in the values of their last label. */
export function growsFaster(one: Counter, other: Counter, minutes: number): Condition {
  const rate = (counter: Counter) => `sum without (${counter[1]}) (rate(${range(counter, minutes)}))`;
  const grown = (seen: Seen, counter: Counter) => growth(samplesOf(seen, minutes), keys(counter));
  return { expr: `${rate(one)} > ${rate(other)}`, holds: seen => grown(seen, one) > grown(seen, other) };
}

export function slowerThan(stage: Stage, share: number, minutes: number, seconds: number): Condition {
  const buckets = range(["stage_duration_seconds_bucket", "stage", stage], minutes);
  return {
    expr: `histogram_quantile(${share}, sum by (instance, le) (rate(${buckets}))) > ${seconds}`,
    holds: seen => (quantile(samplesOf(seen, minutes), stage, share) ?? 0) > seconds * secondUs,
  };
}

/** Prometheus looks back six hours, at bytes and inodes. The page has one hour, and only the bytes. */
export const diskFullWithin = (days: number): Condition => ({
  expr: ["bytes", "inodes"].map(x => `predict_linear(parley_store_free_${x}[6h], ${days} * 86400) < 0`).join(" or "),
  holds: ({ hour }) => (timeUntilFull(hour) ?? Infinity) < days * dayUs,
});

/**
 * The metric is a time, and `period` has the seconds after which it should be renewed. It is overdue after two periods,
 * or after `days` if a node has no period. The condition also holds if a node lacks the metric.
 */
export function overdue(metric: string, period: string, days: number): Condition {
  const [time, scheduled] = [`parley_${metric}`, `(parley_${period} > 0)`];
  return {
    expr: `time() - ${time} > 2 * ${scheduled} or (time() - ${time} > ${days} * 86400 unless ${scheduled})`
      + ` or (parley_build_info unless on (instance) ${time})`,
    holds: seen => seen.now - gauge(seen, metric) * secondUs > (2 * gauge(seen, period) * secondUs || days * dayUs),
  };
}

/** The metric is a time. */
export const inFuture = (metric: string): Condition => ({
  expr: `parley_${metric} - time() > ${clocksDiffer / secondUs}`,
  holds: seen => gauge(seen, metric) * secondUs - seen.now > clocksDiffer,
});

/** The metric has a time for each of its labels. */
export const comesWithin = (metric: string, days: number): Condition => ({
  expr: `parley_${metric} - time() < ${days} * 86400`,
  holds: ({ figures, now }) =>
    labelled(figures[`parley_${metric}`]).some(([, time]) => time * secondUs - now < days * dayUs),
});
