// With PARLEY_PICTURES=FOLDER this also saves screenshots.

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import { openBrowser } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, until } from "../../test/wait.js";
import { linkOf, Operator, withDashboard } from "./operator.js";

const [browser, node] = await Promise.all([openBrowser(), startJwtNode(...withDashboard)]);

const open = () => Operator.open(browser, () => linkOf(node));
const tilesOf = ({ page }: Operator) => page.locator(".tile b").allInnerTexts();
const dashes = Array<string>(5).fill("–");

suite("the dashboard through a loss and a restore", () => Promise.all([browser.close(), node.remove()]), () => {
  test("a tab that has slept shows no figure as current until a new one has come", async () => {
    const operator = await open();
    const { page } = operator;
    await becomes(async () => (await tilesOf(operator)).slice(0, 2), ["1 of 1", "0"]);
    await page.evaluate(`Object.defineProperty(document, "hidden", { value: true, configurable: true });
      { const now = Date.now; Date.now = () => now() + 3_600_000; }`);
    await becomes(() => tilesOf(operator), dashes);
    await operator.sees("Not current: this is the state of");
    await page.evaluate("delete document.hidden");
    await becomes(async () => (await tilesOf(operator)).slice(0, 2), ["1 of 1", "0"]);
  });

  test("a running job can be cancelled", async () => {
    const operator = await open();
    let job = { node: 1, state: "running", verifies: false, target: "/backups", read: 5e6 };
    await operator.page.route("**/v1/backups/job?at=all", async route => { // A real job would be over too soon.
      if (route.request().method() === "GET")
        return route.fulfill({ json: { nodes: [job] } });
      job = { ...job, state: "cancelled" };
      return route.continue();
    });
    await operator.goTo("Backups");
    await operator.sees("Node 1 makes a backup in /backups");
    await operator.picture("job");
    assert.equal((await operator.act("Cancel the job")).command, "parleyctl backup cancel");
    await until(() => job.state === "cancelled");
  });

  test("continuous backup shows its newest moment, or why it waits", async () => {
    const [own, folder] = await Promise.all([startJwtNode(...withDashboard), mkdtemp(join(tmpdir(), "parley-"))]);
    defer(() => own.remove().then(() => rm(folder, { recursive: true })));
    const shipTo = (target: string) =>
      own.parleyctl("backup", "schedule", join(folder, target), "--every", "6h", "--continuous");
    await shipTo("backups");
    const operator = await Operator.open(browser, () => linkOf(own));
    await operator.goTo("Backups");
    await operator.sees("The newest moment that can be restored is");
    await operator.picture("shipping");
    await shipTo("unmounted/backups");
    await operator.sees("Shipping waits: ");
    await operator.picture("shipping-waits");
  });

  test("no figure is current when the node is gone", async () => {
    await node.backUp();
    defer(() => node.start());
    const operator = await open();
    await operator.sees("No alert fires");
    await operator.page.getByRole("figure", { name: "Clients" }).getByText("connected 0").waitFor();
    await node.kill();
    await becomes(() => tilesOf(operator), dashes);
    await operator.sees("It is not known whether an alert fires");
    await operator.sees("connected –");
    await operator.sees("Not current: this is the state of");
    await operator.picture("gone");
    await operator.goTo("Latency");
    await operator.page.getByText("No figure is current.", { exact: true }).waitFor();
  });

  test("an undecided restore has an alert with advice and a warning, until it takes over", async () => {
    await node.backUp();
    await node.restore([]);
    const operator = await open();
    const { page } = operator;
    await page.locator(".notice", { hasText: "ParleyRestoreUndecided" }).getByText("backup take-over").waitFor();
    await page.getByRole("note").getByText(/^Node \d+: .*--restore-as copy/).waitFor();
    await operator.picture("undecided");
    await operator.goTo("Backups");
    const dialog = await operator.begin("Take over");
    assert.ok(await dialog.getByRole("button", { name: "Take over" }).isDisabled());
    await operator.picture("take-over");
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await operator.picture("choice");
    await operator.act("Take over", { "Type takeover": "takeover" });
    await operator.sees(/restored from the backup of \d.* It took over at \d/);
    await operator.goTo("Overview");
    await operator.sees("ParleyBackupOld");
    await page.getByText("ParleyRestoreUndecided").waitFor({ state: "detached" });
  });
});
