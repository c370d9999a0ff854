import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { test } from "node:test";

import { grow } from "../../client/src/growing.js";
import type { Said } from "../../client/src/index.js";
import { addBackend } from "../../test/backend.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { password } from "./visitor.js";

const fixture = await Fixture.start();

suite("writing", fixture.stop, () => {
  test("the keyboard alone signs in, finds chats, completes, answers and edits", async () => {
    const [ada, bob] = await Promise.all([fixture.visit(), fixture.client("bob"), fixture.client("ada")]);
    const type = (text: string) => ada.page.keyboard.insertText(text);
    const room = await bob.createRoom("Garden", ["ada"]);
    await room.send("roses https://example.org");
    await room.send("tulips https://example.org");
    await bob.with("ada").send("hello");
    await ada.sees("input:focus");
    await type("ada");
    await ada.press("Tab");
    await type(password);
    await ada.press("Enter");
    await ada.row("Garden").waitFor();
    await ada.press("?");
    await ada.sees("dialog", "Ctrl+K");
    await ada.press("Escape", "Alt+ArrowDown");
    await ada.sees("header", "@bob");
    await ada.press("Control+k", "g", "a", "Enter");
    await ada.sees("header", "2 members");
    await ada.message("tulips").waitFor();

    await ada.press("Shift+Tab");
    await ada.sees(".message:focus", "tulips");
    await ada.press("ArrowUp", "Enter", "Escape");
    await ada.sees(".message:focus", "roses");
    await ada.press("Enter", ...Array<string>(5).fill("ArrowDown"), "Enter");
    await type("@b");
    await ada.press("Enter");
    await type(":ros");
    await ada.press("Tab", "Shift+Enter");
    await type(":+1:");
    await ada.press("Enter");
    await becomes(() => [room.last?.text, room.info?.mentions], ["@bob 🌹 \n👍", 1]);
    await ada.seesNo(".waiting");
    await ada.press("ArrowUp", "!", "Enter");
    await ada.sees(".own", /roses.*👍!edited/s);
    await ada.press("ArrowUp", "Escape");
    assert.equal(await ada.box.inputValue(), "");
  });

  test("an unfinished edit outlasts a look into another chat and a reply, and keeps its quote and data", async () => {
    const [{ ada, bob, toAda }, eve] = await Promise.all([fixture.pair(), fixture.client("eve")]);
    await eve.with(ada.name).send("psst");
    await (await fixture.client(ada.name)).with(bob.user).send({ text: "first", reply_to: 1, data: { a: 1 } });
    await ada.box.fill("a draft");
    await ada.act("first", "edit");
    await ada.box.fill("second");
    await ada.openChat("eve");
    await ada.openChat(bob.user);
    await ada.sees(".task", "first");
    assert.equal(await ada.box.inputValue(), "second");
    await ada.act(/^(?!.*first).*hello/s, "reply");
    await becomes(() => ada.box.inputValue(), "a draft");
    await ada.act("first", "edit");
    await becomes(() => ada.box.inputValue(), "second");
    await ada.box.press("Enter");
    await becomes(() => toAda.last?.text, "second");
    const { reply_to, data } = await toAda.load(2) as Said;
    assert.deepEqual([reply_to, data], [1, { a: 1 }]);

    await ada.act("second", "edit");
    await ada.box.fill("cancelled");
    await ada.box.press("Escape");
    await ada.act("second", "edit");
    await becomes(() => ada.box.inputValue(), "second");
  });

  test("Enter sends nothing during a composition, or over the limit", async () => {
    const { ada, toAda } = await fixture.pair();
    const ime = await ada.page.context().newCDPSession(ada.page);
    const enter = (code: number) =>
      ime.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: code });
    await ime.send("Input.imeSetComposition", { text: "nihao", selectionStart: 5, selectionEnd: 5 });
    await enter(13);
    await ime.send("Input.insertText", { text: "你好" });
    await enter(229); // As in Safari, after the composition.
    assert.equal(await ada.box.inputValue(), "你好");
    await enter(13);
    await becomes(() => toAda.last?.text, "你好");

    await ada.box.fill("abc ".repeat(4095) + "好");
    await ada.sees(".limit", "1 byte left");
    await ada.write("abc ".repeat(4095) + "好好");
    await ada.sees(".limit", "Too long by 2 bytes");
    assert.equal(await ada.page.locator(".message").count(), 2);
  });

  test("a message grows, also after a reload, and is announced once, when it is stored", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const source = () => new PassThrough({ objectMode: true });
    const [whole, half] = [source(), source()];
    const stored = grow(bob, toAda, whole);
    whole.write("Let me");
    await ada.sees(".growing", "Let me");
    await ada.page.reload();
    await ada.sees(".growing", "Let me");
    const announced = await ada.record("[aria-live] p");
    whole.write(" think");
    await ada.sees(".growing", "Let me think");
    whole.end(".");
    await stored;
    await ada.sees(".message:not(.growing)", "Let me think.");
    await ada.seesNo(".growing");

    const failed = assert.rejects(grow(bob, toAda, half));
    half.write("Or");
    await ada.sees(".growing", "Or");
    half.destroy(new Error("the model is away"));
    await failed;
    await ada.sees(".message:not(.growing)", /Or\s*interrupted/);
    await becomes(announced, [`${bob.user}: Let me think.`, `${bob.user}: Or (interrupted)`]);
  });

  test("a message that grows has a Stop button only if its writer allows that", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const [firm, loose] = [new PassThrough({ objectMode: true }), new PassThrough({ objectMode: true })];
    const stored = grow(bob, toAda, firm);
    firm.write("Hear me out");
    await ada.sees(".growing", "Hear me out");
    await ada.seesNo(".growing button");
    firm.end();
    await stored;

    const stopped = assert.rejects(grow(bob, toAda, loose, { stoppable: true }), { stopped: true });
    loose.write("Once upon");
    await ada.button("stopGrowing").click();
    await stopped;
    await ada.sees(".message:not(.growing)", /Once upon\s*interrupted/);
    await ada.seesNo(".growing");
  });

  test("Ctrl+Z undoes a completion and an emoji of the picker", async () => {
    const { ada, bob } = await fixture.pair();
    await ada.box.pressSequentially("hi @b");
    await ada.sees("[role=option]", bob.user);
    await ada.press("Enter");
    await becomes(() => ada.box.inputValue(), `hi @${bob.user} `);
    await ada.press("Control+z");
    await becomes(() => ada.box.inputValue(), "hi @b");
    await ada.press("End", "!");
    await ada.click("emoji");
    await ada.page.locator(".emoji-picker button", { hasText: "👍" }).first().click();
    await becomes(() => ada.box.inputValue(), "hi @b!👍");
    await ada.press("Control+z");
    await becomes(() => ada.box.inputValue(), "hi @b!");
  });

  test("the composer offers what the room's type allows, and keeps the draft while writing is forbidden", async () => {
    const [pia, backend] =
      await Promise.all([fixture.signedIn("pia"), addBackend(fixture.node, "school", "rooms", "configure")]);
    const roles = Object.entries({ all: ["write", "attach", "mention_all"], write: ["write"], reply: ["reply"] });
    await backend("PUT", "room-types/class", { roles: roles.map(([name, can]) => ({ name, can })) });
    const allow = (app_role: string) =>
      backend("PUT", "rooms/key:a", { title: "Class", type: "class", members: [{ user: "pia", app_role }] });
    const offered = () => Promise.all((["attach", "record"] as const).map(key => pia.button(key).count()));
    await allow("all");
    await pia.openChat("Class");
    await becomes(offered, [1, 1]);
    await pia.write("question");
    await pia.sees(".own:not(.waiting)", "question");
    await pia.box.fill("@al");
    await pia.sees("[role=option]", "@all");
    await allow("reply");
    await pia.seesNo(".composer");
    await allow("write");
    await becomes(() => pia.box.inputValue(), "@al");
    await pia.box.fill("@a");
    await pia.seesNo("[role=option]");
    await pia.box.fill("");
    await pia.box.press("ArrowUp");
    assert.deepEqual([await offered(), await pia.box.inputValue()], [[0, 0], ""]);
    await allow("reply");
    await pia.seesNo(".composer");
    await pia.act("question", "replyInThread");
    await pia.sees(".side-panel .composer");
    await pia.seesNo(".conversation .composer");
  });

  test("an Office file keeps its long type", async () => {
    const { ada, toAda } = await fixture.pair();
    const mimeType = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";
    await ada.sendFiles([{ name: "plan.docx", mimeType, buffer: Buffer.from("PK") }]);
    await becomes(() => toAda.last?.type === "message" && toAda.last.file?.type, mimeType);
  });
});
