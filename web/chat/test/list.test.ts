import assert from "node:assert/strict";
import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";
import type { TextKey } from "./visitor.js";

const fixture = await Fixture.start();

suite("the list", fixture.stop, () => {
  test("chats show drafts and mentions, and can be pinned, muted and hidden", async () => {
    const { ada, bob } = await fixture.pair();
    const titles = () => ada.page.locator(".row strong").allTextContents();
    const act = (title: string, key: TextKey) => ada.row(title).click({ button: "right" }).then(() => ada.choose(key));
    await becomes(() => ada.page.title(), "Parley");
    await ada.box.fill("dear bob");
    await ada.go("");
    await ada.page.reload();
    await ada.sees(".row", "Draft: dear bob");
    const room = await bob.createRoom("Garden", [ada.name]);
    await room.send({ text: "look", mentions: [ada.name] });
    await room.send("roses");
    await ada.page.getByRole("link", { name: `${bob.user}: roses 1 mention 2 unread` }).waitFor();
    await becomes(() => ada.page.title(), "(2) Parley");
    await until(async () => decodeURIComponent((await ada.page.getAttribute("[rel=icon]", "href"))!).includes(">2<"));
    await becomes(titles, ["Garden", bob.user]);
    await act(bob.user, "pin");
    await becomes(titles, [bob.user, "Garden"]);
    await act("Garden", "mute");
    await ada.choose("untilUnmuted");
    await becomes(() => ada.page.title(), "Parley");
    await act("Garden", "hideChat");
    await becomes(titles, [bob.user]);
    await ada.click("hiddenChats");
    await becomes(titles, ["Garden"]);
    await room.send("tulips");
    await becomes(titles, [bob.user, "Garden"]);
    await ada.openChat(bob.user);
    assert.equal(await ada.box.inputValue(), "dear bob");
  });

  test("a chat that is marked as unread opens at the mark, and loses it then", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await toAda.send("remember this");
    const own = await fixture.client(ada.name);
    await becomes(async () => (await own.list())[0]!.info!.read, 2);
    await ada.act("remember", "markUnread");
    await ada.sees(".row .badge.dot");
    await ada.seesNo(".timeline");
    await becomes(async () => (await own.list())[0]!.info!.unread_from, 2);
    await ada.openChat(bob.user);
    await ada.sees(".unread-line + .message", "remember this");
    await ada.seesNo(".row .badge");
    await ada.row(bob.user).click({ button: "right" });
    await ada.choose("markUnread");
    await ada.sees(".badge.dot");
  });

  test("a read that is still due does not remove the mark as unread", async () => {
    const { ada, toAda } = await fixture.pair();
    const asked: string[] = [];
    await ada.page.routeWebSocket(/stream/, socket => {
      const server = socket.connectToServer();
      socket.onMessage(text => { // No read is answered, so one is due after each draw.
        const requests = [JSON.parse(String(text)) as object].flat();
        asked.push(...requests.flatMap(Object.keys).filter(name => ["read", "change_conversation"].includes(name)));
        const others = requests.filter(request => !("read" in request));
        if (others.length > 0)
          server.send(JSON.stringify(others));
      });
    });
    await ada.page.reload();
    await toAda.send("remember this");
    await ada.sees(".row .badge");
    await ada.act("remember", "markUnread");
    await ada.seesNo(".timeline");
    await ada.page.evaluate(() => new Promise(resolve => setTimeout(resolve, 200))); // The read's timer fires first.
    await until(() => asked.includes("change_conversation"));
    assert.equal(asked.at(-1), "change_conversation");
  });

  test("a draft of release 0.2 moves out of localStorage", async () => {
    const { ada, toAda } = await fixture.pair();
    const key = `parley-draft ${ada.name} ${toAda.id}`;
    await ada.page.evaluate(key => localStorage.setItem(key, "from before"), key);
    await ada.page.reload();
    await becomes(() => ada.box.inputValue(), "from before");
    assert.equal(await ada.page.evaluate(key => localStorage.getItem(key), key), null);
  });

  test("a long list comes in pages, and the sum and the filter cover all of them", async () => {
    const [bob, own] = await Promise.all([fixture.client("bob"), fixture.client("ada")]);
    await bob.with("ada").send("the oldest");
    await times(90, number => own.createRoom(`Room ${number}`));
    const ada = await fixture.signedIn("ada");
    const rows = ada.page.locator(".row");
    await becomes(() => ada.page.title(), "(1) Parley");
    assert.equal(await rows.count(), 20);
    await ada.button("showMore").scrollIntoViewIfNeeded();
    await rows.nth(35).waitFor();
    await ada.button("showMore").scrollIntoViewIfNeeded();
    await rows.nth(45).waitFor(); // The node's first page has 40.
    await ada.field("searchAll").fill("BO");
    await becomes(() => rows.locator("small").allTextContents(), ["the oldest"]);
  });

  test("messages of others are announced once, and notify only if hidden and not muted", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const shown = await ada.page.evaluateHandle(() => {
      const all: Fake[] = [];
      class Fake {
        static permission = "default";
        static requestPermission = () => Promise.resolve(Fake.permission = "granted");
        onclick = () => {};
        close = () => {};
        constructor(readonly title: string, readonly options: NotificationOptions) {
          all.push(this);
        }
      }
      Object.assign(window, { Notification: Fake });
      return all;
    });
    const room = await bob.createRoom("Noise", [ada.name]);
    await ada.row("Noise").click({ button: "right" });
    await ada.choose("mute");
    await ada.choose("untilUnmuted");
    await ada.sees(".row .icon-mute");
    await ada.click("settings");
    await ada.tab("general");
    assert.equal(await ada.checkbox("sound").isChecked(), false);
    await ada.checkbox("sound").check();
    await ada.checkbox("notifications").check();
    await ada.press("Escape");
    await ada.write("my own");
    await toAda.send("in sight");
    await ada.message("in sight").waitFor();
    await ada.go("");
    await ada.setHidden(true);
    await room.send("noise");
    await ada.sees(".row small", ": noise");
    await toAda.send({ text: "no alert", alert: "none" });
    await toAda.send("come back");
    await becomes(() => shown.evaluate(all => all.map(x => [x.title, x.options.body])), [[bob.user, "come back"]]);
    await becomes(() => ada.page.locator("[aria-live=polite] p").allTextContents(),
      ["hello", "in sight", "come back"].map(text => `${bob.user}: ${text}`));
    await shown.evaluate(all => all[0]!.onclick());
    await ada.sees(".message:focus", "come back");
  });
});
