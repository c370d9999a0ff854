import { Fragment, h } from "preact";

import type { OfNodes } from "../answers.js";
import { count } from "../format.js";
import { useAnswer } from "../loading.js";
import { Heading, Section, Show, TenantLink, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

interface Counts { tenant: string; requests: number; failures: number }

type Traffic = OfNodes<{ busiest: Counts[]; failing: Counts[] }>;

/** As many as one node reports. */
const shownTenants = 20;

/** A tenant that is in both lists of a node has the same counts in each. */
function sumOf({ nodes }: Traffic): Counts[] {
  const sums = new Map<string, Counts>();
  for (const node of nodes) {
    const own = new Map((node.error ? [] : [...node.busiest, ...node.failing]).map(x => [x.tenant, x]));
    for (const [tenant, x] of own) {
      const { requests = 0, failures = 0 } = sums.get(tenant) ?? {};
      sums.set(tenant, { tenant, requests: requests + x.requests, failures: failures + x.failures });
    }
  }
  return [...sums.values()];
}

export function TenantTraffic() {
  const found = useAnswer<Traffic>("tenant-traffic?at=all");
  return <>
    <Heading title="Busy and failing tenants"><small>All nodes, in the last 5 to 10 minutes</small></Heading>
    <Show of={found}>{traffic => <>
      {traffic.nodes.map(x => <Trouble key={x.node} text={x.error?.text} />)}
      <Ranking of={sumOf(traffic)} by="requests" empty="No tenant has made a request." />
      <Ranking of={sumOf(traffic)} by="failures" empty="No request of a tenant has failed." />
    </>}</Show>
  </>;
}

function Ranking({ of, by, empty }: { of: Counts[]; by: "requests" | "failures"; empty: string }) {
  const rows = of.filter(x => x[by] > 0).sort((a, b) => b[by] - a[by]).slice(0, shownTenants);
  return (
    <Section title={`Most ${by}`}>
      <Table label={`Most ${by}`} rows={rows} empty={empty} columns={[
        { title: "Tenant", cell: x => <TenantLink name={x.tenant} /> },
        { title: "Requests", number: true, cell: x => count(x.requests) },
        { title: "Failures", number: true, cell: x => count(x.failures) },
        { title: "Failure rate", number: true, cell: x => `${count(100 * x.failures / x.requests)}%` },
      ]} />
    </Section>
  );
}
