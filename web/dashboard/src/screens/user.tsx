import { Fragment, h } from "preact";

import { call, url } from "../api.js";
import { ago, secondsIn } from "../format.js";
import { useAnswer } from "../loading.js";
import { hrefOf } from "../route.js";
import { Action, useMayAct } from "../ui/action.js";
import { FactsView } from "../ui/facts.js";
import { Heading, RoomLink, Section, Show } from "../ui/parts.js";
import { Table } from "../ui/table.js";
import { TestPush } from "./push.js";
import { FollowUser } from "./trace.js";

interface Behind { conversation: string; title: string; head: number; sent: number; acknowledged: number; read: number }

interface Device {
  device: string;
  label: string;
  kind: string;
  online: boolean;
  last_used: number;
  unacknowledged?: number;
  behind?: Behind[];
}

interface Inbox { locked: boolean; devices: Device[] }

export function User({ name }: { name: string }) {
  const found = useAnswer<Inbox>(url`users/@${name}`);
  const order = (verb: string, body?: object) => call<object>(url`POST users/@${name}/${verb}`, body);
  const mayAct = useMayAct();
  return <>
    <Heading title={name}>{found.value && <Orders name={name} locked={found.value.locked} order={order} />}</Heading>
    <Show of={found}>{inbox => <>
      <FactsView facts={inbox} without={["name", "devices"]} />
      <Section title="Devices">
        <Table label="Devices" rows={inbox.devices} columns={[
          { title: "Device", cell: x => <code>{x.device}</code> },
          { title: "Label", cell: x => <bdi>{x.label || x.kind}</bdi> },
          { title: "State", cell: x =>
            x.online ? <span class="good">online</span> : `offline, used ${ago(x.last_used)}` },
          { title: "Unacknowledged", number: true, cell: x => x.unacknowledged },
          mayAct && { title: "Actions", cell: x => x.online &&
            <Action label="Disconnect" text="The device connects again."
              words={() => ["kick", "user", name, "--device", x.device]}
              run={() => order("kick", { device: x.device })} /> },
        ]} />
      </Section>
      <Section title="Where messages stand"><Backlog devices={inbox.devices} /></Section>
    </>}</Show>
  </>;
}

function Backlog({ devices }: { devices: Device[] }) {
  const rows = devices.flatMap(({ device, behind = [] }) => behind.map(x => ({ device, ...x })));
  return <Table label="Backlog" rows={rows} empty="No device is behind." columns={[
    { title: "Device", cell: x => <code>{x.device}</code> },
    { title: "Conversation", cell: x => <RoomLink id={x.conversation} /> },
    { title: "Title", cell: x => <bdi>{x.title}</bdi> },
    { title: "Newest", number: true, cell: x =>
      <a href={hrefOf("trace", "", { conversation: x.conversation, message: String(x.head) })}>{x.head}</a> },
    { title: "Sent", number: true, cell: x => x.sent },
    { title: "Acknowledged", number: true, cell: x => x.acknowledged },
    { title: "Read", number: true, cell: x => x.read },
  ]} />;
}

function Orders({ name, locked, order }:
  { name: string; locked: boolean; order: (verb: string, body?: object) => Promise<object> }) {
  const lock = (time: string) => order("lock", time ? { until: (Date.now() + 1000 * secondsIn(time)) * 1000 } : {});
  const resetPassword = async () => {
    const password = [...crypto.getRandomValues(new Uint8Array(12))].map(x => x.toString(16).padStart(2, "0")).join("");
    await order("reset-password", { password });
    return { password };
  };
  return <>
    <FollowUser name={name} />
    <TestPush name={name} />
    <Action label="Kick" text="All devices are disconnected, and connect again." words={() => ["kick", "user", name]}
      run={() => order("kick")} />
    {locked
      ? <Action label="Unlock" text="The user can log in again." words={() => ["unlock", name]}
        run={() => order("unlock")} />
      : <Action label="Lock" text="The user is disconnected, and cannot log in."
        fields={{ time: { label: "For", hint: "2h or 30d; empty: until unlocked", value: "" } }}
        words={x => ["lock", name, x.time && "--for", x.time]} run={x => lock(x.time)} />}
    <Action label="New password" phrase={name} text="All devices are logged out." words={() => ["reset-password", name]}
      run={resetPassword} afterwards="The password is shown only this once." />
    <Action label="Close account" phrase={name} text="Nobody can log in as it again, and the name stays taken."
      words={() => ["close-account", name]} run={() => order("close")} />
  </>;
}
