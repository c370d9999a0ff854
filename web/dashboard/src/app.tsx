import { Fragment, h, type FunctionComponent } from "preact";
import { useState } from "preact/hooks";

import { useStore, useWindowEvent } from "../../chat/src/ui/hooks.js";
import { Icon, type IconName } from "../../chat/src/ui/icon.js";
import type { Caller } from "./answers.js";
import { logOut } from "./api.js";
import { silentNodes, watched } from "./figures/monitor.js";
import { reloadAll } from "./loading.js";
import { currentRoute, hrefOf, type Route } from "./route.js";
import { Actors } from "./screens/actors.js";
import { Backups } from "./screens/backups.js";
import { Cluster } from "./screens/cluster.js";
import { Jobs } from "./screens/jobs.js";
import { Keys } from "./screens/keys.js";
import { Latency } from "./screens/latency.js";
import { Log } from "./screens/log.js";
import { Overview } from "./screens/overview.js";
import { Push } from "./screens/push.js";
import { Reports } from "./screens/reports.js";
import { Rooms } from "./screens/rooms.js";
import { Tenants } from "./screens/tenants.js";
import { Trace } from "./screens/trace.js";
import { Users } from "./screens/users.js";
import { Webhooks } from "./screens/webhooks.js";
import { CallerContext, OpenAction } from "./ui/action.js";
import { inWords } from "./ui/facts.js";
import { Trouble } from "./ui/parts.js";
import { screensByTenant } from "./ui/tenant.js";

const screens: [name: string, icon: IconName, view: FunctionComponent<Route>][] = [
  ["overview", "info", Overview],
  ["latency", "timer", Latency],
  ["actors", "list", Actors],
  ["trace", "forward", Trace],
  ["cluster", "copy", Cluster],
  ["jobs", "clock", Jobs],
  ["tenants", "pin", Tenants],
  ["users", "people", Users],
  ["rooms", "chat", Rooms],
  ["reports", "shield", Reports],
  ["webhooks", "link", Webhooks],
  ["push", "bell", Push],
  ["keys", "lock", Keys],
  ["backups", "download", Backups],
  ["log", "file", Log],
];

function opens({ key }: Caller, screen: string): boolean {
  const hiddenFromViewers = ["reports", "webhooks", "push", "log"];
  return key === "moderator" ? screen === "reports" : key === "full" || !hiddenFromViewers.includes(screen);
}

export function App({ caller }: { caller: Caller }) {
  const [route, setRoute] = useState(currentRoute);
  useWindowEvent("hashchange", () => setRoute(currentRoute()));
  const allowed = screens.filter(([name]) => opens(caller, name));
  const [current, , View] = allowed.find(([name]) => name === route.screen) ?? allowed[0]!;
  const role = caller.key === "full" ? "admin" : caller.key;
  const { tenant } = route.query;
  const linkTo = (name: string) => hrefOf(name, "", screensByTenant.includes(name) ? { tenant } : {});
  return (
    <CallerContext.Provider value={caller}>
      <aside>
        <div>
          <strong>Parley</strong>
          <nav>
            {allowed.map(([name, icon]) =>
              <a key={name} href={linkTo(name)} aria-current={name === current ? "page" : undefined}>
                <Icon name={icon} />{inWords(name)}{name === "overview" && <AlertCount />}
              </a>)}
          </nav>
          <small>{caller.name.replace("operator/", "") || `${role}.key`} at node {caller.node}</small>
          <button class="link" onClick={reloadAll}>Refresh</button>
          <button class="link" onClick={() => void logOut()}>Log out</button>
        </div>
      </aside>
      <main><LostNode /><View {...route} /></main>
      <OpenAction />
    </CallerContext.Provider>
  );
}

function AlertCount() {
  const count = useStore(watched).alerts?.length;
  return count ? <b title="Alerts">{count}</b> : null;
}

function LostNode() {
  const seen = useStore(watched);
  const silent = silentNodes(seen);
  if (seen.error)
    return <Trouble text={`${seen.error.message} No figure is current. Each other node has this dashboard, too.`} />;
  return <Trouble text={silent.length > 0 && `The figures lack node ${silent.join(", ")}: no answer comes.`} />;
}

export function Locked({ error }: { error?: Error }) {
  const port = location.port;
  return (
    <main class="alone">
      <h1>Parley dashboard</h1>
      <Trouble text={error?.message} />
      <p>Run this on a node. It prints a link that opens the dashboard once.</p>
      <pre>parleyctl dashboard</pre>
      {location.protocol === "http:" && <>
        <p>On another machine, open a tunnel first.</p>
        <pre>ssh -L {port}:127.0.0.1:{port} NODE</pre>
      </>}
    </main>
  );
}
