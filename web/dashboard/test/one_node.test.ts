import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import axe from "axe-core";

import { directId, userId } from "../../client/src/index.js";
import { openBrowser } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { startJwtNode, User } from "../../test/users.js";
import { eventually } from "../../test/wait.js";
import { linkOf, Operator, withDashboard } from "./operator.js";

const hostile = "<img src=x onerror=alert(1)><b>";
const folder = mkdtempSync(join(tmpdir(), "parley-dashboard-"));
const [browser, node] = await Promise.all([openBrowser(), startJwtNode(...withDashboard)]);
const [ada, eve] = [await User.create(node, "ada"), await User.create(node, "eve")];

const open = (keyFile?: string) => Operator.open(browser, () => linkOf(node, keyFile));
const ctl = async <T>(...words: string[]) => JSON.parse(await node.parleyctl("--json", ...words)) as T;
const newRoom = async (title: string) => (await eve.http<{ room: string }>("POST", "rooms", { title })).room;

async function report(text: string): Promise<void> {
  const { seq } = await eve.send(ada, text);
  await ada.http("POST", "reports", { conversation: "@eve", seqs: [seq], reason: "spam", text });
}

async function asBackend(method: string, path: string): Promise<void> {
  const token = readFileSync(`${node.dataDir}/service.token`, "utf8").trim();
  const headers = { Authorization: `Bearer service~${token}` };
  const answer = await fetch(`${node.url}/v1/${path}`, { method, headers });
  assert.ok(answer.ok, await answer.text());
}

async function end(): Promise<void> {
  await Promise.all([browser.close(), node.remove()]);
  rmSync(folder, { recursive: true });
}

suite("the dashboard of one node", end, () => {
  test("a link works once, leaves the address, and gives a session until the logout", async () => {
    let link = "";
    const operator = await Operator.open(browser, async () => link = await linkOf(node));
    await operator.sees("1 of 1");
    assert.match(operator.page.url(), /dashboard#\/$/);
    await (await Operator.open(browser, () => Promise.resolve(link))).sees("this link was already used");
    await operator.page.reload();
    await operator.page.getByRole("button", { name: "Log out" }).click();
    await operator.sees("Run this on a node");
  });

  test("a viewer has no action, and a moderator has only cases", async () => {
    const viewer = await open(`${node.dataDir}/viewer.key`);
    await viewer.goTo("Users");
    await viewer.follow("ada");
    await viewer.sees("Where messages stand");
    assert.equal(await viewer.page.locator("main button").count(), 0);
    for (const link of await viewer.page.locator("nav a").all()) {
      await link.click();
      await viewer.page.getByText("Loading…").first().waitFor({ state: "detached" });
      assert.deepEqual(await viewer.page.getByRole("alert").allInnerTexts(), []);
    }
    await report("buy now");
    const moderator = await open(`${node.dataDir}/moderator.key`);
    await moderator.row("Cases", "eve").getByRole("link").click();
    assert.deepEqual(await moderator.page.locator("nav a").allInnerTexts(), ["Reports"]);
    await moderator.act("Erase", { "Type erase": "erase" });
    await moderator.sees("erased");
    assert.ok(!(await ada.textsWith(eve)).includes("buy now"));
  });

  test("the command that an action shows does the same", async () => {
    const operator = await open();
    await User.create(node, "mallory");
    await operator.goTo("Users");
    await operator.page.getByLabel("Name or app id").fill("mall");
    await operator.page.keyboard.press("Enter");
    await operator.follow("mallory");
    const isLocked = async () => (await ctl<{ locked: boolean }>("inspect", "user", "mallory")).locked;
    const { command } = await operator.act("Lock", { For: "2h" });
    assert.equal(await isLocked(), true);
    await operator.act("Unlock");
    assert.equal(await isLocked(), false);
    await node.parleyctl(...command.split(" ").slice(1));
    assert.equal(await isLocked(), true);
    await operator.goTo("Log");
    await operator.page.getByRole("combobox", { name: "Log" }).selectOption("audit");
    await operator.row("Lines", /admin-lock .*mallory/).first().waitFor();
  });

  test("what cannot be undone needs its name typed, and a refusal stays in the dialog", async () => {
    const room = await newRoom("doomed");
    const operator = await open();
    await operator.goTo("Rooms");
    await operator.follow(room);
    const dialog = await operator.begin("Dissolve", { Type: "wrong" });
    assert.ok(await dialog.getByRole("button", { name: "Dissolve" }).isDisabled());
    await operator.page.keyboard.press("Escape");
    await operator.act("Dissolve", { Type: room.slice(0, 6) });
    assert.equal((await ctl<{ dissolved: boolean }>("inspect", "room", room)).dissolved, true);
    await operator.goTo("Backups");
    await operator.begin("Back up now", { Target: "relative" });
    await operator.page.keyboard.press("Enter");
    await dialog.getByRole("alert").filter({ hasText: "absolute path" }).waitFor();
  });

  test("a message is followed from a user to its way", async () => {
    const operator = await open();
    await operator.goTo("Users");
    await operator.follow("ada");
    await operator.act("Follow messages");
    const { seq } = await ada.send(eve, "followed");
    await operator.goTo("Trace");
    await operator.page.getByLabel("Conversation").fill("ada,eve");
    await operator.page.getByLabel("Message").fill(String(seq));
    await operator.page.keyboard.press("Enter");
    await operator.row("Way", "durable").waitFor();
    await operator.page.getByLabel("Recipient").fill("eve");
    await operator.page.keyboard.press("Enter");
    await operator.row("Delivery", "no_token").waitFor();
    await operator.picture("delivery");
    await operator.act("Stop following");
  });

  test("actors are sorted and filtered by the node, and lead to their state", async () => {
    const operator = await open();
    await operator.goTo("Actors");
    await operator.follow("Handled");
    await operator.page.getByLabel("Kind").fill("journal");
    await operator.page.keyboard.press("Enter");
    await operator.sees("1 of 1 actors");
    assert.match(operator.page.url(), /sort=handled&kind=journal/);
    await operator.follow("journal");
    await operator.page.locator("dd").first().waitFor();
  });

  test("keys are made, used and removed", async () => {
    const operator = await open();
    await operator.goTo("Keys");
    const { result: [key] } = await operator.act("Add an API key", { Service: "shop", Name: "till", Scopes: "send" });
    const headers = { Authorization: `Bearer ${key}`, "Content-Type": "application/json" };
    const send = async () => (await fetch(`${node.url}/v1/conversations/@ada/messages`,
      { method: "POST", headers, body: JSON.stringify({ text: "paid" }) })).ok;
    assert.equal(await send(), true);
    const expiry = operator.row("API keys", "cron").getByText("2099-06-30");
    const add = (Expires: string) =>
      operator.act("Add an API key", { Service: "shop", Name: "cron", Scopes: "send", Expires });
    for (const [expires, state] of [["2099-06-30", "attached"], ["", "attached"], ["never", "detached"]] as const) {
      await add(expires);
      await expiry.waitFor({ state });
    }
    await operator.act("Remove", { Type: "till" }, operator.row("API keys", "till"));
    await eventually(async () => assert.equal(await send(), false));
    await operator.act("Add an operator", { Name: "vera", Role: "viewer" });
    await operator.row("Operators", "vera").waitFor();
  });

  test("a webhook's dead letters are sent again, and a push app is switched", async () => {
    let status = 422;
    const receiver = createServer((_, answer) => answer.writeHead(status).end()).listen(0, "127.0.0.1");
    defer(() => receiver.close().closeAllConnections());
    await once(receiver, "listening");
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
    const operator = await open();
    await operator.goTo("Webhooks");
    await operator.act("Add a webhook", { URL: url });
    await ada.send(eve, "refused");
    const letters = async () => (await ctl<{ failed: unknown[] }>("webhook", "failed", "1")).failed.length;
    await eventually(async () => assert.ok(await letters()));
    status = 200;
    await operator.follow(url);
    await operator.act("Send again");
    await eventually(async () => assert.equal(await letters(), 0));
    await operator.act("Test");
    await operator.act("Remove", { Type: "1" });
    await operator.sees("There are none");
    await node.parleyctl("push", "add", "web", "--web", "mailto:ops@example.org");
    await operator.goTo("Push");
    await operator.act("Switch off");
    await operator.row("Push apps", /web\s*off/).waitFor();
  });

  test("a job is shown with what it waits for, until it has finished", async () => {
    const troll = await User.create(node, "troll");
    const { seq } = await troll.send(ada, "an insult");
    await ada.http("POST", "reports", { conversation: "@troll", seqs: [seq], reason: "spam" });
    await asBackend("POST", "users/@troll/erasure");
    const operator = await open(`${node.dataDir}/viewer.key`);
    await operator.goTo("Jobs");
    const job = operator.row("Jobs", userId("troll")).filter({ hasText: /^Erase.*the deletion of a case/ });
    await job.waitFor();
    const age = job.locator("td:nth-last-child(5)"); // Any job of a tenant adds a column before it.
    assert.match(await age.innerText(), /^(< 1 s|[\d.]+ (s|min))$/);
    await operator.picture("jobs");
    await asBackend("DELETE", `conversations/${directId("ada", "troll")}/cases/${seq}`);
    await operator.sees("No job is running.");
  });

  test("a backup is made and verified, and ends its alert", async () => {
    const operator = await open();
    await operator.sees("no backup of the last two days");
    await operator.goTo("Backups");
    await operator.act("Set the schedule", { Target: folder });
    await operator.row("Backups", /ago$/).waitFor();
    const isContinuous = async () => !!(await ctl<{ continuous?: boolean }>("backup", "list")).continuous;
    for (const [answer, expected] of [["yes", true], ["", true], ["no", false]] as const) {
      await operator.act("Set the schedule", { "Ship changes": answer });
      assert.equal(await isContinuous(), expected);
    }
    await operator.act("End the schedule");
    await operator.sees("There is no schedule");
    await operator.goTo("Overview");
    await operator.page.getByText("ParleyBackupOld").waitFor({ state: "detached" });
  });

  test("users' text stays text, and axe finds no violation on any screen", async () => {
    await eve.http("PATCH", "me", { display_name: hostile });
    const room = await newRoom(hostile);
    await report(hostile);
    const { cases } = await ctl<{ cases: { case: string }[] }>("reports");
    const { page } = await open();
    await page.evaluate(axe.source);
    await page.locator("nav").waitFor();
    const withText = ["#/users", "#/rooms", `#/rooms/${room}`, `#/reports/${cases[0]!.case}`];
    const others = await page.locator("nav a").evaluateAll(links => links.map(x => x.getAttribute("href")!));
    for (const [i, hash] of [...new Set([...withText, "#/users/ada", ...others])].entries()) {
      await page.emulateMedia({ colorScheme: i % 2 ? "dark" : "light" });
      await page.evaluate(hash => location.assign(hash), hash);
      await (withText.includes(hash) ? page.getByText(hostile).first().waitFor()
        : page.getByText("Loading…").first().waitFor({ state: "detached" }));
      assert.equal(await page.locator("img").count(), 0);
      const { violations } = await page.evaluate(() => (window as unknown as { axe: typeof axe }).axe.run());
      assert.deepEqual(violations.map(x => `${hash}: ${x.id} ${x.nodes[0]!.html}`), []);
    }
  });
});
