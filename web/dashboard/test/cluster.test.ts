// With PARLEY_PICTURES=FOLDER this also saves screenshots. overview.png is the picture of the manual.

import assert from "node:assert/strict";
import { test } from "node:test";

import { ignore } from "../../client/src/util/basics.js";
import { openBrowser } from "../../test/browser.js";
import { startCluster } from "../../test/cluster.js";
import { program } from "../../test/node.js";
import { defer, suite } from "../../test/suite.js";
import { User } from "../../test/users.js";
import { eventually } from "../../test/wait.js";
import { linkOf, Operator, withDashboard } from "./operator.js";

const [browser, nodes] = await Promise.all([openBrowser(), startCluster("apps", ...withDashboard)]);
const [first, second, third] = [nodes[0]!, nodes[1]!, nodes[2]!];
const users = await Promise.all(Array.from({ length: 6 }, () => eventually(() => User.create(first))));

/** Users write to each other until the test ends. */
function chat(): void {
  let ended = false;
  const writers = users.map(async (user, i) => {
    while (!ended)
      await user.send(users[(i + 1) % users.length]!, "hello").catch(ignore);
  });
  defer(() => {
    ended = true;
    return Promise.all(writers);
  });
}

suite("the dashboard of a cluster", () => Promise.all([browser.close(), ...nodes.map(x => x.remove())]), () => {
  test("it names a slow disk and its node", async () => {
    await second.kill();
    second.environment = { LD_PRELOAD: program("../lib/bad_disk.so"), BAD_DISK_SYNC_MS: "200" };
    await second.start();
    chat();
    const operator = await Operator.open(browser, () => linkOf(first));
    await operator.sees("The slow stage is sync on node 2");
    await operator.follow("See the latency");
    await operator.page.getByRole("combobox", { name: "Node" }).selectOption("2");
    await operator.page.getByRole("figure", { name: "sync" }).getByText(/p50 (\d{3} ms|[\d.]+ s)/).waitFor();
    await operator.picture("latency");
    const stall = operator.row("Latest stalls", /2\s*[\d.]+ m?s\s*sync\s*journal/).first();
    await stall.waitFor();
    await stall.scrollIntoViewIfNeeded();
    await operator.picture("stalls");
  });

  test("it names a dead node, and shows its replicas", async () => {
    await second.kill();
    second.environment = {};
    await second.start();
    chat();
    const operator = await Operator.open(browser, () => linkOf(first));
    await operator.sees("3 of 3");
    if (process.env.PARLEY_PICTURES) // The plots need some time to fill.
      await operator.page.waitForTimeout(300_000);
    await third.kill();
    await operator.sees("Node 3: no answer.");
    await operator.sees("2 of 3");
    await operator.page.locator(".tile", { hasText: "Clients" }).getByText("without node 3").waitFor();
    await operator.picture("overview");
    await operator.goTo("Cluster");
    await operator.row("Nodes", /^3\s*unreachable/).waitFor();
    assert.equal(await operator.page.getByRole("img", { name: "node 3 is unreachable" }).count(), 65);
    await operator.picture("cluster");
    await operator.goTo("Actors");
    await operator.sees("The actors of node 3 are missing");
    await operator.sees("The figures lack node 3");
    await operator.goTo("Jobs");
    await operator.sees("No jobs from node 3");
  });

  test("it shows round trips, the preferred zone, and a zone with majorities", async () => {
    const status = await first.parleyctl("cluster", "status");
    for (const [, node, address] of status.matchAll(/^([12]) +(\S+)/gm))
      await eventually(() => first.parleyctl("cluster", "join", `${node}=${address}/paris`));
    await eventually(() => first.parleyctl("cluster", "prefer", "paris"));
    const operator = await Operator.open(browser, () => linkOf(first));
    await operator.goTo("Cluster");
    await operator.row("Nodes", /^2.*paris \(preferred\)\s*[\d.]+ ms/).waitFor();
    await operator.sees("The loss of zone paris would stop 65 groups.");
    await operator.picture("zones");
  });

  test("a change of the cluster is previewed before it is made", async () => {
    const operator = await Operator.open(browser, () => linkOf(first));
    await operator.goTo("Cluster");
    const dialog = await operator.begin("Replace", { "New node": "4=127.0.0.1:1" }, operator.row("Nodes", /^3/));
    await dialog.getByRole("button", { name: "Preview" }).click();
    await operator.row("Preview", /^4\s*0\s*65$/).waitFor();
    assert.doesNotMatch(await first.parleyctl("cluster", "status"), /^4 /m);
    await dialog.getByLabel("Type 3").fill("3");
    await operator.picture("preview");
    await dialog.getByRole("button", { name: "Replace" }).click();
    await operator.row("Nodes", /^4/).waitFor();
    await first.kill();
    await operator.sees("Each other node has this dashboard, too");
  });
});
