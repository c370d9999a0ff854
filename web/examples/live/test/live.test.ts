import assert from "node:assert/strict";
import { test } from "node:test";

import type { Page } from "playwright-core";

import { violations } from "../../../chat/test/embedding.js";
import { suite } from "../../../test/suite.js";
import { eventually, until } from "../../../test/wait.js";
import { addRoom, addUser, app, event, rowOf, say, stop, visit } from "./support.js";

const { room } = event;
const watchable = { type: "stream", access: "open", history: "shared", members: ["ada"] };
const withList = { layout: "both", style: "position: fixed; inset: 0" };

async function write(page: Page, text: string): Promise<void> {
  await page.getByPlaceholder("Message").fill(text);
  await page.keyboard.press("Enter");
}

async function choose(page: Page, text: string, ...items: string[]): Promise<void> {
  await rowOf(page, text).click({ button: "right" });
  for (const name of items)
    await page.getByRole("menuitem", { name }).click();
}

const confirm = (page: Page, name: string) => page.getByRole("dialog").getByRole("button", { name }).click();

suite("a live event", stop, () => {
  test("is read by an anonymous viewer, who can do nothing else", async () => {
    const { page } = await visit();
    await rowOf(page, "Welcome!").getByText("Ada Okafor").waitFor();
    const { seq } = await say(room, "bob", "First!");
    await rowOf(page, "First!").getByText("Bob Weber").waitFor();
    await app.call("PATCH", `conversations/${room}/messages/${seq}`, { text: "Second!" }, { "Parley-As": "bob" });
    await rowOf(page, "Second!").waitFor();
    await page.getByText("1 viewer").waitFor();
    const host = (await visit("ada")).page;
    const [chooser] =
      await Promise.all([host.waitForEvent("filechooser"), host.getByRole("button", { name: "Attach files" }).click()]);
    await chooser.setFiles("chat/test/photos/photo.png");
    await host.getByRole("button", { name: "Send", exact: true }).click();
    await until(() => page.locator(".picture img").evaluate((x: HTMLImageElement) => x.naturalWidth));
    assert.equal(await page.getByPlaceholder("Message").or(page.getByRole("button", { name: "Join room" })).count(), 0);
    assert.deepEqual(await violations(page), []);
  });

  test("lets a user write without joining, and then join", async () => {
    await addUser("cleo");
    const { page } = await visit("cleo", withList);
    await write(page, "Hello from the audience");
    await page.locator("[data-seq]:not([data-seq='0'])", { hasText: "Hello from the audience" }).waitFor();
    await page.getByText("No chats yet").waitFor();
    await page.locator("parley-chat").getByRole("heading", { name: "Launch day" }).waitFor();
    assert.deepEqual(await violations(page), []);
    await page.getByRole("button", { name: "Join room" }).click();
    await page.getByRole("link", { name: "Launch day" }).waitFor();
    await page.getByRole("button", { name: "Join room" }).waitFor({ state: "detached" });
    await say(room, "ada", "Good to have you");
    await rowOf(page, "Good to have you").waitFor();
    assert.equal(await rowOf(page, "Hello from the audience").count(), 1);
  });

  test("goes on in one tab when another tab stops showing it", async () => {
    const conversation = await addRoom("Two tabs", watchable);
    const first = (await visit("bob", { conversation })).page;
    const second = await first.context().newPage();
    const show = (page: Page, id: string) =>
      page.locator("parley-chat").evaluate((element, id) => element.setAttribute("conversation", id), id);
    await second.goto(first.url());
    await show(second, conversation);
    await say(conversation, "ada", "to both");
    await Promise.all([first, second].map(page => rowOf(page, "to both").waitFor()));
    await show(first, room);
    await rowOf(first, "Welcome!").waitFor();
    await say(conversation, "ada", "to the second");
    await rowOf(second, "to the second").waitFor();
    await first.close();
    await say(conversation, "ada", "to the last");
    await rowOf(second, "to the last").waitFor();
  });

  test("marks a gap, and loads what was missed", async () => {
    const { page } = await visit();
    let isSlow = false;
    await page.routeWebSocket(/stream/, socket => socket.connectToServer().onMessage(data => {
      const frames = [JSON.parse(data.toString()) as { watched?: { messages: { seq: number }[] } }].flat();
      socket.send(JSON.stringify(frames.map(frame => {
        const seqs = isSlow && frame.watched?.messages.map(x => x.seq);
        return seqs ? { watch_gap: { conversation: room, from: seqs[0], to: seqs.at(-1) } } : frame;
      })));
    }));
    await page.reload();
    await rowOf(page, "Welcome!").waitFor();
    isSlow = true;
    await say(room, "ada", "missed");
    await page.locator("li:has-text('missed') + li", { hasText: "The connection fell behind" }).waitFor();
  });

  test("is moderated from its messages by a moderator who is no member", async () => {
    await addUser("troll");
    const [mia, troll] = [(await visit("mia")).page, (await visit("troll")).page];
    await write(troll, "rude");
    await choose(mia, "rude", "More…", "Mute the author…", "Until I turn it off");
    await troll.getByPlaceholder("Message").waitFor({ state: "detached" });
    await choose(mia, "rude", "More…", "Ban the author…");
    await confirm(mia, "Ban");
    await troll.getByText("This account is banned from the room.").waitFor();
    await choose(mia, "rude", "Delete for everybody");
    await confirm(mia, "Delete for everybody");
    await rowOf(mia, "rude").waitFor({ state: "detached" });
  });

  test("is moderated from an author's card, which offers that to no ordinary user", async () => {
    await Promise.all(["heckler", "guest"].map(name => addUser(name)));
    const [mia, guest, heckler] =
      [(await visit("mia")).page, (await visit("guest")).page, (await visit("heckler")).page];
    const openCard = (page: Page) => rowOf(page, "booo").locator(".author").click();
    await write(heckler, "booo");
    await openCard(guest);
    await guest.getByRole("heading", { name: "heckler" }).waitFor();
    assert.equal(await guest.getByRole("button", { name: "the author" }).count(), 0);
    await openCard(mia);
    await mia.getByRole("button", { name: "Mute the author…" }).click();
    await mia.getByRole("menuitem", { name: "Until I turn it off" }).click();
    await heckler.getByPlaceholder("Message").waitFor({ state: "detached" });
    await openCard(mia);
    await mia.getByRole("button", { name: "Ban the author…" }).click();
    await confirm(mia, "Ban");
    await heckler.getByText("This account is banned from the room.").waitFor();
  });

  test("is found among the directory's open rooms, where a room that is not watchable has to be joined", async () => {
    await addUser("dan");
    await say(await addRoom("Backstage", { access: "open", directory: "town", members: ["ada"] }), "ada", "psst");
    const { page } = await visit("dan", { ...withList, conversation: "" });
    const browse = async (name: string) => {
      await page.getByRole("button", { name: "Options for all chats" }).click();
      await page.getByRole("menuitem", { name: "Browse rooms" }).click();
      await page.getByRole("dialog").getByRole("button", { name }).click();
    };
    await browse("Launch day");
    await rowOf(page, "Welcome!").waitFor();
    await browse("Backstage 1 member");
    await page.getByText("Its members will see your name.").waitFor();
    await page.getByRole("button", { name: "Join room" }).click();
    await page.getByRole("heading", { name: "Backstage" }).waitFor();
  });

  test("in a live room, loses the messages that an admin deletes or wipes", async () => {
    await Promise.all(["eve", "spammer"].map(name => addUser(name)));
    const conversation = await addRoom("Live", { live: true, members: ["ada", "eve", "spammer"] });
    await app.call("PATCH", `rooms/${conversation}/members/@ada`, { role: "admin" });
    const pages = [(await visit("ada", { conversation })).page, (await visit("eve", { conversation })).page];
    const [ada, eve] = pages as [Page, Page];
    await Promise.all(pages.map(page => page.getByText("3 members").waitFor()));
    for (const text of ["spam one", "spam two"])
      await say(conversation, "spammer", text);
    await say(conversation, "eve", "no spam");
    await rowOf(eve, "spam one").waitFor();
    await choose(ada, "spam one", "Delete for everybody");
    await confirm(ada, "Delete for everybody");
    await rowOf(eve, "spam one").waitFor({ state: "detached" });
    await rowOf(eve, "spam two").waitFor();
    await choose(ada, "spam two", "More…", "Ban the author…");
    await ada.getByLabel("Remove what they wrote").selectOption("3600");
    await confirm(ada, "Ban");
    await rowOf(eve, "spam two").waitFor({ state: "detached" });
    await rowOf(eve, "no spam").waitFor();
  });

  for (const [kind, fields] of [["watched", watchable], ["live", { live: true, members: ["ada", "bob"] }]] as const)
    test(`keeps few rows of a ${kind} room, and brings back the earlier ones`, async () => {
      const conversation = await addRoom(`Many ${kind}`, fields);
      const { page } = await visit("bob", { conversation });
      await page.getByText(/\d members?/).waitFor();
      for (let number = 1; number <= 250; ++number)
        await say(conversation, "ada", `line ${number}.`);
      await rowOf(page, "line 250.").waitFor();
      await until(async () => await page.locator("[data-seq]").count() <= 150);
      await until(async () => {
        await page.locator(".timeline .scroller").evaluate(box => box.scrollTop = 0);
        return rowOf(page, "line 1.").count();
      });
    });

  test("shows a mention in a thread-only reply in the list, until the thread is read", async () => {
    await addUser("fay");
    await app.call("PUT", "room-types/team", { threads_apart: true });
    const team = await addRoom("Team", { type: "team", members: ["ada", "fay"] });
    const { seq } = await say(team, "ada", "deploy today");
    const { page } = await visit("fay", { ...withList, conversation: team });
    await rowOf(page, "deploy today").waitFor();
    await say(team, "ada", "@fay it is down", { thread: seq, mentions: ["fay"] });
    const badge = page.getByRole("img", { name: "1 mention" });
    await badge.waitFor();
    await page.getByRole("button", { name: "1 reply" }).click();
    await badge.waitFor({ state: "detached" });
  });

  test("among 2,500 members costs at most 1 kB for another's join, and 10 kB for typing @a", async t => {
    const crowd = Array.from({ length: 2498 }, (_, at) => `m${at}`);
    for (let at = 0; at < crowd.length; at += 40)
      await Promise.all(crowd.slice(at, at + 40).map(name => addUser(name, `Alex ${name}`)));
    await addUser("m1717", "Zenobia Marsh");
    const conversation = await addRoom("Crowd", { ...watchable, members: ["ada", "bob"] });
    for (let at = 0; at < crowd.length; at += 250)
      await app.call("POST", `rooms/${conversation}/members`, { members: crowd.slice(at, at + 250) });
    const { page, traffic } = await visit("bob", { conversation });
    await page.getByText("2,500 members · 1 viewer").waitFor();

    let members = 2500;
    await eventually(async () => { // On a slow machine, the first round may include the last answers of the opening.
      const before = traffic.bytes;
      for (let count = 0; count < 20; ++count) {
        const name = `late${++members}`;
        await addUser(name);
        await app.call("PUT", `rooms/${conversation}/members/me`, {}, { "Parley-As": name });
        await page.getByText(`${members.toLocaleString("en")} members`).waitFor();
      }
      await until(() => !traffic.unanswered.size);
      const bytes = (traffic.bytes - before) / 20;
      assert.ok(bytes <= 1000, `${bytes} bytes`);
      t.diagnostic(`a join: ${Math.round(bytes)} bytes`);
    });

    const before = traffic.bytes;
    await page.getByPlaceholder("Message").pressSequentially("@a");
    await page.getByRole("option", { name: "Alex" }).nth(5).waitFor();
    await until(() => traffic.searches > 0 && !traffic.unanswered.size);
    t.diagnostic(`typing @a: ${traffic.bytes - before} bytes`);
    assert.ok(traffic.bytes - before <= 10_000);

    await page.getByPlaceholder("Message").fill("@Zeno");
    await page.getByRole("option", { name: "Zenobia Marsh" }).waitFor();
    await page.getByRole("button", { name: "Room details" }).click();
    await page.getByRole("searchbox", { name: "Search members" }).fill("marsh");
    await page.getByRole("dialog").getByText("Zenobia Marsh").waitFor();
  });
});
