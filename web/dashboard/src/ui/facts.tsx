// Shows any answer of facts, so that a fact which a later node adds appears by itself.

import { Fragment, h } from "preact";

import type { Facts, Value } from "../answers.js";
import { bytes, duration, moment } from "../format.js";
import { Section } from "./parts.js";
import { Table } from "./table.js";

const durations = /^(idle|age|oldest_push|resend_in|took|every)$/;

/** A number of microseconds this large is a time after 2001, not a count or an id. */
const isMoment = (name: string, value: number) => value > 1e15 && value < 1e16 && !name.endsWith("id");

export function inWords(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("_", " ");
}

export function textOf(name: string, value: Value | undefined): string {
  if (Array.isArray(value))
    return value.map(item => textOf(name, item)).join(", ") || "none";
  if (typeof value === "object" && value)
    return Object.entries(value).map(([key, item]) => `${inWords(key)}: ${textOf(key, item)}`).join("; ");
  if (typeof value === "boolean")
    return value ? "yes" : "no";
  if (typeof value !== "number")
    return value || "–";
  if (isMoment(name, value) || (value === 0 && /^(last_|closed|decided|stored)/.test(name)))
    return moment(value);
  return durations.test(name) ? duration(value) : /size|bytes|memory/.test(name) ? bytes(value) : String(value);
}

const isTable = (value: Value): value is Facts[] => Array.isArray(value) && typeof value[0] === "object";

export function FactsTable({ label, rows }: { label: string; rows: Facts[] }) {
  const names = [...new Set(rows.flatMap(row => Object.keys(row)))];
  return <Table label={label} rows={rows}
    columns={names.map(name => ({ title: inWords(name), cell: (row: Facts) => textOf(name, row[name]) }))} />;
}

export function FactsView({ facts, without = [] }: { facts: object; without?: string[] }) {
  const entries = Object.entries(facts as Facts).filter(([name]) => !without.includes(name));
  return <>
    <dl class="facts">
      {entries.filter(([, value]) => !isTable(value)).map(([name, value]) =>
        <div key={name}><dt>{inWords(name)}</dt><dd>{textOf(name, value)}</dd></div>)}
    </dl>
    {entries.map(([name, value]) => isTable(value)
      && <Section key={name} title={inWords(name)}><FactsTable label={inWords(name)} rows={value} /></Section>)}
  </>;
}
