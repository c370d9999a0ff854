import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { inFirefox } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { paintPicture } from "./media.js";

const fixture = await Fixture.start();

suite("two people", fixture.stop, () => {
  test("the first view has at most 165 kB gzipped, and a strict policy", async () => {
    const { ada } = await fixture.pair();
    const paths = await ada.page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    const modules = paths.filter(path => path.endsWith(".js"));
    assert.deepEqual(modules.filter(path => !/\/assets\/(page|chunk)-/.test(path)), []);
    const answers = await Promise.all([fixture.node.url, ...modules].map(url => fetch(url)));
    await Promise.all(answers.map(answer => answer.text()));
    const size = answers.reduce((sum, { headers }) => sum + Number(headers.get("content-length")), 0);
    assert.ok(answers.every(({ headers }) => headers.get("content-encoding") === "gzip"));
    assert.ok(modules.length > 0 && size <= 165_000, `${size} bytes`);
    assert.match(answers[0]!.headers.get("content-security-policy")!, /^default-src 'none'(?!.*unsafe)/);
    console.log(`the first view has ${size} bytes`);
  });

  test("two people sign up and chat, with receipts, edits, files and a room", async () => {
    const [ada, bob] = await Promise.all([fixture.visit(), fixture.visit()]);
    await Promise.all(Object.entries({ ada, bob }).map(async ([name, visitor]) => {
      await visitor.click("toSignUp");
      await visitor.signIn(name, "signUp");
      await visitor.button("writeToSomebody").waitFor();
    }));
    await ada.click("writeToSomebody");
    await ada.field("findPerson").fill("@Bob");
    await ada.click("openChat");
    await ada.write("hello");
    await ada.sees(".state-sent");
    await bob.openChat("ada");
    const typing = await ada.record(".typing");
    await bob.box.fill("h");
    await becomes(typing, ["bob is typing…"]);
    await bob.write("hi");
    await bob.sees(".state-read");

    await bob.setHidden(true);
    await ada.write("lunch?");
    await ada.message("lunch?").locator(".state-delivered").waitFor();
    await ada.press("ArrowUp");
    await ada.write("lunch at one?");
    await bob.click("edited");
    await becomes(() => bob.top.locator(".version .text").allTextContents(), ["lunch?", "lunch at one?"]);
    await bob.press("Escape");
    await bob.sees(".row", "lunch at one?");

    const plan = { name: "plan.bin", mimeType: "application/octet-stream", buffer: randomBytes(1_500_000) };
    await ada.sendFiles([plan]);
    await ada.sendFiles([await paintPicture(ada.page)]);
    if (!inFirefox) { // Playwright does not get its downloads.
      const [download] = await Promise.all([bob.page.waitForEvent("download"), bob.page.click(".file")]);
      assert.ok(readFileSync(await download.path()).equals(plan.buffer));
    }
    for (const { page } of [ada, bob])
      await becomes(() => page.locator(".picture img").evaluate((img: HTMLImageElement) => img.naturalWidth), 900);
    await becomes(() => bob.page.title(), "(3) Parley"); // A hidden tab reads nothing.
    await bob.setHidden(false);
    await ada.message("plan.bin").locator(".state-read").waitFor();

    await ada.click("newChat");
    await ada.tab("room");
    await ada.field("title").fill("Reading");
    await ada.field("members").fill("bob");
    await ada.click("createRoom");
    await ada.sees("header", "2 members");
    await bob.openChat("Reading");
    await bob.write("which book?");
    await ada.message("which book?").waitFor();
  });

  test("a node that is killed and started again shows no more than the offline bar", async () => {
    const { ada, toAda } = await fixture.pair();
    const shown = await ada.record("[role=alert], .toast, dialog, .sign-in, .empty");
    await fixture.node.kill();
    await ada.sees(".connection", /Next try in \d+ s/);
    await ada.write("are you there?");
    await ada.sees(".state-waiting");
    await ada.box.fill("half a thought");
    await fixture.node.start();
    await ada.seesNo(".connection, .waiting");
    await toAda.send("yes");
    await becomes(() => ada.page.locator(".message .text").allTextContents(), ["hello", "are you there?", "yes"]);
    assert.equal(await ada.box.inputValue(), "half a thought");
    assert.deepEqual(await shown(), [ada.text("offline")]);
  });

  test("contacts are accepted, declined, named and blocked, and show their presence", async () => {
    const { ada, bob } = await fixture.pair();
    const [eve, kim] = await Promise.all([fixture.client("eve"), fixture.client("kim")]);
    await eve.changeContact(ada.name, "request", "buy this");
    await ada.click("contacts");
    await ada.sees(".person", "buy this");
    await ada.click("refuse");
    await ada.seesNo(".person");
    assert.deepEqual((await eve.contacts("asking")).map(x => x.name), [ada.name]); // She is not told.
    await bob.changeContact(ada.name, "request");
    await ada.click("accept");
    await ada.sees("header", "online");
    await ada.button("sendMessage").waitFor(); // The row has become that of a contact, and moves no more.
    await ada.click("actionsFor", bob.user);
    await ada.choose("remark");
    await ada.field("remarkFor", bob.user).fill("Bobby");
    await ada.click("save");
    await ada.sees("header", "Bobby");
    await ada.click("actionsFor", bob.user);
    await ada.choose("block");
    await ada.sees(".read-only", "blocked");
    await ada.click("addContact");
    await ada.field("userName").fill("kim");
    await ada.field("greeting").fill("we have met");
    await ada.click("sendRequest");
    await becomes(async () => (await kim.contacts("asked"))[0]?.greeting, "we have met");
  });
});
