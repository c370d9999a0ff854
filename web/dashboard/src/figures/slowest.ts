import { count, duration } from "../format.js";
import { byNode, quantile, stages, stuckRequests, type Sample, type Stage } from "./samples.js";

/** People notice no stage below this. */
const slowUs = 100_000;

/** Unfinished work is reported from this age on, as the node does. */
const stuckUs = 1_000_000;

/** `answer` spans other stages, and `ack` is not the node's time. */
const ownStages: Stage[] = ["decode", "wait", "journal", "sync", "push"];

interface Timing { node: number; stage: Stage; p99: number }

function timings(samples: Sample[], of: Stage[]): Timing[] {
  return byNode(samples)
    .flatMap(own => of.map(stage => ({ node: own[0]!.node, stage, p99: quantile(own, stage, 0.99) ?? 0 })))
    .sort((a, b) => b.p99 - a.p99);
}

/** Names the oldest work that has not finished, by each node's last sample. Answers wait for a stuck sync. */
function stuckStage(samples: Sample[]): string | undefined {
  const last = byNode(samples).map(own => own.at(-1)!);
  const [oldest] = (["sync", "answer"] as const).flatMap(stage => last
    .map(x => ({ node: x.node, stage, age: x.unfinished[stage] ?? 0 }))
    .filter(x => x.age >= stuckUs).sort((a, b) => b.age - a.age));
  if (!oldest)
    return undefined;
  const waiting = stuckRequests(samples);
  return `The slow stage is ${oldest.stage} on node ${oldest.node}: `
    + `${oldest.stage === "sync" ? "a write" : "a request"} has not finished for ${duration(oldest.age)}. `
    + `It depends on ${stages[oldest.stage]}.${waiting > 0 ? ` Stuck requests: ${count(waiting)}.` : ""}`;
}

/** Names the stage and the node at which messages lose their time. */
export function slowestStage(samples: Sample[]): { slow: boolean; text: string } {
  const stuck = stuckStage(samples);
  if (stuck)
    return { slow: true, text: stuck };
  const [worst] = timings(samples, ownStages);
  if (!worst?.p99)
    return { slow: false, text: "No message has passed in this time." };
  // Other stages wait for a slow disk, up to several of its syncs.
  const sync = timings(samples, ["sync"]).filter(x => 4 * x.p99 >= worst.p99);
  const cause = [...sync, worst, ...timings(samples, ["answer"]), ...timings(samples, ["ack"])]
    .find(x => x.p99 >= slowUs);
  return cause
    ? { slow: true, text: `The slow stage is ${cause.stage} on node ${cause.node}: its p99 is ${duration(cause.p99)}. `
      + `It depends on ${stages[cause.stage]}.` }
    : { slow: false, text: `No stage is slow. The longest is ${worst.stage}, with a p99 of ${duration(worst.p99)}.` };
}
