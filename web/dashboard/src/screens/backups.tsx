import { Fragment, h } from "preact";

import type { Backup, BackupJob, Backups as Answer, Incarnation, OfNodes } from "../answers.js";
import { call } from "../api.js";
import { ago, bytes, command, count, duration, moment, secondsIn } from "../format.js";
import { useAnswer, useCurrent } from "../loading.js";
import { Action } from "../ui/action.js";
import { Heading, Section, Show, Trouble } from "../ui/parts.js";
import { Table } from "../ui/table.js";

export function Backups() {
  const found = useAnswer<Answer>("backups", true);
  const jobs = useCurrent(useAnswer<OfNodes<BackupJob>>("backups/job?at=all", true))?.nodes;
  return <>
    <Heading title="Backups">{found.value && <Orders known={found.value} />}</Heading>
    {jobs?.map(job => !job.error && job.state === "running" &&
      <div key={job.node} class="notice heading">
        <p role="status">
          Node {job.node} {job.verifies ? "verifies" : "makes"} a backup in {job.target}: {bytes(job.read)} read.
        </p>
        <Action label="Cancel the job" text="All nodes stop making and verifying backups. Earlier backups stay."
          words={() => ["backup", "cancel"]} run={() => call("DELETE backups/job?at=all")} />
      </div>)}
    <Show of={found}>{({ incarnation, target, every, keep, backup_failed, verify_failed, backups, ...rest }) => <>
      {incarnation && <OwnIncarnation {...incarnation} />}
      <Trouble text={backup_failed && `A backup failed ${ago(backup_failed.time)}: ${backup_failed.text}`} />
      <Trouble text={verify_failed && `Verifying failed ${ago(verify_failed.time)}: ${verify_failed.text}`} />
      <p>
        {target ? `The cluster backs itself up to ${target} every ${duration(every!)}, and keeps ${keep || "all"}.`
          : "There is no schedule."}
      </p>
      {rest.continuous && <Shipping {...rest} />}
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

function OwnIncarnation({ id, role, restored_from = 0, took_over = 0, failure }: Incarnation) {
  const restored = `This is incarnation ${id}, restored from the backup of ${moment(restored_from)}.`;
  const texts = {
    original: "This deployment is the original: it was never restored.",
    copy: `${restored} It is a copy, and changes nothing of its original.`,
    undecided: `${restored} It is neither a copy, nor has it taken over.`,
    "taking-over": `${restored} It is taking over from its original.`,
    successor: `${restored} It took over at ${moment(took_over)}.`,
  };
  return <>
    {role !== "undecided" ? <p>{texts[role]}</p> : <Section title="Choose what this restore is" tools={<TakeOver />}>
      <p class="notice">{texts[role]}</p>
      <p>If it replaces the original, take over. Webhooks, push apps and the schedule may be paused until then.</p>
      <p>If it runs beside the original, restore into an empty directory with <code>--restore-as copy</code>.</p>
    </Section>}
    <Trouble text={failure && `The takeover has failed, and the node tries again: ${failure}`} />
  </>;
}

function TakeOver() {
  return <Action label="Take over" phrase="takeover"
    text={"This deployment replaces the one whose backup it was restored from. The nodes of that one exit, and cannot "
      + "start again. What they stored after the backup is not carried over. Webhooks, push apps and the schedule "
      + "resume here."}
    words={() => ["backup", "take-over"]} run={() => call("POST backups/take-over")} />;
}

function Shipping({ shipped, lag = 0, not_shipped }: Partial<Answer>) {
  return <>
    <p>
      Changes are shipped continuously, with a lag of {duration(lag)}.
      {shipped ? ` The newest moment that can be restored is ${moment(shipped)}.` : ""}
    </p>
    <Trouble text={not_shipped && `Shipping waits: ${not_shipped}`} />
  </>;
}

function Restoring({ backup: { target } }: { backup: Backup }) {
  return (
    <Section title="To restore the newest one">
      <pre>{command(["backup", "restore", target, "DATA-DIR"])}</pre>
      <small>
        This makes one node. Add --as takeover if it replaces this deployment, or --as copy if it runs beside it.
        For a cluster, start each founder with --restore and --restore-as.
      </small>
    </Section>
  );
}

function choiceIn(text: string): boolean | undefined {
  if (!["", "yes", "no"].includes(text))
    throw new Error(`"${text}" is neither yes nor no.`);
  return text ? text === "yes" : undefined;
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
        continuous: { label: "Ship changes continuously", hint: "yes or no. Empty: as before", value: "" },
        missing: { label: "Allow missing files", hint: "yes or no. Empty: as before", value: "" },
        rate: { label: "MiB per second and node (0: no limit)", hint: "Empty: as before", value: "" },
      }}
      words={x => ["backup", "schedule", x.target, "--every", x.every, "--keep", x.keep,
        x.continuous && `--continuous=${x.continuous === "yes"}`,
        x.missing && `--allow-missing-files=${x.missing === "yes"}`, x.rate && "--rate", x.rate]}
      run={async x => call("PUT backups/schedule", {
        target: x.target, every_seconds: secondsIn(x.every), keep: Number(x.keep), continuous: choiceIn(x.continuous),
        allow_missing_files: choiceIn(x.missing), rate: x.rate ? Number(x.rate) * 2 ** 20 : undefined,
      })} />
    {known.target && <Action label="End the schedule" text="The backups stay."
      words={() => ["backup", "schedule", "--off"]} run={() => call("DELETE backups/schedule")} />}
  </>;
}
