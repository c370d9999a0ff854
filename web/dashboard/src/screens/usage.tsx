// One tenant's usage in a month, and its quotas (docs/build/usage.md).

import { Fragment, h } from "preact";

import { url } from "../api.js";
import { bytes, count } from "../format.js";
import { useAnswer } from "../loading.js";
import { hrefOf, queryOf } from "../route.js";
import { inWords } from "../ui/facts.js";
import { Heading, Query, Section, Show, Tile } from "../ui/parts.js";
import { Table } from "../ui/table.js";

type Figures = Record<"users" | "active_users" | "messages" | "stored_bytes" | "file_bytes", number>;

/** A quota is missing if the tenant has none. */
type Quotas = Partial<Record<"max_users" | "max_file_bytes" | "max_messages_per_minute", number>>;

interface Month extends Figures, Quotas {
  month: string;
  counting?: boolean;
  days: (Figures & { day: string })[];
}

type Format = (value: number) => string;

const figures: [name: keyof Figures, title: string, format: Format, note: string][] = [
  ["users", "Users", count, "on the last day"],
  ["active_users", "Active users", count, "in the month"],
  ["messages", "Messages", count, "in the month"],
  ["stored_bytes", "Stored", bytes, "messages and files"],
  ["file_bytes", "Files", bytes, "on the last day"],
];

const quotas: [name: keyof Quotas, title: string, format: Format][] = [
  ["max_users", "Users", count],
  ["max_file_bytes", "Files", bytes],
  ["max_messages_per_minute", "Messages per minute and node", count],
];

export function Usage({ tenant, month }: { tenant: string; month?: string }) {
  const found = useAnswer<Month>(url`tenants/${tenant}/usage` + queryOf({ month }));
  return <>
    <Heading title={tenant}>
      {["users", "rooms", "keys"].map(screen =>
        <a key={screen} class="button" href={hrefOf(screen, "", { tenant })}>{inWords(screen)}</a>)}
    </Heading>
    <Query button="Show" fields={[["month", "Month", new Date().toISOString().slice(0, 7)]]} />
    <Show of={found}>{usage => <>
      {usage.counting && <p class="notice" role="status">
        Earlier users and files are still being counted. Press Refresh to see the progress.
      </p>}
      {usage.days.length > 0 && <Section title={`Usage in ${usage.month}`}>
        <div class="tiles">
          {figures.map(([name, title, format, note]) =>
            <Tile key={name} label={title} value={format(usage[name])} note={note} />)}
        </div>
      </Section>}
      <Section title="Quotas">
        <dl class="facts">
          {quotas.map(([name, title, format]) =>
            <div key={name}><dt>{title}</dt><dd>{usage[name] ? format(usage[name]) : "no limit"}</dd></div>)}
        </dl>
      </Section>
      <Section title="By day">
        <Table label="Usage by day" rows={usage.days} empty="This month has not begun." columns={[
          { title: "Day (UTC)", cell: x => x.day },
          ...figures.map(([name, title, format]) => ({ title, number: true, cell: (x: Figures) => format(x[name]) })),
        ]} />
        {usage.days.length > 0 && <small>Active users are counted from the start of the month.</small>}
      </Section>
    </>}</Show>
  </>;
}
