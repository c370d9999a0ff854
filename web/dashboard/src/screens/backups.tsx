import { Fragment, h } from "preact";

import type { Backup, BackupJob, Backups as Answer, OfNodes } from "../answers.js";
import { call } from "../api.js";
import { ago, bytes, command, count, duration, moment, secondsIn } from "../format.js";
import { useAnswer } from "../loading.js";
import { Action } from "../ui/action.js";
import { Heading, Section, Show, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

export function Backups() {
  const found = useAnswer<Answer>("backups", true);
  const jobs = useAnswer<OfNodes<BackupJob>>("backups/job?at=all", true).value?.nodes;
  return <>
    <Heading title="Backups">{found.value && <Orders known={found.value} />}</Heading>
    {jobs?.map(job => !job.error && job.state === "running" &&
      <p key={job.node} class="notice" role="status">
        Node {job.node} {job.verifies ? "verifies" : "makes"} a backup in {job.target}: {bytes(job.read)} read.
      </p>)}
    <Show of={found}>{({ target, every, keep, backup_failed, verify_failed, backups }) => <>
      <Trouble text={backup_failed && `A backup failed ${ago(backup_failed.time)}: ${backup_failed.text}`} />
      <Trouble text={verify_failed && `Verifying failed ${ago(verify_failed.time)}: ${verify_failed.text}`} />
      <p>
        {target ? `The cluster backs itself up to ${target} every ${duration(every!)}, and keeps ${keep || "all"}.`
          : "There is no schedule."}
      </p>
      <Table label="Backups" rows={backups} empty="No cluster backup was made yet." columns={[
        { title: "Time", cell: x => moment(x.time) },
        { title: "Target", cell: x => x.target },
        { title: "Size", number: true, cell: x => bytes(x.bytes) },
        { title: "Uploaded", number: true, cell: x => bytes(x.uploaded) },
        { title: "Files", number: true, cell: x => count(x.files) },
        { title: "Missing files", number: true, cell: x => count(x.missing_files) },
        { title: "Took", number: true, cell: x => duration(x.took) },
        { title: "Verified", cell: x => ago(x.verified) },
      ]} />
      {backups[0] && <Restoring backup={backups[0]} />}
    </>}</Show>
  </>;
}

function Restoring({ backup: { target } }: { backup: Backup }) {
  return (
    <Section title="To restore the newest one">
      <pre>{command(["backup", "restore", target, "DATA-DIR"])}</pre>
      <small>This makes one node. For a cluster, start each founder with --restore and that target.</small>
    </Section>
  );
}

function Orders({ known }: { known: Answer }) {
  const target = {
    label: "Target", hint: "s3://BUCKET/PREFIX, or a directory that all nodes share",
    value: known.target ?? known.backups[0]?.target,
  };
  return <>
    <Action label="Back up now" text="Clients go on writing meanwhile." fields={{ target }}
      words={x => ["backup", "create", "--cluster", x.target]} run={x => call("POST backups", { target: x.target })} />
    {known.backups.length > 0 && <Action label="Verify" text="A node restores the newest backup for a trial."
      words={() => ["backup", "verify"]} run={() => call("POST backups/verify")} />}
    <Action label="Set the schedule" text="Older backups in the target are deleted."
      fields={{
        target,
        every: { label: "Every", value: "6h" },
        keep: { label: "Backups to keep (0: all)", value: String(known.keep ?? 28) },
      }}
      words={x => ["backup", "schedule", x.target, "--every", x.every, "--keep", x.keep]}
      run={async x => call("PUT backups/schedule",
        { target: x.target, every_seconds: secondsIn(x.every), keep: Number(x.keep) })} />
    {known.target && <Action label="End the schedule" text="The backups stay."
      words={() => ["backup", "schedule", "--off"]} run={() => call("DELETE backups/schedule")} />}
  </>;
}
