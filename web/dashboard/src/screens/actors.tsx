import { Fragment, h } from "preact";
import { useState } from "preact/hooks";

import type { Facts } from "../answers.js";
import { call, url } from "../api.js";
import { bytes, count, duration } from "../format.js";
import { useAnswer, type Loaded } from "../loading.js";
import { hrefOf, hrefWith, queryOf, type Route } from "../route.js";
import { Action } from "../ui/action.js";
import { FactsView, inWords } from "../ui/facts.js";
import { Heading, Query, Show, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

const measures = {
  rate: count, worked: duration, waited: duration, waiting: count, memory: bytes, open: count, handled: count,
  age: duration, idle: duration,
};

type Measure = keyof typeof measures;

/** Nodes of earlier releases have no `reference`, `name`, `worked` and `waited`. */
type Actor = Partial<Record<Measure, number | null>> &
  { actor: string; kind: string; of: string; node?: number; reference?: string; name?: string; waits_for?: string };

/** Shows a dash for what is not measured, which for memory is 0. */
function measured(x: Actor, name: Measure): string {
  const value = x[name];
  return typeof value !== "number" || (name === "memory" && value === 0) ? "–" : measures[name](value);
}

interface Listed { actors: Actor[]; actors_count?: number; node?: number; silent_nodes?: number[] }

function hrefOfActor(x: Actor, node: number): string | undefined {
  return {
    inbox: x.of && hrefOf("users", x.of),
    room: hrefOf("rooms", x.of),
    session: hrefOf("actors", `sessions/${x.actor}`),
    shard: hrefOf("actors", `shards/${x.of}`, { at: String(node) }),
    journal: hrefOf("actors", "journal", { at: String(node) }),
  }[x.kind];
}

export function Actors(route: Route) {
  return /^(sessions\/\d+|shards\/\d+|journal)$/.test(route.item) ? <OneActor {...route} /> : <AllActors {...route} />;
}

function AllActors({ query: { kind, of, sort = "rate" } }: Route) {
  const [paused, setPaused] = useState<Loaded<Listed>>();
  const live = useAnswer<Listed>(`actors${queryOf({ at: "all", merged: "true", kind, of, sort })}`, !paused);
  const table = ({ actors, actors_count, node, silent_nodes }: Listed) => <>
    <Trouble text={silent_nodes && `The actors of node ${silent_nodes.join(", ")} are missing: it does not answer.`} />
    <Table label="Actors" rows={actors} empty="No actor fits." columns={[
      { title: "Node", cell: x => x.node ?? node },
      { title: "Actor", cell: x => x.reference ?? x.kind },
      { title: "Name", cell: x => {
        const href = hrefOfActor(x, x.node ?? node!);
        return href ? <a href={href}>{x.name || x.of || x.kind}</a> : x.of;
      } },
      ...actors.some(x => x.waits_for) ? [{ title: "Waits for", cell: (x: Actor) => x.waits_for ?? "" }] : [],
      ...Object.keys(measures).map(name => ({
        title: inWords(name), cell: (x: Actor) => measured(x, name as Measure), number: true,
        sortAt: hrefWith({ sort: name }), sorted: name === sort,
      })),
    ]} />
    <small>{actors.length} of {count(actors_count ?? actors.length)} actors</small>
  </>;
  return <>
    <Heading title="Actors">
      <button class="button" onClick={() => setPaused(paused ? undefined : live)}>
        {paused ? "Go on" : "Pause"}
      </button>
    </Heading>
    <div onSubmit={() => setPaused(undefined)}>
      <Query button="Filter" fields={[["kind", "Kind", "session, inbox, room"], ["of", "Of", "A name or an id"]]} />
    </div>
    <Show of={paused ?? live}>{table}</Show>
  </>;
}

function OneActor({ item, query: { at } }: Route) {
  const [kind, number] = item.split("/") as [string, string?];
  return <>
    <Heading title={inWords(`${kind.replace(/s$/, "")} ${number ?? ""}${at ? ` at node ${at}` : ""}`)}>
      {kind === "sessions" && <Action label="Disconnect" text="The client connects again by itself."
        words={() => ["kick", "session", number!]} run={() => call(url`POST sessions/${number!}/kick`)} />}
    </Heading>
    <Show of={useAnswer<Facts>(item + queryOf({ at }))}>{facts => <FactsView facts={facts} />}</Show>
  </>;
}
