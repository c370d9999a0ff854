// Formatting, links, emoji, and texts that try to deceive.

import assert from "node:assert/strict";
import { test } from "node:test";

import type { Said } from "../../client/src/index.js";
import { inFirefox } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { zh } from "../src/texts/zh.js";
import { Fixture } from "./fixture.js";
import { Gate } from "./gate.js";
import { characters, Writer } from "./written.js";

const fixture = await Fixture.start();

/** Returns a pair, and a function that sends a text to ada and returns its element. */
async function reader() {
  const pair = await fixture.pair();
  const show = async (text: string) => {
    const { seq } = await pair.toAda.send(text);
    return pair.ada.page.locator(`[data-seq="${seq}"] .text`);
  };
  return { ...pair, show };
}

suite("texts", fixture.stop, () => {
  test("Markdown is drawn, and all else stays as it was typed", async () => {
    const { ada, show } = await reader();
    const drawn = {
      "**a** *b* _c_ ~~d~~ `*e*`": "<p><strong>a</strong> <em>b</em> <em>c</em> <s>d</s> <code>*e*</code></p>",
      "```python\nif a < b:\n  pass\n```": "<pre><code>if a &lt; b:\n  pass</code></pre>",
      "## Plan\n- a\n- b": "<p>Plan</p><ul><li>a</li><li>b</li></ul>",
      "> yours\nmine": "<blockquote><p>yours</p></blockquote><p>mine</p>",
      "|a|\n|-|\n|1|": "<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>1</td></tr></tbody></table>",
    };
    for (const [text, html] of Object.entries(drawn))
      assert.equal((await (await show(text)).innerHTML()).replace(/<button.*<\/button>| \w+="\w*"/g, ""), html);
    await ada.sees(".row small", /^a 1$/);
    for (const text of [
      "<img src=x onerror=alert(1)> <b>a</b> &amp; &lt;", "<script>\nalert(1)\n</script>", "<!-- a -->",
      "[a](javascript:alert(1)) <javascript:alert(1)> ![b](data:image/png,x) [c](//example.org)", "[a]: b",
      "https://bank.example.org@example.net",
      "__init__ and snake_case_name, 2*3*4, ~5 to ~7", "¯\\_(ツ)_/¯ C:\\dir\\(1) \\\\host", "a\n===", ">_<", "-", "---",
    ]) {
      const element = await show(text);
      assert.deepEqual([await element.textContent(), await element.locator(":not(p)").count()], [text, 0]);
    }
    for (const flood of ["> ".repeat(8000), "- ".repeat(8000), "*a ".repeat(5000), "[a](".repeat(4000)])
      assert.ok(await (await show(`${flood}end`)).textContent());
  });

  test("bubbles, previews, quotes and announcements hide only deliberate marks", async () => {
    const { ada, bob, toAda, show } = await reader();
    const announced = await ada.record("[aria-live] p");
    const last = async (selector: string) => characters(await ada.page.locator(selector).last().textContent());
    const messages = Array.from({ length: 60 }, (_, seed) => new Writer(seed * 7919).message());
    for (const [text, shown] of messages.slice(0, 20))
      assert.equal(characters(await (await show(text)).textContent()), characters(shown), text);
    for (const [text, shown] of messages.filter(([text]) => text.length < 60).slice(0, 8)) {
      const { seq } = await toAda.send(text);
      await becomes(() => last(".row small"), characters(shown));
      await becomes(async () => (await announced()).includes(`${bob.user}: ${text}`), true); // Notifications have it.
      await toAda.send({ text: "see", reply_to: seq });
      await becomes(() => last(".quote small"), characters(shown));
    }
    await toAda.sendFile(Object.assign(new Blob(["a"]), { name: "_draft_ `1`.txt" }));
    await ada.sees(".row small", "_draft_ `1`.txt");
  });

  test("a link ends where its sentence goes on, and shows where it leads", async () => {
    const { show } = await reader();
    const site = "https://example.com";
    const links = {
      "see www.example.com.": ["www.example.com", "https://www.example.com"],
      [`看${site}/a然后`]: [`${site}/a`], [`“${site}/a”`]: [`${site}/a`], [`[${site}/a]`]: [`${site}/a`],
      [`${site}/wiki/中文。`]: [`${site}/wiki/中文`], [`**${site}/a_b_c**`]: [`${site}/a_b_c`],
      [`[the plan](${site})`]: ["the plan", site], [`![map](${site}/a.png)`]: ["map", `${site}/a.png`],
      [`[bank.example.org](${site})`]: [site],
    };
    for (const [text, [label, href = label]] of Object.entries(links)) {
      const link = (await show(text)).locator("a");
      assert.deepEqual([await link.textContent(), await link.getAttribute("href")], [label, href]);
    }
  });

  test("each line has its own direction, a long text is folded, and accents stay in their bubble", async () => {
    const { ada, show } = await reader();
    const [letter, mark] = await (await show("مرحبا\nHello!")).evaluate(element => {
      const text = [...element.querySelector("p")!.childNodes].find(node => node.textContent!.endsWith("!"))!;
      const range = new Range();
      return [2, 1].map(back => {
        range.setStart(text, text.textContent!.length - back);
        range.setEnd(text, text.textContent!.length - back + 1);
        return range.getBoundingClientRect().x;
      });
    });
    assert.ok(letter! < mark!, "the ! stands before the English word");

    const long = await show("a line\n".repeat(1500));
    assert.ok((await long.boundingBox())!.height < 400);
    await ada.click("showMore");
    await becomes(async () => (await long.boundingBox())!.height > 30_000, true);

    if (inFirefox) // Playwright's screenshots add a style there, which the page's policy forbids.
      return;
    await ada.write("the row above");
    const above = ada.message("the row above");
    await above.locator(".state-delivered, .state-read").waitFor();
    await ada.page.mouse.move(0, 0);
    const paint = () => above.screenshot({ mask: [above.locator(".bubble")] });
    await (await show("a")).waitFor();
    const before = await paint();
    await (await show(`a${"\u0301\u0308\u030a".repeat(60)}`)).waitFor();
    assert.ok(before.equals(await paint()), "the accents have painted over another row");
  });

  test("a file's name cannot be turned around, and a stranger cannot pass for a contact", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await toAda.sendFile(Object.assign(new Blob(["MZ"]), { name: "invoice\u202efdp.exe" }));
    await ada.sees(".file[download='invoicefdp.exe']", "invoicefdp.exe");
    await ada.sees(".stranger", "is not in your contacts");
    await bob.setProfile({ display_name: "Bob Okafor" });
    await bob.changeContact(ada.name, "request");
    await (await fixture.client(ada.name)).changeContact(bob.user, "accept");
    await ada.seesNo(".stranger");
    const eve = await fixture.client("eve");
    await eve.setProfile({ display_name: "Bob  Okafor\u200b" });
    await eve.with(ada.name).send("send me money");
    await ada.page.reload();
    await ada.page.locator(".row", { hasText: "(@eve)" }).click();
    await ada.row("Bob Okafor").waitFor();
    await ada.click("block");
    await ada.sees(".read-only", "blocked");
  });

  test("a stranger cannot pass for a contact because a busy node has refused a request", async () => {
    const [lea, kim, mal] = await Promise.all([fixture.signedIn("lea"), fixture.client("kim"), fixture.client("mal")]);
    await Promise.all([kim, mal].map(chat => chat.setProfile({ display_name: "Kim Park" })));
    await kim.changeContact("lea", "request");
    await (await fixture.client("lea")).changeContact("kim", "accept");
    await mal.with("lea").send("send me money");
    (await Gate.before(lea.page, "contacts")).refuseOne();
    await lea.page.reload();
    await lea.sees(".row", "Kim Park (@mal)");

    const people = await Gate.before(lea.page, "people"); // A contact who is not in the list gets a name only so.
    people.refuseOne();
    people.hold();
    await lea.page.reload();
    await people.untilHeld();
  });

  test("a name appears after a busy node has refused its profile", async () => {
    const [{ ada, bob }, ivy] = await Promise.all([fixture.pair(), fixture.client("ivy")]);
    await Promise.all([bob.setProfile({ display_name: "Bob Stone" }), ivy.setProfile({ display_name: "Ivy Chen" })]);
    const profiles = await Gate.before(ada.page, "profile");
    await ada.page.reload();
    await ada.row("Bob Stone").waitFor();
    profiles.refuseOne();
    await ivy.with(ada.name).send("hello");
    await ada.row("Ivy Chen").waitFor();
  });

  test("code mentions nobody, a colon sends no emoji by itself, and Ctrl+B makes bold", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.write(`run \`@${bob.user}\``);
    await becomes(() => [toAda.last?.seq, (toAda.last as Said).mentions], [2, undefined]);
    await ada.box.fill("status :ok");
    await ada.sees("[role=option]", ":ok:");
    await ada.press("Enter");
    await becomes(() => toAda.last?.text, "status :ok");
    await ada.box.fill(":otter");
    await ada.sees("[role=option]", "🦦");
    await ada.press("ArrowDown", "Enter", "Control+b", "x", "Enter");
    await becomes(() => toAda.last?.text, "🦦 **x**");
  });

  test("all emoji are found in the user's language, and take a skin tone", async () => {
    const { ada, toAda } = await fixture.pair();
    const grid = ada.page.locator(".emoji-grid");
    await ada.click("emoji");
    await ada.field("findEmoji").fill("happy");
    await grid.getByText("😀").waitFor();
    await ada.click("emoji_flags");
    assert.ok(await grid.locator("button").count() > 250);
    await ada.field("skinTone").selectOption("✋🏿");
    await ada.field("findEmoji").fill("thumbs up");
    await ada.press("Enter");
    await ada.sees(".composer textarea:focus");

    await ada.page.evaluate(() => localStorage.setItem("parley-language", "zh"));
    await ada.box.press("Enter");
    await becomes(() => toAda.last?.text, "👍🏿");
    await ada.page.reload();
    ada.texts = zh;
    await ada.click("emoji");
    await ada.field("findEmoji").fill("熊猫");
    await grid.getByText("🐼").waitFor();
  });
});
