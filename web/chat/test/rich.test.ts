import assert from "node:assert/strict";
import { test } from "node:test";

import { named } from "../../client/test/support/files.js";
import { tablesWith } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { Fixture } from "./fixture.js";

const fixture = await Fixture.start();

suite("richer messages", fixture.stop, () => {
  test("new kinds of messages have lines, an edit keeps the files, and what expires leaves all tabs", async () => {
    const { ada, bob } = await fixture.pair();
    const room = await bob.createRoom("Rich", [ada.name]);
    const own = (await fixture.client(ada.name)).conversation(room.id);
    const { seq } = await own.sendFiles([named("a"), named("b")], { text: "look" });
    await ada.openChat("Rich");
    await ada.sees(".text", /^look\s\[\+2 files\]$/);
    await ada.act("look", "edit");
    assert.equal(await ada.box.inputValue(), "look");
    await ada.write("see");
    await ada.sees(".text", /^see\s\[\+2 files\]$/);

    await room.pin(seq);
    await room.unpin(seq);
    await room.changeRoom({ members_mention_all: true });
    await room.setDisappearing(3600);
    await room.send({ text: "secret", thread: seq });
    for (const line of [" pinned a message", "unpinned a message", "everybody: All members", "disappear: 1 hour"])
      await ada.sees(".event", line);
    await ada.sees(".quote", "[+2 files]");
    await becomes(() => tablesWith(ada.page, "secret"), ["list", "messages"]);

    const pages = [ada.page, await ada.page.context().newPage()];
    await pages[1]!.goto(ada.page.url());
    await pages[1]!.locator(".text", { hasText: "secret" }).waitFor();
    await fixture.node.kill();
    for (const page of pages) {
      await page.evaluate(() => {
        const { now } = Date;
        Date.now = () => now() + 4200_000;
      });
      await becomes(() => page.locator(":is(.pane, .row, [role=log]):has-text('secret'), .gone").count(), 0);
    }
    await becomes(() => tablesWith(ada.page, "secret"), []);
  });
});
