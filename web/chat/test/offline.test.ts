import assert from "node:assert/strict";
import { test } from "node:test";

import type { Said } from "../../client/src/index.js";
import { suite } from "../../test/suite.js";
import { becomes, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { Gate } from "./gate.js";

const fixture = await Fixture.start();

suite("on a dead network", fixture.stop, () => {
  test("the chat starts with names, pins and permissions, and keeps the user's work over a reload", async () => {
    const [ada, bob] = await Promise.all([fixture.signedIn("ada"), fixture.client("bob")]);
    await bob.setProfile({ display_name: "Bob B." });
    const [room, news] = [await bob.createRoom("hike", ["ada"]), await bob.createRoom("news", ["ada"])];
    await room.pin((await room.send("at nine")).seq);
    await news.changeRoom({ quiet: true });
    await ada.openChat("news");
    await ada.sees(".read-only");
    await ada.openChat("hike");
    await ada.sees(".pin-bar", "at nine");
    const { seq } = await news.send("unread");
    await ada.sees(".row .badge");
    await ada.write("typo");
    await ada.sees(".own:not(.waiting)", "typo"); // The store has all that came before, too.
    await until(() => room.last?.text === "typo");
    const typo = room.last!.seq;

    const gate = await Gate.before(ada.page);
    gate.hold();
    await ada.page.reload();
    await ada.sees(".author", "Bob B.");
    await ada.sees(".pin-bar", "at nine");
    await ada.sendFiles([{ name: "offer.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF") }]);
    await ada.write("Do you agree?");
    await ada.act("typo", "edit");
    await ada.write("mended");
    await ada.sees(".message", "mended");
    await ada.openChat("news");
    await ada.sees(".read-only");
    await ada.seesNo(".row .badge");
    await ada.openChat("hike");

    await until(() => ada.page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true }))));
    await room.recall(typo);
    await ada.page.goto("about:blank");
    gate.hold(); // It forgets the login of the page before.
    gate.release();
    await ada.page.goBack();
    await until(() => room.last?.text === "Do you agree?");
    const { file } = await room.load(room.last!.seq - 1) as Said;
    assert.equal(await (await bob.download(file!)).text(), "%PDF");
    await becomes(async () => (await news.readers(seq)).read, 1);
    await ada.sees(".message .gone");
    await ada.seesNo(".message", "mended");
  });
});
