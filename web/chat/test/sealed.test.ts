import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import type { Locator } from "playwright-core";

import { addBackend } from "../../test/backend.js";
import { tablesWith } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";
import { paintPicture } from "./media.js";
import type { Visitor } from "./visitor.js";

const fixture = await Fixture.start(["--user-rate", "0"]);

const textOf = async (visitor: Visitor, selector: string) => (await visitor.page.locator(selector).textContent())!;

const showsPhoto = (visitor: Visitor) =>
  becomes(() => visitor.page.locator(".picture img").evaluate((x: HTMLImageElement) => x.naturalWidth), 900);

const fileOf = (name: string, type: string, content: BlobPart) =>
  Object.assign(new Blob([content], { type }), { name });

async function turnOnEncryption(visitor: Visitor): Promise<void> {
  await visitor.click("chatOptions");
  await visitor.choose("encryptChat");
  await visitor.click("seal");
  await visitor.sees(".encryption", visitor.text("whoCanRead"));
}

suite("sealed conversations", fixture.stop, () => {
  test("two people seal a chat, send a photo, add a second device and compare fingerprints", async () => {
    const [ada, bob] = await Promise.all([fixture.signedIn("ada"), fixture.signedIn("bob")]);
    await ada.go("#chat/@bob");
    await ada.write("Before");
    await ada.click("chatOptions");
    await ada.choose("encryptChat");
    const recoveryKey = await ada.createRecoveryKey();
    await ada.click("seal");
    await ada.sees(".encryption .error", ada.text("error_no_keys"));
    await bob.setUpEncryption();
    await ada.click("seal");
    await ada.sees(".reader", "@bob");

    await ada.write("After");
    await ada.sendFiles([await paintPicture(ada.page)]);
    await bob.row("ada").getByRole("img", { name: bob.text("encrypted") }).waitFor();
    await bob.openChat("ada");
    await showsPhoto(bob);
    await becomes(() => bob.page.locator(".bubble:has(.protection) .text").allTextContents(), ["Before"]);
    await bob.write("Nice hils");
    await bob.act("Nice hils", "edit");
    await bob.write("Nice hills");
    await ada.sees(".message", "Nice hills");

    const laptop = await fixture.signedIn("ada");
    await laptop.openChat("bob");
    await laptop.sees(".unreadable");
    await laptop.click("enterKey");
    assert.equal(await laptop.box.count(), 0);
    for (const wrong of ["AAAA", "A".repeat(32)]) {
      await laptop.enterRecoveryKey(wrong);
      await laptop.sees(".encryption .error", laptop.text("error_wrong_recovery_key"));
    }
    await laptop.enterRecoveryKey(recoveryKey.toLowerCase());
    await laptop.sees(".message", "Nice hills");
    await showsPhoto(laptop);
    await laptop.write("From the laptop");
    await Promise.all([ada, bob].map(x => x.sees(".message", "From the laptop")));
    await bob.sees(".change", "ada added a device");

    await bob.click("encrypted");
    await bob.sees(".reader", "2 devices");
    for (const [one, other] of [[bob, ada], [bob, laptop], [ada, bob]] as const)
      assert.equal(await textOf(one, ".reader .fingerprint"), await textOf(other, ".own-fingerprint .fingerprint"));
    assert.match(await textOf(bob, ".reader .fingerprint"), /^\d{5}( \d{5}){7}$/);
    await bob.click("verify");
    await bob.sees(".reader .verified");
    await bob.page.reload();
    await bob.click("encrypted");
    await bob.sees(".reader .verified");
  });

  test("the keyboard alone sets up keys and seals a chat", async () => {
    const [joe, sam] = await Promise.all([fixture.signedIn("joe"), fixture.clientWithKeys("sam")]);
    const tabTo = async (control: Locator) => {
      await control.waitFor();
      await until(async () => {
        await joe.press("Tab");
        return control.evaluate(x => x === document.activeElement);
      });
    };
    await joe.go("#chat/@sam");
    await joe.button("chatOptions").press("Enter");
    await joe.sees(".menu :focus", joe.text("encryptChat"));
    await joe.press("Enter");
    await tabTo(joe.button("createKey"));
    await joe.press("Enter");
    await joe.sees("[name=saved]:focus");
    await joe.press("Space", "Tab", "Enter");
    await tabTo(joe.button("seal"));
    await joe.press("Enter");
    await tabTo(joe.button("verify"));
    await joe.press("Enter");
    await joe.sees(".verified");
    await joe.press("Escape");
    await joe.sees("textarea:focus");
    await joe.press("h", "i", "Enter");
    await becomes(() => sam.with("joe").last?.text, "hi");
  });

  test("the page loads the module only when it needs it, and again after a failure", async () => {
    const { ada } = await fixture.pair();
    await ada.write("plain");
    await ada.sees(".own:not(.waiting)");
    assert.deepEqual(await ada.page.evaluate(() =>
      performance.getEntriesByType("resource").filter(x => x.name.includes("sealed"))), []);
    await ada.page.route("**/parley-sealed.js*", route => route.abort(), { times: 1 });
    await ada.click("settings");
    await ada.tab("encryption");
    await ada.sees("dialog .error");
    await ada.tab("profile");
    await ada.tab("encryption");
    await ada.button("createKey").waitFor();
  });

  test("messages wait while a verified fingerprint has changed", async () => {
    const { ada, bob, toAda } = await fixture.sealedPair();
    await ada.click("encrypted");
    await ada.click("verify");
    await ada.sees(".verified");
    await ada.click("close");
    await bob.replaceKey();
    await toAda.send("new key");
    await ada.sees(".message:has(.untrusted)", "new key");
    await ada.sees(".change", "has changed");
    await ada.write("is that you?");
    await ada.sees(".waiting", ada.text("waitsForReview"));
    await ada.click("review");
    assert.equal(await textOf(ada, ".reader .fingerprint"), (await bob.keys.keys()).fingerprint);
    await ada.click("acceptUnverified");
    await becomes(() => toAda.last?.text, "is that you?");
    await ada.seesNo(".untrusted, .encryption-notice, .verified");
  });

  test("who has lost the recovery key replaces it, and the other device asks for the new one", async () => {
    const { ada, bob, toAda } = await fixture.sealedPair();
    const laptop = await fixture.signedIn(ada.name);
    await laptop.openChat(bob.user);
    await laptop.click("enterKey");
    await laptop.page.getByText(laptop.text("lostKey")).click();
    const recoveryKey = await laptop.createRecoveryKey("replaceKey");
    await laptop.write("new here");
    await becomes(() => toAda.last?.text, "new here");
    await laptop.sees(".unreadable", laptop.text("unreadable_no_key"));
    await laptop.click("close");
    await laptop.click("enterKey");
    await laptop.sees(".encryption", laptop.text("oldMessagesLead"));
    await ada.sees(".encryption-notice", ada.text("keys_replaced"));
    await ada.page.locator(".encryption-notice button").click();
    await ada.enterRecoveryKey(recoveryKey);
    await ada.sees(".message", "new here");
    await ada.sees(".message", "hello");
  });

  test("a room names who has no keys, lets them in later, and shuts out who is removed", async () => {
    const [kim, lee, max] =
      await Promise.all([fixture.signedIn("kim"), fixture.signedIn("lee"), fixture.clientWithKeys("max")]);
    const [room] = await Promise.all([(await fixture.client("kim")).createRoom("Club", ["lee", "max"]),
      kim.setUpEncryption()]);
    await kim.openChat("Club");
    await turnOnEncryption(kim);
    await kim.sees(".without-keys", "@lee");
    await kim.write("too early");
    await lee.openChat("Club");
    await lee.sees(".event", "kim turned on end-to-end encryption");
    await lee.sees(".unreadable");
    await lee.click("setUp");
    await lee.createRecoveryKey();
    await lee.write("here I am");
    await kim.sees(".message", "here I am");
    await kim.sees(".reader", "@lee");
    await kim.seesNo(".without-keys, .encryption-notice");
    await becomes(() => max.conversation(room.id).last?.text, "here I am");
    await room.kick(["max"]);
    await kim.write("without max");
    await lee.sees(".change", "max can no longer read");
    await kim.seesNo(".reader", "@max");
    assert.equal(await lee.message("too early").count(), 0);
  });

  test("a member seals a managed room once the backend allows it", async () => {
    const [noa, backend] = [await fixture.signedIn("noa"), await addBackend(fixture.node, "shop", "rooms")];
    await noa.setUpEncryption();
    await backend("PUT", "rooms/key:17", { title: "Order", members: ["noa"] });
    await noa.openChat("Order");
    await noa.sees(".bar", "1 member");
    await noa.click("chatOptions");
    await noa.sees(".menu");
    await noa.seesNo(".menu", noa.text("encryptChat"));
    await noa.press("Escape");
    await backend("PATCH", "rooms/key:17", { sealable: true });
    await noa.page.reload();
    await noa.sees(".bar", "1 member");
    await turnOnEncryption(noa);
  });

  test("a device outside the group is offered Repair", async () => {
    const { ada, bob, toAda } = await fixture.sealedPair();
    const { epoch: base, head } = await bob.request("key_log", { conversation: toAda.id });
    await bob.request("commit", { to: toAda.id, base, head, commit: btoa("garbage") });
    await ada.page.reload();
    await ada.sees(".encryption-notice", ada.text("outside"));
    await ada.click("repair");
    await ada.seesNo(".encryption-notice");
    await toAda.send("repaired");
    await ada.sees(".message", "repaired");
  });

  test("HTML and SVG are downloaded, and never shown", async () => {
    const { ada, toAda } = await fixture.sealedPair();
    const script = "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>";
    for (const [name, type] of [["a.html", "text/html"], ["b.svg", "image/svg+xml"]] as const) {
      await toAda.sendFile(fileOf(name, type, script));
      const link = ada.message(name).locator(".file");
      const [download] = await Promise.all([ada.page.waitForEvent("download"), link.click()]);
      assert.deepEqual([download.suggestedFilename(), await readFile(await download.path(), "utf8")], [name, script]);
      const tab = await ada.page.context().newPage(); // As after "Open link in new tab".
      await assert.rejects(tab.goto((await link.getAttribute("href"))!), /Download is starting/);
    }
  });

  test("a damaged file says so, and a click tries again", async () => {
    const { ada, toAda } = await fixture.sealedPair();
    await ada.page.route(/messages\/\d+\/file/, route => route.fulfill({ body: "something else" }), { times: 1 });
    const { buffer } = await paintPicture(ada.page);
    await toAda.sendFile(fileOf("hills.png", "image/png", new Uint8Array(buffer)));
    await ada.sees(".attachment .error", ada.text("error_damaged_file"));
    await ada.message("hills.png").locator(".file").click();
    await showsPhoto(ada);
  });

  test("a sealed chat forwards only to sealed chats", async () => {
    const { ada, bob } = await fixture.sealedPair();
    const [, vault] = await Promise.all([bob.createRoom("Open", [ada.name]), bob.createRoom("Vault", [ada.name])]);
    await bob.keys.seal(vault);
    await ada.row("Open").waitFor();
    await ada.row("Vault").getByRole("img", { name: ada.text("encrypted") }).waitFor();
    await ada.act("hello", "forward");
    await ada.sees("dialog", ada.text("forwardsOnlySealed"));
    assert.equal(await ada.row("Open").count(), 0);
    await ada.row("Vault").click();
    await becomes(() => vault.last?.text, "hello");
  });

  test("a reply quotes a sealed message that is not on the page", async () => {
    const { ada, toAda } = await fixture.sealedPair();
    const { seq } = await toAda.send("the question");
    await times(80, number => toAda.send(`filler ${number}`));
    await ada.write("read");
    await becomes(() => toAda.last?.text, "read");
    await toAda.send({ text: "the answer", reply_to: seq });
    await ada.page.reload();
    await ada.sees(".quote", "the question");
  });

  test("a report says what it discloses, and moderators then read the message", async () => {
    const { ada, toAda } = await fixture.sealedPair();
    await toAda.send("something nasty");
    await ada.act("something nasty", "reportMessage");
    await ada.sees("dialog .notice", ada.text("discloses_message"));
    await ada.click("sendReport");
    await ada.sees(".toast", ada.text("reported"));
    const { cases } = JSON.parse(await fixture.node.parleyctl("--json", "reports")) as { cases: { case: string }[] };
    assert.match(await fixture.node.parleyctl("report", "show", cases[0]!.case), /something nasty/);
  });

  test("a shared computer gets no keys, and cannot write", async () => {
    const { ada, bob } = await fixture.sealedPair();
    const guest = await fixture.visit();
    await guest.checkbox("shared").check();
    await guest.signIn(ada.name);
    await guest.openChat(bob.user);
    await guest.sees(".encryption-notice", guest.text("keys_unavailable"));
    assert.equal(await guest.box.count(), 0);
  });

  test("a browser never stores the recovery key, and deletes its keys when another device logs it out", async () => {
    const { ada, recoveryKey } = await fixture.sealedPair();
    assert.deepEqual(await tablesWith(ada.page, recoveryKey), []);
    assert.notDeepEqual(await tablesWith(ada.page, "credential"), []);
    await (await fixture.client(ada.name)).request("revoke", { others: true });
    await ada.sees(".sign-in");
    await becomes(() => tablesWith(ada.page, "credential"), []);
    assert.deepEqual(await tablesWith(ada.page, "hello"), []);
  });
});
