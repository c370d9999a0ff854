import { Fragment, h } from "preact";

import { ago, moment } from "../format.js";
import { useAnswer } from "../loading.js";
import { queryOf, type Route } from "../route.js";
import { Heading, NextPage, Query, Show, UserLink } from "../ui/parts.js";
import { Table } from "../ui/table.js";
import { tenantColumn, tenantField } from "../ui/tenant.js";
import { User } from "./user.js";

interface Listed {
  name: string;
  display_name: string;
  service: boolean;
  closed: boolean;
  deactivated?: boolean;
  created: number;
  last_seen: number;
  /** An older node has none. */
  app_id?: string;
  tenant?: string;
}

export function Users(route: Route) {
  return route.item ? <User name={route.item} /> : <AllUsers {...route} />;
}

function AllUsers({ query: { containing, tenant, after } }: Route) {
  const found = useAnswer<{ users: Listed[]; next?: string }>(`users${queryOf({ containing, tenant, after })}`);
  return <>
    <Heading title="Users" />
    <Query button="Search" fields={[["containing", "Name or app id contains"], tenantField]} />
    <Show of={found}>{({ users, next }) => <>
      <Table label="Users" rows={users} empty="No user on this page fits." columns={[
        { title: "Name", cell: x => <UserLink name={x.name} /> },
        users.some(x => x.app_id) && { title: "App id", cell: x => <bdi>{x.app_id || "–"}</bdi> },
        { title: "Display name", cell: x => <bdi>{x.display_name}</bdi> },
        tenantColumn(users),
        { title: "Kind", cell: x =>
          x.closed ? "closed" : x.deactivated ? "deactivated" : x.service ? "service" : "person" },
        { title: "Created", cell: x => moment(x.created) },
        { title: "Last seen", cell: x => ago(x.last_seen) },
      ]} />
      <NextPage after={next} />
    </>}</Show>
  </>;
}
