import { Fragment, h } from "preact";

import type { OfNodes } from "../answers.js";
import { call } from "../api.js";
import { useAnswer } from "../loading.js";
import { queryOf, type Route } from "../route.js";
import { Action } from "../ui/action.js";
import { Choice, Heading, Query, Show, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

type Logs = OfNodes<{ lines: string[] }>;

/** Returns the lines of all nodes, the newest first. */
function merge({ nodes }: Logs) {
  return nodes.flatMap(x => x.error ? [] : x.lines.map(line => {
    const [, time = "", rest = line] = /^time=(\S+) (.*)$/.exec(line) ?? [];
    return { node: x.node, time, rest };
  })).reverse().sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
}

export function Log({ query: { of, containing } }: Route) {
  const found = useAnswer<Logs>(`${of === "audit" ? of : "log"}${queryOf({ at: "all", containing })}`, true);
  return <>
    <Heading title="Log">
      <Choice name="of" label="Log" options={[["", "The nodes' log"], ["audit", "The audit log"]]} />
      <Action label="Set the level" text="All nodes keep it until they restart."
        fields={{ level: { label: "Level", hint: "error, warn, info or debug" } }}
        words={x => ["--at", "all", "log", x.level]} run={x => call("PUT log/level?at=all", { level: x.level })} />
    </Heading>
    <Query button="Filter" fields={[["containing", "Line contains"]]} />
    <Show of={found}>{logs => <>
      {logs.nodes.map(x => <Trouble key={x.node} text={x.error?.text} />)}
      <Table label="Lines" rows={merge(logs)} empty="None of the last lines fits." columns={[
        { title: "Time", cell: x => <code>{x.time.slice(5, 23).replace("T", "\u00a0").replace("-", "\u2011")}</code> },
        { title: "Node", cell: x => x.node },
        { title: "Line", cell: x => <code class={/^level=error/.test(x.rest) ? "bad" : undefined}>{x.rest}</code> },
      ]} />
    </>}</Show>
  </>;
}
