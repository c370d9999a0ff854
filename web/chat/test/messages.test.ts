import assert from "node:assert/strict";
import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, phone, times } from "./fixture.js";
import { paintPicture } from "./picture.js";

const fixture = await Fixture.start();

suite("messages", fixture.stop, () => {
  test("a message can be answered, reacted to, copied, forwarded, recalled and hidden", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const room = await bob.createRoom("Elsewhere", [ada.name]);
    await ada.act("hello", "reply");
    await ada.write("see <i>`a+b`</i> (https://example.org/a_(b)).");
    await ada.sees(".quote", "hello");
    await ada.sees(".text code", "a+b");
    await ada.sees(".text", "<i>");
    assert.equal(await ada.page.getAttribute(".text a", "href"), "https://example.org/a_(b)");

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
    await ada.pickFiles("attach", [await paintPicture(page)]);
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
      await ada.openChat(bob.user);
      await ada.seesNo(`.unread-line, [data-seq="${seq}"]`);
      await jump();
      await inView(`[data-seq="${seq}"]:focus`);
    }
  });

  test("a message far back opens in the timeline, without loading all that lies between", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.page.goto("about:blank");
    await times(600, number => toAda.send(`line ${number}`));
    await (await fixture.client(ada.name)).with(bob.user).send("enough");
    const other = await fixture.signedIn(ada.name);
    await other.go(`#chat/${toAda.id}/21`);
    await other.sees(".message:focus .text", /line 20$/);
    await other.sees(".message .text", /line 19$/);
    assert.ok(await other.page.locator(".message").count() <= 100);
  });

  test("a phone shows one pane, goes back, and opens the menu on a long press", async () => {
    const { ada, bob } = await fixture.pair(phone);
    await ada.seesNo(".sidebar");
    const { x, y } = (await ada.page.locator(".text").boundingBox())!;
    const touch = await ada.page.context().newCDPSession(ada.page);
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
    await ada.sees(".menu");
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await ada.choose("reply");
    await ada.sees(".task", "hello");
    await ada.page.goBack();
    await ada.openChat(bob.user);
    await ada.click("back");
    await ada.seesNo(".pane");
  });
});
