import { duration } from "../format.js";
import { byNode, quantile, stages, type Sample, type Stage } from "./samples.js";

/** People notice no stage below this. */
const slowUs = 100_000;

/** `answer` spans other stages, and `ack` is not the node's time. */
const ownStages: Stage[] = ["decode", "wait", "journal", "sync", "push"];

interface Timing { node: number; stage: Stage; p99: number }

function timings(samples: Sample[], of: Stage[]): Timing[] {
  return byNode(samples)
    .flatMap(own => of.map(stage => ({ node: own[0]!.node, stage, p99: quantile(own, stage, 0.99) ?? 0 })))
    .sort((a, b) => b.p99 - a.p99);
}

/** Names the stage and the node at which messages lose their time. */
export function slowestStage(samples: Sample[]): { slow: boolean; text: string } {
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
