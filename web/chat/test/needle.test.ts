// A random word in every kind of sealed content appears nowhere outside the browsers. A second word, sent before the
// chat is sealed, shows that the search would find it.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import type { Page } from "playwright-core";

import type { Chat, Conversation } from "../../client/src/index.js";
import { tablesWith } from "../../test/browser.js";
import { lacksRelease, releasedBundle } from "../../test/release.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { paintPicture } from "./media.js";
import { password, type Visitor } from "./visitor.js";

const scratch = mkdtempSync(join(tmpdir(), "parley-needle-"));
process.once("exit", () => rmSync(scratch, { recursive: true }));
const logs = mkdtempSync(join(scratch, "log-"));
const fixture = await Fixture.start(["--log-level", "debug", "--log-file", join(logs, "parleyd.log")]);

const newWord = () => `n${randomBytes(12).toString("hex")}`;

/** As it is, in hexadecimal digits, and in base64 at each of the three offsets. */
function occurs(word: string, haystack: Buffer[]): boolean {
  const base64 = [0, 1, 2].map(skipped => btoa(word.slice(skipped)).slice(0, -4));
  return [word, Buffer.from(word).toString("hex"), ...base64].some(form => haystack.some(x => x.includes(form)));
}

const filesIn = (folder: string): Buffer[] => readdirSync(folder, { withFileTypes: true })
  .flatMap(x => x.isDirectory() ? filesIn(join(folder, x.name)) : x.isFile() ? readFileSync(join(folder, x.name)) : []);

/** Records in the browser, because WebSocket frames are masked on the wire. */
function capture(page: Page, traffic: Buffer[]): void {
  page.on("websocket", socket => {
    const record = ({ payload }: { payload: string | Buffer }) => void traffic.push(Buffer.from(payload));
    socket.on("framesent", record).on("framereceived", record);
  });
  page.on("request", request => traffic.push(Buffer.from(request.url() + JSON.stringify(request.headers())),
    request.postDataBuffer() ?? Buffer.alloc(0)));
}

/** Returns the bodies that a webhook and a before-send hook get. */
async function addHooks(): Promise<Buffer[]> {
  const bodies: Buffer[] = [];
  const server = createServer((request, response) => void request.toArray().then(chunks => {
    bodies.push(Buffer.concat(chunks as Buffer[]));
    response.setHeader("Content-Type", "application/json").end("{}");
  }));
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await fixture.parleyctl("webhook", "add", url);
  await fixture.parleyctl("webhook", "add", url, "--before-send", "--fail", "open");
  return bodies;
}

const hooks = await addHooks();

/** The places in which each word occurs. */
async function search(traffic: Buffer[], ...words: string[]): Promise<string[][]> {
  const last = newWord();
  const [one, other] = await Promise.all([fixture.client(newWord()), fixture.client(newWord())]);
  await one.with(other.user).send(last);
  await until(() => hooks.filter(x => x.includes(last)).length >= 2);
  const data = filesIn(fixture.node.dataDir); // Before the backup compresses the newest rows.
  const backup = mkdtempSync(join(scratch, "backup-"));
  await fixture.parleyctl("backup", "create", backup);
  assert.ok(occurs("event=", filesIn(logs)));
  const places = Object.entries({ traffic, data, backup: filesIn(backup), hooks, log: filesIn(logs) });
  return words.map(word => places.flatMap(([name, haystack]) => occurs(word, haystack) ? name : []));
}

async function watched(name: string, traffic: Buffer[]): Promise<Visitor> {
  const visitor = await fixture.signedIn(name);
  capture(visitor.page, traffic);
  await visitor.page.reload();
  return visitor;
}

/** As the web chat of that release did. */
async function signInWithRelease(page: Page, user: string): Promise<void> {
  const content = releasedBundle("index.ts", "--format=iife", "--global-name=released");
  await page.goto(`${fixture.node.url}/parley.js`); // Any document of this origin that allows scripts.
  await page.addScriptTag({ content });
  await page.evaluate(async ({ user, password }) => {
    const { released } = window as unknown as { released: { Chat: typeof Chat } };
    await new released.Chat(location.origin, { user, login: () => Promise.resolve({ password }) }).settled();
    localStorage.setItem("parley-user", user);
  }, { user, password });
}

const lastFile = ({ last }: Conversation) => last?.type === "message" && last.file?.name;

const note = (word: string) => ({ name: `${word}.txt`, mimeType: `text/${word}`, buffer: Buffer.from(word) });

suite("the needle", fixture.stop, () => {
  test("is in no traffic, data directory, backup, webhook or log", async () => {
    const [needle, plain, traffic] = [newWord(), newWord(), [] as Buffer[]];
    const [ada, bob] = await Promise.all([watched("ada", traffic), fixture.clientWithKeys("bob")]);
    const recoveryKey = await ada.setUpEncryption();
    const toAda = bob.with("ada");
    await toAda.send("hello");
    await ada.openChat("bob");
    await ada.write(plain);
    await ada.sendFiles([note(plain)]);
    await becomes(() => lastFile(toAda), `${plain}.txt`);
    await bob.keys.seal(toAda);
    const vault = await bob.createRoom("Vault", ["ada"]);
    await bob.keys.seal(vault);
    await ada.button("encrypted").waitFor();

    await ada.write(`text ${needle} https://example.org/${needle}`);
    await ada.act(`text ${needle}`, "edit");
    await ada.write(`edit ${needle}`);
    await ada.act(`edit ${needle}`, "reply");
    await ada.write(`@bob reply ${needle}`);
    await ada.click("edited");
    await ada.sees(".version", `text ${needle}`);
    await ada.press("Escape");
    const photo = await paintPicture(ada.page, `${needle}.png`);
    await ada.sendFiles([photo], `caption ${needle}`);
    await ada.sendFiles([note(needle)]);
    for (const forwarded of [`reply ${needle}`, `${needle}.txt`]) {
      await ada.act(forwarded, "forward");
      await ada.row("Vault").click();
    }
    await becomes(() => lastFile(vault), `${needle}.txt`);
    await toAda.send({ location: { latitude: 1, longitude: 2, label: `place ${needle}` } });
    await ada.sees(".message", `place ${needle}`);
    await ada.box.pressSequentially(`draft @${needle}`);

    await fixture.node.kill("SIGTERM");
    // An open page sends the search's text as soon as it has a node. The next page must not know that text.
    await ada.field("searchAll").fill(needle);
    await ada.write(`offline ${needle}`);
    await ada.sees(".waiting");
    // IndexedDB has the sealed outbox in the table "size".
    await until(async () => (await tablesWith(ada.page, `offline ${needle}`)).includes("size"));
    await ada.page.goto("about:blank");
    await fixture.node.start();
    await ada.page.goto(fixture.node.url);
    await becomes(() => toAda.last?.text, `offline ${needle}`);
    const pixels = photo.buffer.subarray(1000, 1032);
    assert.ok(![...traffic, ...filesIn(fixture.node.dataDir)].some(x => x.includes(pixels)));
    assert.deepEqual(await search(traffic, needle, recoveryKey, plain),
      [[], [], ["traffic", "data", "backup", "hooks"]]);
  });

  test("is not sent by a leading tab of an earlier release", { skip: lacksRelease }, async () => {
    const [needle, traffic] = [newWord(), [] as Buffer[]];
    const [ada, bob] = await Promise.all([fixture.visit(), fixture.clientWithKeys("bob2"), fixture.client("ada2")]);
    const released = await ada.page.context().newPage();
    [ada.page, released].forEach(page => capture(page, traffic));
    await signInWithRelease(released, "ada2");
    await ada.page.reload();
    const recoveryKey = await ada.setUpEncryption();
    const toAda = bob.with("ada2");
    await bob.keys.seal(toAda);
    await toAda.send("hello");
    await ada.openChat("bob2");
    await ada.sees(".message", "hello");

    // A hidden tab leaves the lead to a visible one.
    await Promise.all([released.waitForEvent("websocket"), ada.setHidden(true),
      released.evaluate(() => document.dispatchEvent(new Event("visibilitychange", { bubbles: true })))]);
    await ada.write(`text ${needle}`);
    await ada.sendFiles([note(needle)]);
    await ada.sees(".waiting", `${needle}.txt`);
    await toAda.send("through the released tab");
    await ada.sees(".unreadable");
    assert.equal(await ada.page.locator(".waiting").count(), 2);

    await ada.setHidden(false);
    await becomes(() => lastFile(toAda), `${needle}.txt`);
    await ada.sees(".message", "through the released tab");
    assert.deepEqual(await search(traffic, needle, recoveryKey), [[], []]);
  });
});
