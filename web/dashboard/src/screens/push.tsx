import { Fragment, h } from "preact";

import { useStore } from "../../../chat/src/ui/hooks.js";
import { call, url } from "../api.js";
import { watched } from "../figures/monitor.js";
import { perSecond, type Sample } from "../figures/samples.js";
import { count } from "../format.js";
import { useAnswer } from "../loading.js";
import { Action } from "../ui/action.js";
import { Heading, Show, State } from "../ui/parts.js";
import { Plot } from "../ui/plot.js";
import { Table } from "../ui/table.js";

interface App { name: string; provider: string; state: string; text: boolean }

const results = (outcome: string) => (samples: Sample[]) => perSecond(samples, RegExp(`push_results.* ${outcome}$`));

export function TestPush({ name }: { name: string }) {
  return <Action label="Test push" text="Each device with a token gets a notification."
    words={() => ["push", "test", name]} run={() => call(url`POST users/@${name}/test-push`)}
    afterwards="This came of it." />;
}

function Switch({ app: { name, state } }: { app: App }) {
  const next = state === "off" ? "on" : "off";
  return <Action label={`Switch ${next}`} text="An app that is off sends no notifications."
    words={() => ["push", next, name]} run={() => call(url`PATCH push/${name}`, { off: next === "off" })} />;
}

export function Push() {
  const seen = useStore(watched);
  return <>
    <Heading title="Push notifications" />
    <Show of={useAnswer<{ apps: App[] }>("push", true)}>{({ apps }) =>
      <Table label="Push apps" rows={apps} empty="There is no push app. Add one with parleyctl push add." columns={[
        { title: "App", cell: x => x.name },
        { title: "Provider", cell: x => x.provider },
        { title: "State", cell: x => <State good={x.state === "on"} text={x.state} /> },
        { title: "Shows texts", cell: x => x.text ? "yes" : "no" },
        { title: "Actions", cell: x => <Switch app={x} /> },
      ]} />}
    </Show>
    <div class="plots">
      <Plot title="Notifications a second" of={seen} seconds={300} format={count}
        series={{ sent: results("sent"), refused: results("refused") }} />
      <Plot title="Not delivered" of={seen} seconds={300} format={count}
        series={{ "tried later": results("later"), "token gone": results("gone") }} />
    </div>
  </>;
}
