// The timeline as a window on a long conversation, and what counts as read.

import assert from "node:assert/strict";
import { test } from "node:test";

import type { Conversation } from "../../client/src/index.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture, times } from "./fixture.js";
import { Gate } from "./gate.js";
import type { Visitor } from "./visitor.js";

const fixture = await Fixture.start();

const maxRows = 300;
const pageRows = 50;

/** The seqs of all rows in the page, and of those on the screen. */
const rowsOf = ({ page }: Visitor) => page.locator(".timeline .scroller").evaluate(box => {
  const { top, bottom } = box.getBoundingClientRect();
  const rows = [...box.querySelectorAll<HTMLElement>("[data-seq]")];
  const seqs = (some: HTMLElement[]) => some.map(row => Number(row.dataset.seq));
  const shown =
    rows.filter(row => row.getBoundingClientRect().bottom > top && row.getBoundingClientRect().top < bottom);
  return { all: seqs(rows), shown: seqs(shown) };
});

/**
 * Scrolls by most of a screen at a time until a message is on it. Returns the most rows that the page had, and the
 * largest distance by which a row moved without being scrolled.
 */
const scrollTo = ({ page }: Visitor, seq: number, direction: 1 | -1) =>
  page.locator(".timeline .scroller").evaluate(async (box, [seq, direction]) => {
    const frame = () => new Promise(requestAnimationFrame);
    const rows = () => [...box.querySelectorAll<HTMLElement>("[data-seq]")];
    const bottomOf = (row: Element) => row.getBoundingClientRect().bottom;
    const shown = () => rows().filter(row => bottomOf(row) > box.getBoundingClientRect().top + 20
      && bottomOf(row) <= bottomOf(box) + 1);
    let [mostRows, jump] = [0, 0];
    while (!shown().some(row => row.dataset.seq === `${seq}`)) {
      box.scrollTop += direction * box.clientHeight * 0.8;
      const row = shown()[0]!;
      const place = bottomOf(row);
      await frame().then(frame);
      jump = Math.max(jump, Math.abs(bottomOf(row) - place));
      mostRows = Math.max(mostRows, rows().length);
    }
    return { mostRows, jump };
  }, [seq, direction] as const);

/** How far the node says that the other member has read. */
async function readBy({ name }: Visitor, conversation: Conversation): Promise<number> {
  return (await conversation.members()).find(member => member.name === name)!.read;
}

/** A room in which ada has not yet read a mention and `count` more messages. */
async function unreadRoom(count: number) {
  const { ada, bob } = await fixture.pair();
  const room = await bob.createRoom("Busy", [ada.name]);
  const mention = (await room.send({ text: "for you", mentions: [ada.name] })).seq;
  const last = (await times(count, number => room.send(`line ${number}`))).at(-1)!.seq;
  await ada.sees(".badge", `${count + 1}`);
  const readToScreenEnd = () => until(async () => await readBy(ada, room) >= (await rowsOf(ada)).shown.at(-2)!);
  return { ada, bob, room, mention, last, readToScreenEnd };
}

suite("the timeline", fixture.stop, () => {
  test("a room opens at the first unread message, is read as it scrolls, and keeps few rows", async () => {
    const { ada, room, mention, last, readToScreenEnd } = await unreadRoom(700);
    await ada.openChat("Busy");
    await until(async () => await readBy(ada, room) >= mention);
    const { shown } = await rowsOf(ada);
    assert.ok(shown.includes(mention), `the screen has ${shown.join()}`);
    await ada.sees(".unread-line + .mention", "for you");
    await readToScreenEnd();
    assert.ok(await readBy(ada, room) <= shown.at(-1)!);

    const down = await scrollTo(ada, last, 1);
    await becomes(() => ada.page.title(), "Parley");
    await room.send("one more");
    await becomes(() => readBy(ada, room), last + 1);
    const up = await scrollTo(ada, mention, -1);
    for (const { mostRows, jump } of [down, up])
      assert.ok(mostRows <= maxRows + pageRows && jump <= 1, `${mostRows} rows, a jump of ${jump} px`);
    const { all } = await rowsOf(ada);
    assert.deepEqual(all, all.map((_, at) => at + 1));
  });

  test("messages that a link or the button to the end passes over stay unread", async () => {
    const { ada, room, mention, last, readToScreenEnd } = await unreadRoom(400);
    await ada.go(`#chat/${room.id}/200`);
    await ada.sees('[data-seq="200"]:focus');
    await ada.sees(".skipped", "401 unread");
    assert.ok((await rowsOf(ada)).all.length <= 3 * pageRows);
    await ada.page.click(".to-end");
    await until(async () => (await rowsOf(ada)).shown.includes(last));
    await ada.click("unreadCount", "401");
    await until(async () => (await rowsOf(ada)).shown.includes(mention));
    await readToScreenEnd();
    assert.ok(await readBy(ada, room) <= (await rowsOf(ada)).shown.at(-1)!);
    await ada.seesNo(".skipped");

    await ada.page.click(".to-end");
    await ada.click("markRead");
    await becomes(() => readBy(ada, room), last);
    await ada.seesNo(".skipped");
  });

  test("a window far back stays current, also after a restart, and goes to the end when the user writes", async () => {
    const { ada, room, mention, last } = await unreadRoom(150);
    await ada.openChat("Busy");
    await room.edit(mention, "for you, edited");
    await room.react(mention, "🚀");
    await room.recall(mention + 1);
    await room.send("far below");
    await ada.sees(".message", "for you, edited");
    await ada.sees(".reactions", "🚀 1");
    await ada.sees(".gone");
    await fixture.node.kill();
    await ada.sees(".connection");
    await fixture.node.start();
    await room.unreact(mention, "🚀");
    await ada.seesNo(".reactions", "🚀");
    const { all, shown } = await rowsOf(ada);
    assert.ok(shown.includes(mention) && !all.includes(last));
    await ada.write("my answer");
    await ada.sees(".own:not(.waiting)", "my answer");
    await becomes(async () => (await rowsOf(ada)).shown.slice(-3), [last, last + 4, last + 6]);
  });

  test("a chat keeps its place and its reply while the user is in another one", async () => {
    const { ada, bob, mention } = await unreadRoom(120);
    await ada.openChat("Busy");
    await scrollTo(ada, mention + 60, 1);
    await scrollTo(ada, mention + 20, -1);
    await ada.act(/^line 22$/, "reply");
    const top = async () => (await ada.message(/^line 22$/).boundingBox())?.y;
    const before = await top();
    await ada.openChat(bob.user);
    await ada.seesNo(".task");
    await ada.openChat("Busy");
    await ada.sees(".task", "line 22");
    assert.ok(Math.abs((await top())! - before!) <= 1);
  });

  test("the @ button leads from one unread mention to the next", async () => {
    const { ada, room } = await unreadRoom(300);
    const far = await room.send({ text: "for you again", mentions: [ada.name] });
    await times(60, number => room.send(`more ${number}`));
    const last = await room.send({ text: "for all", mention_all: true });
    await ada.openChat("Busy");
    await ada.sees(".button-at .badge", "2");
    for (const { seq } of [far, last]) {
      await ada.click("toMention");
      await ada.sees(`[data-seq="${seq}"]:focus`);
    }
    await ada.seesNo(".button-at");
  });

  test("a window without the focus reads nothing and notifies", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    await ada.write("hi"); // Strangers get no receipts.
    await becomes(() => readBy(ada, toAda), 2);
    const notified = await ada.page.evaluateHandle(() => {
      const titles: string[] = [];
      class Fake {
        static permission = "granted";
        static requestPermission = () => Promise.resolve("granted");
        constructor(title: string) {
          titles.push(title);
        }
      }
      Object.assign(window, { Notification: Fake });
      return titles;
    });
    await ada.click("settings");
    await ada.tab("general");
    await ada.checkbox("notifications").check();
    await ada.press("Escape");
    await ada.setFocused(false);
    await toAda.send("are you there?");
    await ada.sees(".unread-line + .message", "are you there?");
    assert.deepEqual(await notified.jsonValue(), [bob.user]);
    await ada.page.evaluate(() => new Promise(resolve => setTimeout(resolve, 300))); // The page's timer comes first.
    let typed = false; // It would follow a `read` on the connection.
    toAda.on("typing", () => typed = true);
    await until(() => ada.box.press("y").then(() => typed)); // Typing is shown only every few seconds.
    assert.equal(await readBy(ada, toAda), 2);
    await ada.setFocused(true);
    await becomes(() => readBy(ada, toAda), 3);
  });

  test("a scroll to the top during a reconnect still loads older messages", async () => {
    const [ada, phone, bob] = await Promise.all([fixture.visit(), fixture.client("ada"), fixture.client("bob")]);
    await bob.with("ada").send("hello");
    await times(pageRows + 10, number => bob.with("ada").send(`line ${number}`));
    await phone.with("bob").read((await phone.with("bob").send("read it all")).seq);
    const history = await Gate.before(ada.page, "history");
    await ada.page.reload();
    await ada.signIn("ada");
    await ada.openChat("bob");
    await becomes(async () => (await rowsOf(ada)).all.length, pageRows);

    history.hold();
    await history.cut();
    await history.untilHeld();
    await ada.page.locator(".timeline .scroller").evaluate(async box => {
      for (const top of [box.scrollTop - 20, 0]) {
        box.scrollTop = top;
        await new Promise(resolve => box.addEventListener("scroll", resolve, { once: true }));
      }
    });
    history.release();
    await ada.message("hello").waitFor();
  });
});
