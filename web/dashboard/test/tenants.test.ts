import assert from "node:assert/strict";
import { test } from "node:test";

import axe from "axe-core";

import { openBrowser } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { startJwtNode } from "../../test/users.js";
import { becomes, eventually } from "../../test/wait.js";
import { linkOf, Operator, withDashboard } from "./operator.js";

const [north, south] = ["North & <b>Hill</b>", "south"];
const [browser, node] = await Promise.all([openBrowser(), startJwtNode(...withDashboard)]);
const key = await node.addKey("vendor", "users", "rooms", "act", "send", "moderate", "configure");

const open = (keyFile?: string) => Operator.open(browser, () => linkOf(node, keyFile));

async function assertAccessible({ page }: Operator): Promise<void> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => (window as unknown as { axe: typeof axe }).axe.run());
  assert.deepEqual(violations.map(x => x.id), []);
}

const tiles = async ({ page }: Operator) =>
  (await page.locator(".tile").allInnerTexts()).map(text => text.replace(/\s+/g, " ").trim());

async function ask(tenant: string, route: string, body: object | string, more = {}): Promise<void> {
  const [method, path] = route.split(" ");
  const isText = typeof body === "string";
  const answer = await fetch(`${node.url}/v1/${path}`, {
    method,
    body: isText ? body : JSON.stringify(body),
    headers: {
      "Authorization": `Bearer ${key}`,
      "Content-Type": isText ? "text/plain" : "application/json",
      ...tenant && { "Parley-Tenant": encodeURIComponent(tenant) },
      ...more,
    },
  });
  assert.ok(answer.ok, await answer.text());
}

for (const [tenant, pupil, title] of [[north, "Nora", "Class 7b"], [south, "Sid", "Choir"]] as const) {
  await ask(tenant, "PUT words/flag", "fight");
  await ask(tenant, "PUT users/id:7", { display_name: pupil });
  await ask(tenant, "PUT rooms/key:class", { title, members: ["id:7"] });
  await ask(tenant, "POST conversations/key:class/messages", { text: "a fight at noon" }, { "Parley-As": "id:7" });
}

suite("the dashboard with tenants", async () => void await Promise.all([browser.close(), node.remove()]), () => {
  test("a tenant narrows users, rooms and reports, until its field is emptied", async () => {
    const operator = await open();
    const { page } = operator;
    const shows = (table: string, ...rows: RegExp[]) => eventually(async () => {
      const texts = await operator.row(table, /./).allInnerTexts();
      assert.equal(texts.length, rows.length);
      rows.forEach(row => assert.ok(texts.some(text => row.test(text)), String(row)));
    });
    await operator.goTo("Tenants");
    await shows("Tenants", /<b>Hill<\/b>\s+active/, /south\s+active/);
    await operator.picture("tenants");
    await operator.follow(north);
    await operator.follow("Users");
    await shows("Users", /\s7\s+Nora\s+North/);
    await operator.picture("tenant-users");
    await operator.goTo("Rooms");
    await shows("Rooms", /\sclass\s+Class 7b\s+North/);
    await operator.goTo("Reports");
    await shows("Cases", /open\s+North/);
    await assertAccessible(operator);
    await page.getByLabel("Tenant", { exact: true }).fill("");
    await page.getByRole("button", { name: "Show" }).click();
    await shows("Cases", /North/, /south/);
    await operator.picture("tenant-reports");
    await operator.follow(south);
    await shows("Cases", /south/);
  });

  test("a moderator sees that a word list has opened a case", async () => {
    const moderator = await open(`${node.dataDir}/moderator.key`);
    await moderator.row("Cases", south).getByRole("link").first().click();
    await moderator.row("Reports", /\(word list\).*fight/).waitFor();
    await moderator.picture("tenant-case");
  });

  test("a key is bound to a tenant", async () => {
    const operator = await open();
    await operator.goTo("Keys");
    const { command } = await operator.act("Add an API key",
      { Service: "office", Name: "desk", Scopes: "moderate", Tenant: south });
    assert.equal(command, "parleyctl key add office desk --scope moderate --tenant south");
    await operator.row("API keys", /office\s*desk\s*south/).waitFor();
    await operator.picture("tenant-keys");
  });

  test("a viewer sees a tenant's usage by day, and its quotas", async () => {
    await ask("", `PUT tenants/${encodeURIComponent(north)}/quotas`, { max_users: 500, max_file_bytes: 2 ** 30 });
    const viewer = await open(`${node.dataDir}/viewer.key`);
    await viewer.goTo("Tenants");
    await viewer.follow(north);
    await viewer.row("Usage by day", /^\d{4}-\d\d-\d\d/).first().waitFor();
    assert.match((await tiles(viewer)).join(), /^Users 1 .*,Active users 0 .*,Messages 1 .*,Stored [1-9].*,Files 0 B/);
    assert.deepEqual(await viewer.page.getByRole("region", { name: "Quotas" }).locator("dd").allInnerTexts(),
      ["500", "1 GiB", "no limit"]);
    await assertAccessible(viewer);
    await viewer.picture("tenant-usage");
    const choose = async (month: string) => {
      await viewer.page.getByLabel("Month").fill(month);
      await viewer.page.keyboard.press("Enter");
    };
    await choose("2020-02");
    await viewer.row("Usage by day", "2020-02-29").waitFor();
    assert.equal(await viewer.row("Usage by day", /./).count(), 29);
    await choose("2099-01");
    await viewer.sees("This month has not begun.");
    await viewer.picture("tenant-usage-empty");
    await choose("January");
    await viewer.page.getByRole("alert").filter({ hasText: /month/ }).waitFor();
    await viewer.picture("tenant-usage-error");
  });

  test("usage that is still being counted is marked", async () => {
    const operator = await open();
    await operator.page.route("**/usage", async route =>
      route.fulfill({ json: { ...await (await route.fetch()).json() as object, counting: true } }));
    await operator.goTo("Tenants");
    await operator.follow(south);
    await operator.page.getByRole("status").filter({ hasText: "still being counted" }).waitFor();
  });

  test("the busiest and the most failing tenants are listed", async () => {
    for (let i = 0; i < 3; ++i)
      await assert.rejects(ask(south, "POST conversations/key:none/messages", { text: "lost" }));
    const operator = await open();
    await operator.goTo("Tenants");
    await operator.follow("Busy and failing tenants");
    await operator.row("Most requests", north).waitFor();
    await becomes(async () => (await operator.row("Most failures", south).locator("td").allInnerTexts())[2], "3");
    await assertAccessible(operator);
    await operator.picture("tenant-traffic");
    await operator.follow(south);
    await operator.row("Usage by day", /./).first().waitFor();
  });

  test("the traffic of all nodes is summed, and a silent node is named", async () => {
    const counts = (tenant: string, requests: number, failures: number) => ({ tenant, requests, failures });
    const operator = await open();
    const rows = async (table: string) => (await operator.row(table, /./).allInnerTexts()).map(x => x.split(/\s+/));
    let nodes: object[] = [{ node: 1, busiest: [], failing: [] }];
    await operator.page.route("**/tenant-traffic?at=all", route => route.fulfill({ json: { nodes } }));
    await operator.goTo("Tenants");
    await operator.follow("Busy and failing tenants");
    await operator.sees("No tenant has made a request.");
    nodes = [
      { node: 1, busiest: [counts("a", 50, 0), counts("b", 30, 2)], failing: [counts("b", 30, 2)] },
      { node: 2, busiest: [counts("b", 30, 1)], failing: [counts("c", 5, 5), counts("b", 30, 1)] },
      { node: 3, error: { text: "node 3 does not answer" } },
    ];
    await operator.page.getByRole("button", { name: "Refresh" }).click();
    await becomes(() => rows("Most requests"),
      [["b", "60", "3", "5%"], ["a", "50", "0", "0%"], ["c", "5", "5", "100%"]]);
    assert.deepEqual(await rows("Most failures"), [["c", "5", "5", "100%"], ["b", "60", "3", "5%"]]);
    await operator.sees("node 3 does not answer");
  });

  test("a scheduled deletion is shown with its time", async () => {
    await ask("", "PUT tenants/west", {});
    await ask("", "PUT tenants/west/deletion", { after_days: 30 });
    const operator = await open();
    await operator.goTo("Tenants");
    const row = operator.row("Tenants", /west\s*suspended/);
    await row.waitFor();
    const [, , created, deleted] = await row.locator("td").allInnerTexts();
    assert.equal(Math.round((Date.parse(deleted!) - Date.parse(created!)) / 86_400_000), 30);
    await operator.picture("tenant-deletion");
  });
});
