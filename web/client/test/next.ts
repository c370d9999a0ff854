// Builds examples/next for production from the packed library, and uses it. It installs Next.js, so only
// `./check --sdks` runs it.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { it } from "node:test";

import axe from "axe-core";

import { openBrowser } from "../../test/browser.js";
import { takePort } from "../../test/ports.js";
import { defer, suite } from "../../test/suite.js";
import { jwtOf, startJwtFixture } from "../../test/users.js";
import { becomes, eventually, timeout } from "../../test/wait.js";
import { connect, type Said } from "../src/node.js";

const cwd = mkdtempSync(join(tmpdir(), "parley-next-"));
process.once("exit", () => rmSync(cwd, { recursive: true }));
const npm = (...words: string[]) => execFileSync("npm", words, { cwd, encoding: "utf8" }).trim();

cpSync("examples/next", cwd, { recursive: true });
// The build checks the types of this file too.
writeFileSync(join(cwd, "app/tags.tsx"), `export const bubble = <parley-bubble open layout="chat" />;
  // @ts-expect-error There is no such layout.
  export const chat = <parley-chat layout="wide" />;`);
npm("install", "--no-audit", "--no-fund", "--ignore-scripts", `./${npm("pack", "--silent", resolve("client"))}`);
const built = npm("run", "build");

const [node, browser, port] = await Promise.all([startJwtFixture(), openBrowser(), takePort()]);
const site = `http://127.0.0.1:${port}`;
const server = spawn("node_modules/.bin/next", ["start", "--hostname", "127.0.0.1", "--port", String(port)], {
  cwd, stdio: ["ignore", "ignore", "inherit"],
  env: { ...process.env, NEXT_TELEMETRY_DISABLED: "1", PARLEY_URL: node.url, PARLEY_KEY: node.apiKey },
});

suite("the Next.js app", () => Promise.all([browser.close(), node.close()]).finally(() => server.kill()), () => {
  it("builds without a warning, and its server renders the page with the fallback", async () => {
    assert.match(built, /Compiled successfully/);
    assert.match(await (await eventually(() => fetch(site))).text(), /<h1>Hilfe<\/h1><p>Der Chat wird geladen/);
  });

  it("hydrates without an error, signs in, and chats in German with its own parts", async () => {
    const support = connect(node.url, { user: "support", login: () => ({ jwt: jwtOf("support") }) });
    defer(() => support.close());
    await support.setProfile({ display_name: "Kundendienst" });
    const questions: Said[] = [];
    support.on("message", message => questions.push(message));
    const page = await browser.newPage({ locale: "en-GB" });
    const faults: string[] = [];
    page.on("pageerror", error => faults.push(error.message)).setDefaultTimeout(timeout);
    page.on("console", line => line.type() === "error" && faults.push(line.text()));

    await page.goto(site);
    await page.locator(".heading", { hasText: /Kundendienst.*Montag/ }).last().waitFor();
    await page.getByRole("button", { name: "Wo ist mein Paket?" }).click();
    await becomes(() => page.getByPlaceholder("Deine Frage").inputValue(), "Wo ist mein Paket?");
    await page.getByRole("button", { name: "Senden", exact: true }).click();
    await becomes(() => questions.map(({ text }) => text), ["Wo ist mein Paket?"]);
    await support.conversation(questions[0]!.conversation).send({ text: "Es kommt morgen.", data: { order: 17 } });
    await page.getByText("Bestellung 17").waitFor();
    await page.reload();
    for (const text of ["Bestellung 17", "Es kommt morgen.", "Heute"])
      await page.getByText(text).first().waitFor();
    await page.evaluate(axe.source);
    assert.deepEqual(await page.evaluate("axe.run().then(({ violations }) => violations.map(({ id }) => id))"), []);
    assert.deepEqual(faults, []);
  });
});
