import { Fragment, h } from "preact";

import { useStore } from "../../../chat/src/ui/hooks.js";
import { lastSeconds, watched } from "../figures/monitor.js";
import { quantile, stageNames, type Sample } from "../figures/samples.js";
import { slowestStage } from "../figures/slowest.js";
import { duration } from "../format.js";
import type { Route } from "../route.js";
import { Choice, Heading, Section } from "../ui/parts.js";
import { Plot } from "../ui/plot.js";
import { Table } from "../ui/table.js";
import { Stalls } from "./stalls.js";

export function Latency({ query }: Route) {
  const all = useStore(watched);
  const seen = { ...all, samples: all.samples.filter(x => !query.node || String(x.node) === query.node) };
  const minute = lastSeconds(seen, 60);
  const { slow, text } = slowestStage(minute);
  const seconds = { "15m": 900, "1h": 3600 }[query.over ?? ""] ?? 300;
  return <>
    <Heading title="Latency">
      <Choice name="node" label="Node"
        options={[["", "All nodes"], ...all.nodes.map((x): [string, string] => [String(x), `Node ${x}`])]} />
      <Choice name="over" label="Time" options={[["", "5 minutes"], ["15m", "15 minutes"], ["1h", "1 hour"]]} />
    </Heading>
    {minute.length > 0 ? <p class={slow ? "notice" : "good"}>{text}</p> : <p class="dim">No figure is current.</p>}
    <div class="plots">
      {stageNames.map(stage => {
        const at = (share: number) => (samples: Sample[]) => quantile(samples, stage, share);
        return <Plot key={stage} title={stage} of={seen} seconds={seconds} series={{ p50: at(0.5), p99: at(0.99) }}
          format={duration} />;
      })}
    </div>
    <Section title="p99 in the last minute">
      <Table label="p99 by node" rows={all.nodes} columns={[
        { title: "Node", cell: node => node },
        ...stageNames.map(stage => ({ title: stage, number: true, cell: (node: number) => {
          const p99 = quantile(lastSeconds(all, 60).filter(x => x.node === node), stage, 0.99);
          return p99 === undefined ? "–" : duration(p99);
        } })),
      ]} />
      <small>The page collects these figures while it is open and visible.</small>
    </Section>
    <Stalls only={query.node} />
  </>;
}
