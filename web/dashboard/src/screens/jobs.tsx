import { Fragment, h } from "preact";

import type { OfNodes } from "../answers.js";
import { count, duration, secondUs } from "../format.js";
import { useAnswer } from "../loading.js";
import { inWords } from "../ui/facts.js";
import { Heading, Show, TenantLink, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

interface Job {
  job: string;
  /** The id of a user or a conversation, the name of a tenant, or a shard. */
  of: string;
  tenant: string;
  age: number;
  step: string;
  done: number;
  /** The time since its last progress. */
  idle: number;
  waits_for: string;
}

/** A node lists only so many jobs: `limits::jobs_listed`. */
const listedJobs = 200;

const inSecondsOrMore = (us: number) => us < secondUs ? "< 1 s" : duration(us);

export function Jobs() {
  const found = useAnswer<OfNodes<{ jobs: Job[] }>>("jobs?at=all", true);
  return <>
    <Heading title="Jobs" />
    <Show of={found}>{({ nodes }) => <>
      {nodes.map(x => <Trouble key={x.node} text={x.error && `No jobs from node ${x.node}: ${x.error.text}`} />)}
      <JobTable rows={nodes.flatMap(x => x.error ? [] : x.jobs.map(job => ({ ...job, node: x.node })))} />
      <small>
        Deletions, erasures and backfills, oldest first. Each node lists up to {listedJobs}.
        Idle is the time since the last progress.
      </small>
    </>}</Show>
  </>;
}

function JobTable({ rows }: { rows: (Job & { node: number })[] }) {
  return <Table label="Jobs" rows={[...rows].sort((a, b) => b.age - a.age)} empty="No job is running." columns={[
    { title: "Job", cell: x => inWords(x.job) },
    { title: "Of", cell: x => <code><bdi>{x.of}</bdi></code> },
    rows.some(x => x.tenant) && { title: "Tenant", cell: x => x.tenant ? <TenantLink name={x.tenant} /> : "–" },
    { title: "Node", cell: x => x.node },
    { title: "Age", number: true, cell: x => inSecondsOrMore(x.age) },
    { title: "Step", cell: x => x.step },
    { title: "Done", number: true, cell: x => count(x.done) },
    { title: "Idle", number: true, cell: x => inSecondsOrMore(x.idle) },
    { title: "Waits for", cell: x => x.waits_for || "–" },
  ]} />;
}
