// Drives the screens as a user does, against a real node. test.sh runs it.

import assert from "node:assert/strict";
import { it } from "node:test";

import axe from "axe-core";
import type { Page } from "playwright-core";

import { blobOf, paintPicture } from "../../chat/test/media.js";
import { grow } from "../../client/src/growing.js";
import { userId, type Said } from "../../client/src/index.js";
import { isMuted } from "../../client/src/list.js";
import { Proxy } from "../../test/proxy.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { button, fileOf, inTimeline, node, open, person, stop, type Person } from "./support.js";

/** Bob owns the room, and Ada is a member. */
async function garden(title = "Garden") {
  const [ada, bob] = await Promise.all([person("Ada"), person("Bob")]);
  return { ada, bob, room: await bob.createRoom(title, [ada.user]) };
}

async function stored(user: Person, room: string): Promise<Said[]> {
  const { messages } = await (await node.device(user.appId)).listMessages(room);
  return messages.filter(x => x.type === "message") as unknown as Said[];
}

const calls = (page: Page) => page.evaluate<string[][]>("window.calls");
const box = (page: Page) => page.getByRole("textbox", { name: "Message" });
const rowOf = (page: Page, title: string) => button(page, new RegExp(`^${title}`));

async function write(page: Page, text: string): Promise<void> {
  await box(page).fill(text);
  await button(page, "Send").click();
}

async function choose(page: Page, ...items: string[]): Promise<void> {
  for (const item of items)
    await button(page.getByRole("dialog"), item).click();
}

async function act(page: Page, text: string, ...items: string[]): Promise<void> {
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await inTimeline(page, text).last().click();
  await choose(page, ...items);
}

/** Waits until the menu of a message has just these items beside the reactions, and closes it. */
async function offers(page: Page, text: string, items: string[]): Promise<void> {
  await act(page, text);
  await becomes(async () => (await page.getByRole("dialog").getByRole("button").allInnerTexts())
    .filter(label => /\w/.test(label)), items);
  await button(page, "Close").click({ position: { x: 5, y: 5 } });
}

async function isAccessible(page: Page): Promise<void> {
  await page.evaluate(axe.source);
  await becomes(() => page.evaluate(`axe.run({ runOnly: ["wcag2a", "wcag2aa"] })
    .then(x => x.violations.flatMap(y => y.nodes.map(z => y.id + " " + z.html)))`), []);
}

const isInSight = (page: Page, text: string) => inTimeline(page, text)
  .evaluateAll(all => all.map(x => x.getBoundingClientRect()).some(x => x.top >= 0 && x.bottom < innerHeight - 60));

suite("the screens in a browser", stop, () => {
  it("list: previews, badges, typing, mute, pin and search", async () => {
    const { ada, bob, room } = await garden();
    await room.send({ text: "**Water** the tomatoes", mentions: [ada.user] });
    await bob.with(ada.user).send("Lunch?");
    const page = await open(ada);
    const row = rowOf(page, "Garden");
    await row.getByText("Water the tomatoes").waitFor();
    await row.getByLabel("1 unread").waitFor();
    await row.getByLabel("1 mention").waitFor();
    await isAccessible(page);
    await until(async () => room.typing().then(() => row.getByText("Bob is typing…").count()));

    for (const items of [["Pin"], ["Mute…", "Until I turn it off"]]) {
      await row.click({ delay: 800 });
      await choose(page, ...items);
    }
    await row.getByLabel("Muted").waitFor();
    await row.getByLabel("Pinned").waitFor();
    await becomes(async () => (await row.boundingBox())!.y < (await rowOf(page, "Bob").boundingBox())!.y, true);

    await page.getByRole("searchbox").fill("gard");
    await rowOf(page, "Bob").waitFor({ state: "detached" });
    await row.waitFor();
    await page.getByRole("searchbox").fill("cucumbers");
    await page.getByText("Nothing found").waitFor();
    await page.getByRole("searchbox").fill("tomatoes");
    await button(page, /Bob: .Water the tomatoes/).click();
    await inTimeline(page, "Water the tomatoes").waitFor();
  });

  it("list: an avatar by URL loads if a backend has set it, and otherwise only with the app's consent", async () => {
    const [ada, bob, eve] = await Promise.all([person("Ada"), person("Bob"), person("Eve")]);
    const [trusted, own] = [`${node.url}/parley-icon.png?bob`, `${node.url}/parley-icon.png?eve`];
    await node.backend.putUser(`id:${bob.appId}`, { avatar: trusted });
    await eve.setProfile({ avatar: own });
    await Promise.all([bob, eve].map(each => each.with(ada.user).send("Hello")));
    for (const [avatarOrigins, expected] of [
      [undefined, [trusted]], [[node.url], [trusted, own]], [`https://a.example, ${node.url}`, [trusted, own]],
    ]) {
      const page = await open(ada, { look: { avatarOrigins } });
      await Promise.all(["Bob", "Eve"].map(name => rowOf(page, name).waitFor()));
      await becomes(() => page.evaluate(() =>
        performance.getEntriesByType("resource").map(x => x.name).filter(x => x.includes("parley-icon")))
        .then(urls => [...new Set(urls)].sort()), expected);
    }
  });

  it("offline, it says so and sends later; it has empty and error states", async () => {
    const [ada, proxy] = await Promise.all([person("Ada"), new Proxy(Number(new URL(node.url).port)).start()]);
    const page = await open(ada, { url: proxy.url });
    await page.getByText("No chats yet").waitFor();
    const room = await ada.createRoom("Garden", []);
    await rowOf(page, "Garden").click();
    await page.getByText("Nothing here yet. Say hello.").waitFor();
    proxy.goDown();
    await write(page, "Later");
    await button(page, /waiting$/).waitFor();
    await button(page, "Back").click();
    await page.getByText(/^Offline/).waitFor();
    proxy.down = false;
    await page.getByText(/^Offline/).waitFor({ state: "detached" });
    await becomes(async () => (await stored(ada, room.id)).map(x => x.text), ["Later"]);

    const stranger = await open(await person("Eve"), { room: room.id });
    await stranger.getByRole("alert").waitFor();
  });

  it("timeline: Markdown, links and mentions; other schemes and HTML stay text", async () => {
    const { ada, room } = await garden();
    await room.send("**Bold** and `code`\n\n- first\n- second");
    await room.send("[run](javascript:alert(1)) [call](tel:123) [app](myapp://pay) <img src=x> <b>raw</b>");
    await room.send("[the plan](https://example.org/plan) or [mail](mailto:bob@example.org)");
    await room.send({ text: "@ada, look", mention_spans: [{ user: ada.user, offset: 0, length: 4 }] });
    const page = await open(ada, { room: room.id });
    const weightOf = (text: string) => inTimeline(page, text).evaluate(x => getComputedStyle(x).fontWeight);
    assert.deepEqual([await weightOf("Bold"), await weightOf("second"), await weightOf("@Ada")], ["700", "400", "700"]);
    await inTimeline(page, /<img src=x> <b>raw<\/b>/).waitFor();
    assert.equal(await page.getByRole("link").count(), 2);
    await page.getByRole("link", { name: "the plan" }).click();
    await page.getByRole("link", { name: "mail" }).click();
    await becomes(() => calls(page),
      [["openLink", "https://example.org/plan"], ["openLink", "mailto:bob@example.org"]]);
    await isAccessible(page);
  });

  it("timeline: separators, quotes, reactions, threads and receipts", async () => {
    const { ada, bob, room } = await garden();
    const { seq } = await room.send("Who waters?");
    const page = await open(ada);
    await rowOf(page, "Garden").getByLabel("1 unread").click();
    await page.getByRole("heading", { name: "Today" }).waitFor();
    await page.getByRole("heading", { name: "New messages" }).waitFor();

    await act(page, "Who waters?", "👍");
    await becomes(async () => (await stored(bob, room.id))[0]!.reactions, { "👍": 1 });
    await page.getByRole("checkbox", { name: "👍 1", checked: true }).click();
    await page.getByRole("checkbox").waitFor({ state: "detached" });

    await act(page, "Who waters?", "Reply");
    await page.getByText("Replying to Bob").waitFor();
    await write(page, "I do");
    await page.getByRole("link", { name: "Bob Who waters?" }).waitFor();
    await button(page, /^Actions for You, .*(sent|received)$/).waitFor();
    await room.read((await stored(bob, room.id)).at(-1)!.seq);
    await button(page, /^Actions for You, .*read$/).waitFor();

    await act(page, "Who waters?", "Reply in thread");
    await page.getByRole("heading", { name: "Thread" }).waitFor();
    await write(page, "Where is the key?");
    await inTimeline(page, "Where is the key?").waitFor();
    await isAccessible(page);
    await button(page, "Back").click();
    await button(page, "1 reply").waitFor();
    assert.deepEqual((await stored(bob, room.id)).slice(1).map(x => [x.text, x.thread ?? x.reply_to]),
      [["I do", seq], ["Where is the key?", seq]]);
  });

  it("timeline: an admin has a label in a large room", async () => {
    const { ada, room } = await garden();
    const crowd = await Promise.all(Array.from({ length: 40 }, (_, at) => node.token(`fan${at}`)
      .then(({ name }) => ({ name, appId: `fan${at}` }))));
    await node.backend.addMembers(room.id, { members: crowd.map(({ name }) => name) });
    const last = crowd.sort((a, b) => userId(a.name) < userId(b.name) ? -1 : 1).at(-1)!; // No first page has it.
    await (await node.device(last.appId)).sendMessage(room.id, { text: "Welcome" });
    await room.changeMembers([last.name], { role: "admin" });
    const page = await open(ada, { room: room.id });
    await inTimeline(page, "admin").waitFor();
    await room.changeMembers([last.name], { role: "member" });
    await inTimeline(page, "admin").waitFor({ state: "detached" });
  });

  it("timeline: polls, link previews, locations and streamed answers", async () => {
    const { ada, bob, room } = await garden();
    const poll = await room.send({ text: "When?", poll: { options: ["Monday", "Friday"] } });
    const { seq } = await room.send("Look at this");
    await node.backend.annotateMessage(room.id, seq, "preview",
      { data: { url: "https://seeds.example.org/beans", title: "Runner beans" } });
    await room.send({ location: { latitude: 52.5, longitude: 13.4, label: "The shed" } });
    const page = await open(ada, { room: room.id });
    await page.getByRole("checkbox", { name: "Friday, 0 votes" }).click();
    await page.getByRole("checkbox", { name: "Friday, 1 vote", checked: true }).waitFor();
    await becomes(async () => (await room.votes(poll.seq)).length, 1);
    await page.getByRole("link", { name: "seeds.example.org Runner beans" }).click();
    await page.getByRole("link", { name: /^The shed/ }).click();
    await becomes(() => calls(page), [["openLink", "https://seeds.example.org/beans"],
      ["openLink", "https://www.openstreetmap.org/?mlat=52.500000&mlon=13.400000&zoom=16"]]);

    const answer = grow(bob, room, async function* () {
      yield "Sow **in May**";
      await inTimeline(page, "in May").waitFor();
      await isAccessible(page);
      yield ", not before.";
    }());
    await answer;
    await page.locator("[aria-busy]").waitFor({ state: "detached" });
    await inTimeline(page, "Sow in May, not before.").waitFor();
  });

  it("timeline: pictures with a viewer, files and voice notes", async () => {
    const { ada, room } = await garden();
    const page = await open(ada, { room: room.id });
    await room.sendFiles([blobOf(await paintPicture(page, "a.png")), blobOf(await paintPicture(page, "b.png", 1, 90))]);
    await room.sendFile(fileOf("plan.pdf", "application/pdf", "the plan"));
    await room.sendFile(fileOf("voice.m4a", "audio/mp4"), { duration_ms: 14_000, waveform: "20ff80" });

    await button(page, "a.png").click();
    const viewer = page.getByRole("dialog");
    await viewer.getByText("1 of 2").waitFor();
    await button(viewer, "Next picture").click();
    await becomes(() => viewer.getByRole("img", { name: "b.png" }).last()
      .evaluate((x: HTMLImageElement) => x.naturalWidth), 900);
    await isAccessible(page);
    await button(viewer, "Close").click();

    await page.getByRole("link", { name: /^plan\.pdf/ }).click();
    await until(async () => (await calls(page)).length);
    assert.equal(await (await fetch((await calls(page))[0]![1]!)).text(), "the plan");

    await inTimeline(page, "0:14").waitFor();
    await button(page, "Play").click();
    await inTimeline(page, "0:03").waitFor();
    await until(async () => (await calls(page)).length === 2);
    await button(page, "Pause").click();
    await becomes(async () => (await calls(page)).slice(1), [["play", "la la"], ["pause"]]);
  });

  it("timeline: a failed send says why, and can be tried again", async () => {
    const { ada, bob, room } = await garden();
    await node.backend.putAppWords("refuse", new Blob(["weeds"]));
    const page = await open(ada, { room: room.id });
    await write(page, "weeds");
    await page.getByRole("alert").getByText(/^Not sent\./).waitFor();
    await node.backend.putAppWords("refuse", new Blob([""]));
    await until(async () => {
      await button(page, "Try again").evaluateAll(all => all.forEach(x => (x as HTMLElement).click()));
      return (await stored(bob, room.id)).length;
    });
    await page.getByRole("alert").waitFor({ state: "detached" });
    assert.deepEqual((await stored(bob, room.id)).map(x => x.text), ["weeds"]);
  });

  it("timeline: opens at an old message, scrolls to both ends, and marks as read only at the last", async () => {
    const [{ ada, room }, seqs] = [await garden(), [] as number[]];
    for (let i = 0; i < 160; ++i)
      seqs.push((await room.send(`Note ${i}`)).seq);
    const laptop = await node.device(ada.appId);
    const unread = async () => (await laptop.listConversations()).conversations[0]!.unread;
    const page = await open(ada, { room: room.id, at: seqs[70] });
    await until(() => isInSight(page, "Note 70"));
    await page.mouse.move(180, 300);
    const scrollTo = (text: string, by: number) =>
      until(() => page.mouse.wheel(0, by).then(() => isInSight(page, text)));
    await scrollTo("Note 0", -400);
    assert.equal(await unread(), 160);
    await scrollTo("Note 159", 400);
    await becomes(unread, 0);
    await page.reload();
    await until(() => isInSight(page, "Note 70"));
    await write(page, "Own");
    await until(() => isInSight(page, "Own"));
  });

  it("composer: mention suggestions, edits, attachments, voice notes and drafts", async () => {
    const { ada, bob, room } = await garden();
    const last = async () => (await stored(bob, room.id)).at(-1);
    const page = await open(ada);
    await rowOf(page, "Garden").click();
    await box(page).fill("Hello @B");
    await button(page.getByLabel("Suggestions"), /^Bob/).click();
    await button(page, "Send").click();
    await becomes(async () => (await last())?.mentions, [bob.user]);

    await write(page, "Tpyo");
    await becomes(async () => (await last())?.text, "Tpyo");
    await act(page, "Tpyo", "Edit");
    await box(page).fill("Typo");
    await button(page, "Save").click();
    await button(page, /edited/).waitFor();
    await becomes(async () => (await last())?.text, "Typo");

    for (const source of ["Camera", "Pictures", "Files"]) {
      await button(page, "Attach files").click();
      await button(page, source).click();
      await page.getByText({ Camera: /settings of your phone/, Pictures: "photo.png", Files: "plan.txt" }[source]!)
        .waitFor();
    }
    await isAccessible(page);
    await write(page, "Both");
    await becomes(async () => (await last())?.attachments?.map(x => x.name), ["photo.png", "plan.txt"]);

    await button(page, "Record a voice message").click();
    await button(page, "Send").click();
    await becomes(async () => (await last())?.file?.type, "audio/mp4");
    await button(page, "Play").waitFor();

    await box(page).fill("Not yet");
    await button(page, "Back").click();
    await rowOf(page, "Garden").getByText("Draft:").waitFor();
    await rowOf(page, "Garden").click();
    assert.equal(await box(page).inputValue(), "Not yet");
  });

  it("composer: a reply ends when its message is recalled, erased or deleted", async () => {
    const [ada, bob, eve] = await Promise.all([person("Ada"), person("Bob"), person("Eve")]);
    const [room, direct] = [await ada.createRoom("Garden", [bob.user, eve.user]), bob.with(ada.user)];
    const { seq } = await bob.conversation(room.id).send("Recalled");
    await eve.conversation(room.id).send("Erased");
    await direct.send("Deleted");
    const page = await open(ada);
    for (const [title, text, remove] of [
      ["Garden", "Recalled", () => bob.conversation(room.id).recall(seq)],
      ["Garden", "Erased", () => node.backend.eraseUser(`id:${eve.appId}`)],
      ["Bob", "Deleted", () => node.backend.deleteConversation(direct.id)],
    ] as const) {
      await rowOf(page, title).click();
      await act(page, text, "Reply");
      await page.getByText(/^Replying to/).waitFor();
      await remove();
      await becomes(() => page.getByText(new RegExp(`^(Replying to|${text}$)`)).count(), 0);
      await button(page, "Back").click();
    }
  });

  it("composer: an edit ends a recording for good", async () => {
    const { ada, room } = await garden();
    await ada.conversation(room.id).send("Mine");
    const page = await open(ada, { room: room.id });
    await button(page, "Record a voice message").click();
    await page.getByRole("timer").waitFor();
    await act(page, "Mine", "Edit");
    await button(page, "Cancel").click();
    await button(page, "Record a voice message").waitFor();
  });

  it("actions: a member copies, recalls, reports and blocks, and gets nothing of a moderator's", async () => {
    const { ada, bob, room } = await garden();
    await room.send("Buy now");
    const page = await open(ada, { room: room.id });
    await offers(page, "Buy now", ["Reply", "Copy text", "Report message", "Block"]);
    await act(page, "Buy now", "Copy text");
    await becomes(() => calls(page), [["copy", "Buy now"]]);

    await write(page, "Oops");
    await button(page, /^Actions for You, .*(sent|received)$/).waitFor();
    await offers(page, "Oops", ["Reply", "Copy text", "Edit", "Delete"]);
    await act(page, "Oops", "Delete", "Delete for everybody");
    await becomes(async () => (await stored(bob, room.id)).map(x => x.text), ["Buy now"]);

    await act(page, "Buy now", "Report message");
    await page.getByRole("radio", { name: /^Spam/ }).click();
    await isAccessible(page);
    await choose(page, "Send report");
    await page.getByText("Thank you. The report was sent.").waitFor();
    await act(page, "Buy now", "Block");
    await page.getByText("Message of a person you blocked").waitFor();
    const { contacts } = await (await node.device(ada.appId)).listContacts({ which: "blocked" });
    assert.deepEqual(contacts.map(x => x.name), [bob.user]);
  });

  it("actions: offline, a block and a report fail at once, and the form keeps the report", async () => {
    const [{ ada, room }, proxy] = await Promise.all([garden(), new Proxy(Number(new URL(node.url).port)).start()]);
    await room.send("Buy now");
    const page = await open(ada, { room: room.id, url: proxy.url });
    await inTimeline(page, "Buy now").waitFor();
    proxy.goDown();
    await page.getByText(/^Offline/).waitFor();
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 3_600_000); // No request times out.
    await act(page, "Buy now", "Block");
    await page.getByText(/^The server cannot be reached/).waitFor();
    await page.clock.resume();

    await act(page, "Buy now", "Report message");
    await page.getByRole("radio", { name: /^Spam/ }).click();
    await page.getByRole("dialog").getByRole("textbox").fill("Every day");
    await choose(page, "Send report");
    await page.getByRole("dialog").getByText(/^The server cannot be reached/).waitFor();
    assert.equal(await page.getByRole("dialog").getByRole("textbox").inputValue(), "Every day");
    proxy.down = false;
    await page.getByText(/^Offline/).waitFor({ state: "detached" });
    await choose(page, "Send report");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    assert.deepEqual((await ada.reports()).map(x => x.reason), ["spam"]);
  });

  it("actions: a moderator pins, deletes, mutes and bans; a control without its adapter is hidden", async () => {
    const { ada, bob, room } = await garden();
    for (const text of ["Keep", "Rude"])
      await ada.conversation(room.id).send(text);
    const page = await open(bob, { room: room.id, without: ["copy", "record"] });
    await offers(page, "Rude",
      ["Reply", "Pin", "Report message", "Delete", "Block", "Mute the author…", "Ban the author…"]);
    assert.equal(await button(page, "Record a voice message").count(), 0);
    await act(page, "Keep", "Pin");
    await page.getByLabel("Pinned").waitFor();
    await act(page, "Rude", "Delete", "Delete for everybody");
    await becomes(async () => (await stored(bob, room.id)).map(x => x.text), ["Keep"]);

    await act(page, "Keep", "Mute the author…", "1 hour");
    await page.getByText("The author is muted.").waitFor();
    const muted = await open(ada, { room: room.id });
    await muted.getByText("An admin has muted you in this room.").waitFor();
    assert.equal(await box(muted).count(), 0);
    await act(page, "Keep", "Ban the author…", "Ban");
    await becomes(async () => (await room.members("banned")).map(x => x.name), [ada.user]);
  });

  it("actions: a moderator undoes a mute and a ban", async () => {
    const { ada, bob, room } = await garden();
    await ada.conversation(room.id).send("Rude");
    const page = await open(bob, { room: room.id });
    await act(page, "Rude", "Mute the author…", "1 hour");
    await act(page, "Rude", "Unmute");
    await becomes(async () => (await room.members()).some(x => isMuted(x)), false);
    await act(page, "Rude", "Ban the author…", "Ban");
    await act(page, "Rude", "Unban");
    await becomes(() => room.members("banned"), []);
  });

  it("all: themes, Arabic from right to left, and safe areas", async () => {
    const { ada, room } = await garden();
    await room.send("Theirs");
    await ada.conversation(room.id).send("Mine");
    const page = await open(ada, { look: { lang: "ar", insets: { top: 50, bottom: 30 } } });
    assert.ok((await page.getByRole("heading", { name: "المحادثات" }).boundingBox())!.y >= 50);
    await rowOf(page, "Garden").click();
    const [theirs, mine] = await Promise.all(["Theirs", "Mine"].map(text => inTimeline(page, text).boundingBox()));
    assert.ok(mine!.x < theirs!.x);
    const [back, input] =
      await Promise.all([button(page, "رجوع"), page.getByRole("textbox")].map(x => x.boundingBox()));
    assert.ok(back!.y >= 50 && back!.x > 300 && input!.y + input!.height <= 730);

    const brightness = () => inTimeline(page, "Mine").evaluate(x => Number(/\d+/.exec(getComputedStyle(x).color)));
    assert.ok(await brightness() < 64);
    await isAccessible(page);
    await page.emulateMedia({ colorScheme: "dark" });
    await until(async () => await brightness() > 192);
    await isAccessible(page);
  });

  it("all: a picture inside an app's part has equal margins in its bubble", async () => {
    const { ada, room } = await garden();
    const page = await open(ada, { room: room.id, withParts: true });
    const file = blobOf(await paintPicture(page, "a.png"));
    await room.sendFiles([{ file, width: 600, height: 400 }], { text: "Hi" });
    const [left, right] = await button(page, "a.png").evaluate(picture => {
      const [inner, outer] = [picture, picture.closest("[tabindex='-1']")!].map(x => x.getBoundingClientRect());
      return [inner!.left - outer!.left, outer!.right - inner!.right];
    });
    assert.equal(right, left);
  });

  it("all: an app replaces parts, and wraps the default ones", async () => {
    const { ada, room } = await garden();
    await room.send("Hello");
    const page = await open(ada, { withParts: true });
    await page.getByText("Garden has 1").click();
    await page.getByText("In Garden").waitFor();
    await inTimeline(page, "Hello").waitFor();
    await inTimeline(page, "5 letters").waitFor();
    await page.getByText("Thank", { exact: true }).click();
    await button(page, "Send").click();
    await inTimeline(page, "7 letters").waitFor();
  });
});
