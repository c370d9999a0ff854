import { Fragment, h } from "preact";

import { count, moment } from "../format.js";
import { useAnswer } from "../loading.js";
import { hrefOf, queryOf, type Route } from "../route.js";
import { Heading, NextPage, Query, Show, State, TenantLink } from "../ui/parts.js";
import { Table } from "../ui/table.js";
import { TenantTraffic } from "./tenant_traffic.js";
import { Usage } from "./usage.js";

interface Listed {
  tenant: string;
  state: string;
  created: number;
  deleted_conversations: number;
  deleted_users: number;
  /** When its scheduled deletion begins, or 0. An older node has none. */
  delete_at?: number;
}

function stateOf({ state, deleted_conversations, deleted_users }: Listed): string {
  return state !== "deleting" ? state
    : `deleting; conversations so far: ${count(deleted_conversations)}, users: ${count(deleted_users)}`;
}

export function Tenants(route: Route) {
  const { item, query } = route;
  return item ? <Usage tenant={item} month={query.month} />
    : query.show === "traffic" ? <TenantTraffic /> : <AllTenants {...route} />;
}

function AllTenants({ query: { containing, after } }: Route) {
  const found = useAnswer<{ tenants: Listed[]; next?: string }>(`tenants${queryOf({ containing, after })}`);
  return <>
    <Heading title="Tenants">
      <a href={hrefOf("tenants", "", { show: "traffic" })}>Busy and failing tenants</a>
    </Heading>
    <Query button="Search" fields={[["containing", "Name contains"]]} />
    <Show of={found}>{({ tenants, next }) => <>
      <Table label="Tenants" rows={tenants} empty="No tenant on this page fits." columns={[
        { title: "Name", cell: x => <TenantLink name={x.tenant} /> },
        { title: "State", cell: x => <State good={x.state === "active"} text={stateOf(x)} /> },
        { title: "Created", cell: x => moment(x.created) },
        tenants.some(x => x.delete_at)
          && { title: "Scheduled deletion", cell: x => x.delete_at ? moment(x.delete_at) : "–" },
      ]} />
      <NextPage after={next} />
    </>}</Show>
  </>;
}
