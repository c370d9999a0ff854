import { Fragment, h } from "preact";

import type { OfNodes } from "../answers.js";
import { duration, moment } from "../format.js";
import { useAnswer } from "../loading.js";
import { hrefOf } from "../route.js";
import { Section, Show, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

interface Stall { at: number; took: number; kind: string; actor: string; work: string; of: string }

type Listed = OfNodes<{ stalls: Stall[] }>;

const shownStalls = 50;

/** Lists the latest stalls of all nodes, or of the one with the number `only`. */
export function Stalls({ only }: { only?: string }) {
  const found = useAnswer<Listed>("stalls?at=all", true);
  const table = (listed: Listed) => {
    const nodes = listed.nodes.filter(x => !only || String(x.node) === only);
    const rows = nodes.flatMap(x => x.error ? [] : x.stalls.map(stall => ({ ...stall, node: x.node })));
    return <>
      {nodes.map(x => <Trouble key={x.node} text={x.error && `No stalls from node ${x.node}: ${x.error.text}`} />)}
      <Table label="Latest stalls" rows={rows.sort((a, b) => b.at - a.at).slice(0, shownStalls)}
        empty="No stall was recorded." columns={[
          { title: "Time", cell: x => moment(x.at) },
          { title: "Node", cell: x => x.node },
          { title: "Took", number: true, cell: x => duration(x.took) },
          { title: "Kind", cell: x => x.kind },
          { title: "Actor", cell: x => x.actor },
          { title: "Work", cell: x => x.work },
          { title: "Of", cell: x => x.actor === "room" ? <a href={hrefOf("rooms", x.of)}>{x.of}</a> : x.of },
        ]} />
      <small>Steps of actors, turns of I/O loops and syncs that took more than 100 ms.</small>
    </>;
  };
  return <Section title="Latest stalls"><Show of={found}>{table}</Show></Section>;
}
