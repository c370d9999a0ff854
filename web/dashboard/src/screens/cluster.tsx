import { Fragment, h } from "preact";

import type { Cluster as Answer, ClusterNode, Group } from "../answers.js";
import { call, url } from "../api.js";
import { useAnswer } from "../loading.js";
import { queryOf } from "../route.js";
import { Action, useMayAct, type Deed } from "../ui/action.js";
import { Heading, Section, Show, State, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

const marks = {
  leads: "leads",
  holds: "holds a replica",
  comes: "is getting a replica",
  goes: "is giving up a replica",
  lacks: "is unreachable, or lacks files",
};

const isUp = (x: ClusterNode, cluster: Answer) => x.linked || x.node === cluster.asked;

function markOf(group: Group, x: ClusterNode, cluster: Answer): keyof typeof marks | undefined {
  const [isWanted, votes] = [group.wanted.includes(x.node), group.voters.includes(x.node)];
  if (!isWanted && !votes)
    return undefined;
  if (!isUp(x, cluster) || group.files.some(files => files.node === x.node && files.missing + files.lost > 0))
    return "lacks";
  return group.leader === x.node ? "leads" : !isWanted ? "goes" : votes ? "holds" : "comes";
}

function troublesOf({ node, health }: ClusterNode): string[] {
  const links = health?.broken_links.filter(other => other > node) ?? [];
  return [
    ...health?.trouble ? [`Node ${node} is unfit to lead: ${health.trouble}.`] : [],
    ...links.map(other => `The link between nodes ${node} and ${other} is broken. Other nodes relay it.`),
  ];
}

export function Cluster() {
  const found = useAnswer<Answer>("cluster", true);
  const isCluster = !!found.value?.nodes.length;
  return <>
    <Heading title="Cluster">{isCluster && <Changes />}</Heading>
    <Show of={found}>{cluster => !isCluster ? <p class="dim">This node is on its own.</p> : <>
      <Trouble text={cluster.nobody > 0 && `${cluster.nobody} groups have no leader.`} />
      {cluster.moving > 0 && <p class="notice">{cluster.moving} replicas are not yet where they shall be.</p>}
      {Object.entries(cluster.exposed).map(([zone, groups]) =>
        <p key={zone} class="notice">The loss of zone {zone} would stop {groups} groups.</p>)}
      {cluster.nodes.flatMap(troublesOf).map(text => <p key={text} class="notice">{text}</p>)}
      <Nodes cluster={cluster} />
      <Section title="Shards"><Grid cluster={cluster} /></Section>
    </>}</Show>
  </>;
}

function Nodes({ cluster }: { cluster: Answer }) {
  const stateOf = (x: ClusterNode) =>
    !isUp(x, cluster) ? "unreachable" : x.leaving ? "leaving" : x.draining ? "draining"
      : x.health?.trouble && !x.health.ready ? "not ready" : "up";
  return <Table label="Nodes" rows={cluster.nodes} columns={[
    { title: "Node", cell: x => x.node },
    { title: "State", cell: x => <State good={stateOf(x) === "up"} text={stateOf(x)} /> },
    { title: "Address", cell: x => x.address },
    { title: "Zone", cell: x => x.zone ? x.zone + (x.zone === cluster.preferred_zone ? " (preferred)" : "") : "–" },
    { title: "Round trip", number: true,
      cell: x => x.round_trip_us ? `${(x.round_trip_us / 1000).toFixed(1)} ms` : "–" },
    { title: "Leads", number: true, cell: x => x.leads },
    { title: "Holds", number: true, cell: x => `${x.holds} of ${x.shall_hold}` },
    useMayAct() && { title: "Actions", cell: x => <NodeActions node={String(x.node)} /> },
  ]} />;
}

function Grid({ cluster }: { cluster: Answer }) {
  const last = cluster.groups.length - 1;
  const nameOf = (group: number) => group === last ? "the map" : `shard ${group}`;
  const cell = (x: ClusterNode, group: Group, i: number) => {
    const mark = markOf(group, x, cluster);
    const title = mark && `${nameOf(i)}: node ${x.node} ${marks[mark]}`;
    return <td key={i}>{mark && <span class={`mark ${mark}`} role="img" title={title} aria-label={title} />}</td>;
  };
  return <>
    <div class="scrolls" tabIndex={0} role="group" aria-label="Replicas of each shard">
      <table class="grid">
        <thead>
          <tr>
            <th>Shard</th>
            {cluster.groups.map((_, i) => i % 8 === 0 &&
              <th key={i} colSpan={i === last ? 1 : 8}>{i === last ? "map" : i}</th>)}
          </tr>
        </thead>
        <tbody>
          {cluster.nodes.map(x =>
            <tr key={x.node}>
              <th scope="row">Node {x.node}</th>
              {cluster.groups.map((group, i) => cell(x, group, i))}
            </tr>)}
        </tbody>
      </table>
    </div>
    <p class="legend">
      {Object.entries(marks).map(([mark, text]) => <span key={mark}><span class={`mark ${mark}`} /> {text}</span>)}
    </p>
  </>;
}

/** Asks the node what a change would do, before it is made. */
function Change<Name extends string = never>({ verb, fixed, ...deed }:
  Omit<Deed<Name>, "run" | "preview"> & { verb: string; fixed?: Record<string, string> }) {
  const path = (values: Record<string, string>) => `cluster/${verb}${queryOf({ ...fixed, ...values, phrase: "" })}`;
  const preview = async (values: Record<string, string>) => {
    const { nodes } = await call<Answer>(`GET ${path(values)}`);
    return <Table label="Preview" rows={nodes} columns={[
      { title: "Node", cell: x => x.node },
      { title: "Replicas now", number: true, cell: x => x.holds },
      { title: "Afterwards", number: true, cell: x => x.shall_hold },
    ]} />;
  };
  return <Action {...deed} preview={preview} run={values => call(`POST ${path(values)}`)} />;
}

const newNode = { label: "New node", hint: "NUMBER=HOST:PORT[/ZONE]" };

function Changes() {
  return <>
    <Change verb="join" label="Add a node" text="Start the new node with --join. It then gets its share of replicas."
      fields={{ node: newNode }} words={x => ["cluster", "join", x.node]} />
    <Change verb="move" label="Move a replica" text="The new replica is complete before the old one goes."
      fields={{ shard: { label: "Shard" }, from: { label: "From node" }, to: { label: "To node" } }}
      words={x => ["cluster", "move", x.shard, x.from, x.to]} />
    <Change verb="rebalance" label="Rebalance" text="Spreads the replicas evenly again."
      words={() => ["cluster", "rebalance"]} />
  </>;
}

function NodeActions({ node }: { node: string }) {
  const forGood = "It is then removed for good, and its number is never let in again.";
  return <>
    <Action label="Drain" phrase={node} text={`Node ${node} sends its clients away, and takes none until a restart.`}
      words={() => ["--at", node, "drain"]} run={() => call(url`POST drain?at=${node}`)} />
    <Change verb="replace" label="Replace" phrase={node} fixed={{ node }} fields={{ by: newNode }}
      text={`A new node takes the replicas of node ${node}. ${forGood}`}
      words={x => ["cluster", "replace", node, x.by]} />
    <Change verb="leave" label="Remove" phrase={node} fixed={{ node }}
      text={`Node ${node} gives its replicas to the others. ${forGood}`} words={() => ["cluster", "leave", node]} />
  </>;
}
