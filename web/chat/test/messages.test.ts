import assert from "node:assert/strict";
import { test } from "node:test";

import { named } from "../../client/test/support/files.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, phone, times } from "./fixture.js";
import { paintPicture } from "./media.js";

const fixture = await Fixture.start();

suite("messages", fixture.stop, () => {
  test("the edit history of a late member begins with the version at the time of joining", async () => {
    const { ada, bob } = await fixture.pair();
    const room = await bob.createRoom("Shared", [], { history: "shared" });
    const { seq } = await room.send("first");
    await room.edit(seq, "second");
    await room.edit(seq, "third");
    await bob.request("invite", { room: room.id, members: [ada.name] });
    await room.edit(seq, "fourth");
    await ada.openChat("Shared");
    await becomes(() => ada.page.locator(".message .text, .message .gone").allTextContents(), ["fourth"]);
    await ada.click("edited");
    await becomes(() => ada.top.locator(".version .text").allTextContents(), ["third", "fourth"]);
  });

  test("a message can be answered, reacted to, copied, forwarded, recalled and hidden", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const room = await bob.createRoom("Elsewhere", [ada.name]);
    await ada.act("hello", "reply");
    await ada.write("see <i>`a+b`</i> (https://example.org/a_(b)).");
    await ada.sees(".own:not(.waiting) .quote", "hello");
    await ada.sees(".text code", "a+b");
    await ada.sees(".text", "<i>");
    assert.equal(await ada.page.getAttribute(".text a", "href"), "https://example.org/a_(b)");

    await becomes(() => toAda.unread, 1); // The reaction reads only what has arrived.
    await toAda.react(1, "🚀");
    await ada.act("hello", "react");
    await ada.field("findEmoji").fill("rocket");
    await ada.press("Enter");
    await ada.page.getByRole("button", { name: "🚀 2", pressed: true }).click();
    await ada.sees(".reactions [aria-pressed=false]", "🚀 1");
    await ada.act("hello", "copyText");
    await ada.clipboard(/^hello$/);
    await ada.act("hello", "forward");
    await ada.row("Elsewhere").click();
    await becomes(() => room.last?.type === "message" && [room.last.text, room.last.forwarded], ["hello", ada.name]);
    await ada.sees(".row", "You: Forwarded: hello");
    await ada.act("a+b", "readers");
    await ada.sees("dialog .person", bob.user);
    await ada.press("Escape");
    await ada.act("a+b", "recall");
    await ada.click("recall");
    await ada.sees(".gone", "Message deleted");
    await ada.act("hello", "hide");
    await ada.click("hide");
    await ada.seesNo(".message", "hello");

    await room.changeRoom({ slow: 3600 });
    await ada.openChat("Elsewhere");
    await ada.message("hello").locator(".forwarded", { hasText: /^Forwarded$/ }).waitFor();
    await ada.write("in time");
    await ada.write("refused");
    await ada.sees(".message [role=alert]", "Try again in 60 minutes");
    await room.changeRoom({ slow: 0 });
    await ada.click("edit");
    await ada.write("accepted");
    await becomes(() => room.last?.text, "accepted");
    await ada.seesNo(".waiting");
  });

  test("older messages, pictures and new messages arrive without a jump", async () => {
    const { ada, toAda } = await fixture.pair();
    const { page } = ada;
    await times(70, number => toAda.send(`old ${number}`));
    await ada.sendFiles([await paintPicture(page)]);
    await until(() => toAda.last?.type === "message" && toAda.last.file);
    await times(49, number => toAda.send(`line ${number}`));
    await ada.message("line 49").waitFor();
    await ada.write("line 50"); // Marks as read what came too fast to be seen.
    await becomes(() => page.title(), "Parley");

    let release = () => {};
    const released = new Promise<void>(resolve => release = resolve);
    await page.route(/ticket=/, route => released.then(() => route.continue()));
    await page.reload({ waitUntil: "commit" });
    await ada.sees("ol[aria-busy=false]");
    assert.equal(await page.locator(".picture").count(), 0);
    const first = ada.message(/^line 1$/).locator(".bubble");
    const place = await first.evaluate(bubble => {
      bubble.closest(".scroller")!.scrollTop = 0;
      return bubble.getBoundingClientRect().y;
    });
    const assertStill = async () => assert.ok(Math.abs((await first.boundingBox())!.y - place) <= 1, "it jumped");
    await ada.message("old 70").waitFor();
    await assertStill();
    const frame = await page.locator(".picture").boundingBox();
    assert.deepEqual([frame!.width, frame!.height], [320, 160]);
    await ada.sees(".picture[style*='data:image']");
    release();
    await ada.seesNo(".picture[style*='data:image']");
    assert.deepEqual(await page.locator(".picture").boundingBox(), frame);

    await times(8, number => toAda.send(`new ${number}`));
    await ada.sees(".to-end", "8 new");
    await assertStill();
    await page.click(".to-end");
    await becomes(() => page.title(), "Parley");
    await ada.sees(".unread-line + .message", "new 1");
  });

  test("the unread line, quotes, links and search results lead to their message", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const inView = (selector: string) => until(() => ada.page.locator(selector).evaluate(element =>
      element.getBoundingClientRect().top > 60 && element.getBoundingClientRect().bottom < innerHeight - 60));
    await becomes(() => ada.page.title(), "Parley");
    await ada.go("");
    await ada.seesNo(".timeline");
    const { seq } = await toAda.send("the red Café");
    await times(80, number => toAda.send(`line ${number}`));
    await toAda.send({ text: "that one", reply_to: seq });
    await ada.sees(".badge", "82");
    await ada.openChat(bob.user);
    await inView(".unread-line");
    await ada.act("Café", "copyLink");
    const link = await ada.clipboard(/#chat/);
    await ada.page.click(".to-end");
    await ada.click("markRead");
    await becomes(() => ada.page.title(), "Parley");

    const search = async () => {
      await ada.click("search");
      await ada.field("search").fill("cafe RED");
      await becomes(() => ada.page.locator("mark").allTextContents(), ["red", "Café"]);
      await ada.page.click(".search .row");
    };
    const followLink = () => ada.page.goto("about:blank").then(() => ada.page.goto(link));
    for (const jump of [() => ada.page.locator(".quote", { hasText: "Café" }).click(), search, followLink]) {
      await ada.go("");
      await ada.page.reload(); // The chat would open where it was left.
      await ada.openChat(bob.user);
      await ada.seesNo(`.unread-line, [data-seq="${seq}"]`);
      await jump();
      await inView(`[data-seq="${seq}"]:focus`);
    }
  });

  test("a message far back opens in the timeline with its files, without loading all that lies between", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.page.goto("about:blank");
    await toAda.sendFile(named("the old plan"));
    await times(650, number => toAda.send(`line ${number}`));
    await (await fixture.client(ada.name)).with(bob.user).send("enough");
    const other = await fixture.signedIn(ada.name);
    await other.go(`#chat/${toAda.id}/22`);
    await other.sees(".message:focus .text", /line 20$/);
    assert.ok(await other.page.locator(".message").count() <= 100);
    const link = await other.page.getAttribute(".file", "href");
    assert.equal(await (await fetch(link!)).text(), "the old plan");
  });

  test("a hover bar reacts and answers, and a short menu tells who reacted", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await toAda.react(1, "🚀");
    await ada.message("hello").hover();
    await ada.page.locator(".hover-bar").getByText("👍").click();
    await ada.sees(".reactions [aria-pressed=true]", "👍 1");
    await ada.page.locator(".hover-bar .button-reply").click();
    await ada.sees(".task", "hello");
    await ada.page.locator(".reactions").getByText("🚀").hover();
    await ada.sees(`.reactions [title=${bob.user}]`, "🚀");
    await ada.page.locator(".hover-bar .button-more").click();
    await becomes(() => ada.page.locator(".menu button:not(.quick)").allTextContents(),
      ["Reply", "Reply in thread", "React…", "Copy text", "Forward", "More…"]);
    await ada.choose("reactors");
    await ada.sees("dialog .person", new RegExp(`@${bob.user}🚀`));
    await ada.sees("dialog .person", new RegExp(`@${ada.name}👍`));
  });

  test("Back returns from a quote, and a link to a message opens in the same tab", async () => {
    const { ada, toAda } = await fixture.pair();
    await ada.write("hi");
    await times(40, number => toAda.send(`line ${number}`));
    await ada.message("line 40").waitFor();
    const { seq } = await toAda.send({ text: `see ${fixture.node.url}/#chat/${toAda.id}/7`, reply_to: 1 });
    await ada.page.locator(".quote").click();
    await ada.sees('[data-seq="1"]:focus');
    await ada.page.goBack();
    await ada.sees(`[data-seq="${seq}"]:focus`);
    await ada.page.locator(".text a").click();
    await ada.sees('[data-seq="7"]:focus');
    assert.equal(ada.page.context().pages().length, 1);
  });

  test("a phone shows one pane, takes line breaks, and chooses nothing at the end of a long press", async () => {
    const { ada, bob, toAda } = await fixture.pair(phone);
    await ada.seesNo(".sidebar");
    await ada.box.fill("one");
    await ada.box.press("Enter");
    await ada.box.press("2");
    await ada.click("send");
    await becomes(() => toAda.last?.text, "one\n2");

    const { x, y } = (await ada.message("hello").locator(".text").boundingBox())!;
    const touch = await ada.page.context().newCDPSession(ada.page);
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: x + 20, y }] });
    await ada.sees(".menu");
    // Some phones make a click of the end of a press, wherever the menu has put its items.
    await ada.page.getByRole("menuitem", { name: "Forward" }).dispatchEvent("click");
    await touch.send("Input.dispatchTouchEvent", { type: "touchCancel", touchPoints: [] });
    await ada.choose("reply");
    await ada.sees(".task", "hello");

    await ada.sendFiles([await paintPicture(ada.page)]);
    await ada.page.locator(".picture:has(img)").tap();
    await ada.sees(".viewer");
    await ada.page.goBack();
    await ada.seesNo(".viewer");
    await ada.sees(".picture");
    await ada.page.goBack();
    await ada.openChat(bob.user);
    await ada.click("back");
    await ada.seesNo(".pane");
  });
});
