import { Fragment, h } from "preact";

import { call, url } from "../api.js";
import { duration } from "../format.js";
import { useAnswer } from "../loading.js";
import type { Route } from "../route.js";
import { Action } from "../ui/action.js";
import { FactsView } from "../ui/facts.js";
import { Heading, Query, Section, Show, UserLink } from "../ui/parts.js";
import { Table } from "../ui/table.js";

interface Step { at: number; passed: string; user: string; device: string; node?: number }
interface Way { seq: number; way: Step[]; not_received_by?: string[] }
interface DeliveryStep { step: string; state: string; rule: string; reason: string }

const following = "All nodes record the way of its new messages for ten minutes.";

export function FollowUser({ name }: { name: string }) {
  return <Action label="Follow messages" text={following} words={() => ["trace", "user", name]}
    run={() => call("POST traces?at=all", { user: `@${name}` })} />;
}

export function FollowRoom({ id }: { id: string }) {
  return <Action label="Follow messages" text={following} words={() => ["trace", "room", id]}
    run={() => call("POST traces?at=all", { conversation: id })} />;
}

export function Trace({ query: { conversation, message, user } }: Route) {
  return <>
    <Heading title="The way of a message">
      {conversation && <FollowRoom id={conversation} />}
      <Action label="Stop following" text="All nodes stop recording." words={() => ["trace", "off"]}
        run={() => call("DELETE traces?at=all")} />
    </Heading>
    <Query button="Show" fields={[
      ["conversation", "Conversation", "An id, or ada,bob"], ["message", "Message", "Its seq, or DEVICE/COUNTER"],
      ["user", "Recipient", "Optional: a name, or id:ID"],
    ]} />
    {conversation && message ? <Message conversation={conversation} message={message} user={user} />
      : <p class="dim">Any message shows who has it. A message that was followed also shows where its time went.</p>}
  </>;
}

function Message({ conversation, message, user }: { conversation: string; message: string; user?: string }) {
  const path = url`conversations/${conversation}/messages/` + message.split("/").map(encodeURIComponent).join("/");
  return (
    <Show of={useAnswer<Way>(path)}>{found => <>
      {user && <Delivery conversation={conversation} seq={found.seq} user={user.replace(/^@/, "")} />}
      <FactsView facts={found} without={["way", "not_received_by", "client_id"]} />
      {!!found.not_received_by?.length && <p class="notice">
        Not received by {found.not_received_by.map(name => <Fragment key={name}><UserLink name={name} /> </Fragment>)}
        <br />Enter a recipient to see what holds the message back.
      </p>}
      <Section title="Way"><TimeLine steps={found.way} /></Section>
    </>}</Show>
  );
}

function Delivery({ conversation, seq, user }: { conversation: string; seq: number; user: string }) {
  const path = url`users/@${user}/delivery?conversation=${conversation}&seq=${seq}`;
  return (
    <Section title={`Delivery to ${user}`}>
      <Show of={useAnswer<{ steps: DeliveryStep[] }>(path)}>{({ steps }) =>
        <Table label="Delivery" rows={steps} empty="" columns={[
          { title: "Step", cell: x => x.step },
          { title: "State", cell: x => x.state },
          { title: "Rule", cell: x => x.rule },
          { title: "Reason", cell: x => x.reason },
        ]} />}
      </Show>
    </Section>
  );
}

function TimeLine({ steps }: { steps: Step[] }) {
  const start = steps[0]?.at ?? 0;
  const percent = (us: number) => `${100 * us / Math.max(steps.at(-1)!.at - start, 1)}%`;
  const before = (x: Step) => steps[steps.indexOf(x) - 1]?.at ?? start;
  return <>
    <Table label="Way" rows={steps} empty="This message was not followed." columns={[
      { title: "Step", cell: x => x.passed },
      steps[0]?.node !== undefined && { title: "Node", cell: x => x.node },
      { title: "User", cell: x => <UserLink name={x.user} /> },
      { title: "Device", cell: x => <code>{x.device}</code> },
      { title: "After", number: true, cell: x => duration(x.at - start) },
      { title: "Time since the step before", cell: x =>
        <span class="bar">
          <i style={{ marginLeft: percent(before(x) - start), width: percent(x.at - before(x)) }} />
        </span> },
    ]} />
    {steps[0]?.node !== undefined && <small>Each node has its own clock.</small>}
  </>;
}
