import { Fragment, h } from "preact";

import { call, url } from "../api.js";
import { ago, moment } from "../format.js";
import { useAnswer } from "../loading.js";
import { queryOf, type Route } from "../route.js";
import { Action, useMayAct } from "../ui/action.js";
import { Heading, NextPage, Query, Section, Show, UserLink } from "../ui/parts.js";
import { Table } from "../ui/table.js";
import { tenantColumn, tenantField } from "../ui/tenant.js";

interface Key { created: number; last_used: number; expires?: number }
interface ApiKey extends Key { key: string; service: string; scopes: string; tenant?: string }
interface Operator extends Key { name: string; role: string }

const once = "The key is shown only this once.";
const expiresField = { label: "Expires", hint: "A date in UTC, such as 2027-06-30. Empty: never", value: "" };
const keyExpiresHint = "A date in UTC, such as 2027-06-30, or never. Empty: a replaced key keeps its expiry";
const expiresColumn = { title: "Expires", cell: (x: Key) => moment(x.expires ?? 0) };
const scopesIn = (text: string) => text.split(/[\s,]+/).filter(Boolean);

export function Keys(route: Route) {
  return <><Heading title="Keys" /><ApiKeys {...route} /><Operators /></>;
}

function ApiKeys({ query: { tenant, after } }: Route) {
  const found = useAnswer<{ keys: ApiKey[]; next?: string }>(`keys${queryOf({ tenant, after })}`);
  const mayAct = useMayAct();
  const add = <Action label="Add an API key" afterwards={once}
    text="It replaces a key of the same service and name, which ends the tokens that this key has issued."
    fields={{
      service: { label: "Service" },
      name: { label: "Name" },
      scopes: { label: "Scopes", hint: "send rooms users act read import moderate webhooks configure audit" },
      tenant: { label: "Tenant", hint: "Empty: the key is bound to none", value: tenant ?? "" },
      expires: { ...expiresField, hint: keyExpiresHint },
      successorOf: { label: "Successor of", hint: "Another key of the service, whose tokens it shares", value: "" },
    }}
    words={x => ["key", "add", x.service, x.name, ...scopesIn(x.scopes).flatMap(scope => ["--scope", scope]),
      x.tenant && "--tenant", x.tenant, x.expires && "--expires", x.expires,
      x.successorOf && "--successor-of", x.successorOf]}
    run={x => call(url`POST users/@${x.service}/keys`, {
      name: x.name, scopes: scopesIn(x.scopes), tenant: x.tenant || undefined,
      expires: x.expires === "never" ? "forever" : x.expires || undefined, successor_of: x.successorOf || undefined,
    })} />;
  return (
    <Section title="API keys" tools={add}>
      <Query button="Show" fields={[tenantField]} />
      <Show of={found}>{({ keys, next }) => <>
        <Table label="API keys" rows={keys} columns={[
          { title: "Service", cell: x => <UserLink name={x.service} /> },
          { title: "Name", cell: x => x.key },
          tenantColumn(keys),
          { title: "Scopes", cell: x => x.scopes },
          { title: "Created", cell: x => moment(x.created) },
          { title: "Last used", cell: x => ago(x.last_used) },
          expiresColumn,
          mayAct && { title: "Actions", cell: x => <Action label="Remove" phrase={x.key}
            text="Programs with this key are refused within five seconds. Its tokens end, unless it has a successor."
            words={() => ["key", "remove", x.service, x.key]}
            run={() => call(url`DELETE users/@${x.service}/keys/${x.key}`)} /> },
        ]} />
        <NextPage after={next} />
      </>}</Show>
    </Section>
  );
}

function Operators() {
  const found = useAnswer<{ operators: Operator[] }>("operators");
  const mayAct = useMayAct();
  const add = <Action label="Add an operator" text="The key opens every node." afterwards={once}
    fields={{
      name: { label: "Name" },
      role: { label: "Role", hint: "viewer, moderator or admin" },
      expires: expiresField,
    }}
    words={x => ["operator", "add", x.name, "--role", x.role, x.expires && "--expires", x.expires]}
    run={x => call("POST operators", { name: x.name, role: x.role, expires: x.expires || undefined })} />;
  return (
    <Section title="Operators" tools={add}>
      <Show of={found}>{({ operators }) =>
        <Table label="Operators" rows={operators} columns={[
          { title: "Name", cell: x => x.name },
          { title: "Role", cell: x => x.role },
          { title: "Created", cell: x => moment(x.created) },
          { title: "Last used", cell: x => moment(x.last_used).slice(0, 10) },
          expiresColumn,
          mayAct && { title: "Actions", cell: x => <Action label="Remove" phrase={x.name}
            text="The key stops working, also in open dashboards." words={() => ["operator", "remove", x.name]}
            run={() => call(url`DELETE operators/${x.name}`)} /> },
        ]} />}
      </Show>
    </Section>
  );
}
