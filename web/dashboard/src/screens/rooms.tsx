import { Fragment, h } from "preact";

import { call, url } from "../api.js";
import { count, duration, moment, secondUs } from "../format.js";
import { useAnswer } from "../loading.js";
import { hrefOf, queryOf, type Route } from "../route.js";
import { Action } from "../ui/action.js";
import { FactsView } from "../ui/facts.js";
import { Heading, NextPage, Query, RoomLink, Show, UserLink } from "../ui/parts.js";
import { Table } from "../ui/table.js";
import { tenantColumn, tenantField } from "../ui/tenant.js";
import { FollowRoom } from "./trace.js";

interface Listed {
  id: string;
  title: string;
  creator: string;
  created: number;
  keep_seconds: number;
  keep_messages: number;
  dissolved: boolean;
  /** An older node has none. */
  key?: string;
  tenant?: string;
}

function retentionOf({ keep_seconds, keep_messages }: Listed): string {
  return [keep_seconds && duration(keep_seconds * secondUs), keep_messages && `${count(keep_messages)} messages`]
    .filter(Boolean).join(", ") || "as the node does";
}

export function Rooms(route: Route) {
  return route.item ? <Room id={route.item} /> : <AllRooms {...route} />;
}

function AllRooms({ query: { containing, tenant, after } }: Route) {
  const found = useAnswer<{ rooms: Listed[]; next?: string }>(`rooms${queryOf({ containing, tenant, after })}`);
  return <>
    <Heading title="Rooms"><a href={hrefOf("actors", "", { kind: "room" })}>The busiest rooms</a></Heading>
    <Query button="Search" fields={[["containing", "Title or key contains"], tenantField]} />
    <Show of={found}>{({ rooms, next }) => <>
      <Table label="Rooms" rows={rooms} empty="No room on this page fits." columns={[
        { title: "Room", cell: x => <RoomLink id={x.id} /> },
        rooms.some(x => x.key) && { title: "Key", cell: x => <bdi>{x.key || "–"}</bdi> },
        { title: "Title", cell: x => <bdi>{x.title}</bdi> },
        tenantColumn(rooms),
        { title: "Creator", cell: x => <UserLink name={x.creator} /> },
        { title: "Created", cell: x => moment(x.created) },
        { title: "Keeps", cell: x => x.dissolved ? "dissolved" : retentionOf(x) },
      ]} />
      <NextPage after={next} />
    </>}</Show>
  </>;
}

function Room({ id }: { id: string }) {
  const found = useAnswer<{ title: string; head: number; kind: string; dissolved: boolean }>(url`conversations/${id}`);
  const room = found.value;
  return <>
    <Heading title={room?.title || id}>
      {room && <>
        <a class="button" href={hrefOf("trace", "", { conversation: id, message: String(room.head) })}>Last message</a>
        <FollowRoom id={id} />
        {room.kind !== "direct" && !room.dissolved && <Action label="Dissolve" phrase={id.slice(0, 6)}
          text="Members can still read the room. Nobody can write there again."
          words={() => ["close-room", id]} run={() => call(url`POST conversations/${id}/close`)} />}
      </>}
    </Heading>
    <Show of={found}>{facts => <FactsView facts={{ id, ...facts }} without={["title"]} />}</Show>
  </>;
}
