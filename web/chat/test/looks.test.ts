import assert from "node:assert/strict";
import { test } from "node:test";

import { suite } from "../../test/suite.js";
import { becomes } from "../../test/wait.js";
import { isFewEmoji } from "../src/emoji/few.js";
import { cutAtAddresses } from "../src/message/bare_links.js";
import { Fixture, times } from "./fixture.js";
import { blobOf, paintPicture } from "./media.js";
import type { Visitor } from "./visitor.js";

const fixture = await Fixture.start();

const boxOf = async ({ page }: Visitor, selector: string) => (await page.locator(selector).last().boundingBox())!;
const showsPhoto = ({ page }: Visitor, selector: string) =>
  becomes(() => page.locator(selector).evaluate((image: HTMLImageElement) => image.naturalWidth > 100), true);

suite("the looks of messages", fixture.stop, () => {
  test("only up to three emoji count as lone ones", () => {
    assert.deepEqual(["👍", "👍🏽", "❤️", "👨‍👩‍👧‍👦", "🇩🇪🇫🇷🇯🇵", "1️⃣", "🎉 🎉\n"].filter(text => !isFewEmoji(text)), []);
    assert.deepEqual(["", "1", "#", "©", "ok 👍", "🎉🎉🎉🎉"].filter(isFewEmoji), []);
  });

  test("mail addresses and pages without a scheme are links, and names of files are not", () => {
    const links = (text: string) => cutAtAddresses(text).flatMap(({ href }) => href ?? []);
    assert.deepEqual(links("Ask a.b+c@example.org. (See example.org/docs?a=1), 看example.de/a吧"),
      ["mailto:a.b+c@example.org", "https://example.org/docs?a=1", "https://example.de/a"]);
    assert.deepEqual(links("README.md Node.js/Deno src/a.io/b git@example.org:a/b preact@10.1 müller@example.de"), []);
  });

  test("an emoji is large, code and places are copied, and an Arabic preview keeps its beginning", async () => {
    const { ada, toAda } = await fixture.pair();
    await toAda.send("🎉");
    assert.ok((await boxOf(ada, ".lone-emoji .text")).height > 40);
    await toAda.send("Ask a_b@example.org\n```sh\nls -l\n  pwd\n```");
    await ada.sees("a[href='mailto:a_b@example.org']");
    await ada.click("copyCode");
    await ada.clipboard(/^ls -l\n {2}pwd$/);
    await toAda.send({ location: { latitude: 47.5, longitude: -1e-6, label: "The hut" } });
    await ada.page.click(".place");
    await ada.choose("copyCoordinates");
    await ada.clipboard(/^47.500000, -0.000001$/);
    await ada.write("مرحبا بكم ".repeat(10));
    await ada.sees(".last-line > :dir(rtl)");
    assert.ok((await boxOf(ada, ".last-line > :dir(rtl)")).width < (await boxOf(ada, ".last-line")).width);
  });

  test("a sealed photo lies under its time, and shows in list, quote and media until its recall", async () => {
    const { ada, toAda } = await fixture.sealedPair();
    await ada.sendFiles([await paintPicture(ada.page)]);
    await ada.sees(".row .thumbnail img[src^='data:']");
    await ada.sees(".own:not(.waiting) .picture img");
    assert.ok((await boxOf(ada, ".bubble")).height - (await boxOf(ada, ".picture")).height < 10);
    await toAda.send({ text: "nice", reply_to: Number(await ada.page.getAttribute(".own", "data-seq")) });
    await showsPhoto(ada, ".quote img");
    await ada.page.setViewportSize({ width: 1400, height: 700 });
    await ada.click("chatOptions");
    await ada.choose("picturesAndFiles");
    await showsPhoto(ada, ".tiles img");
    await ada.page.press(".own", "Enter");
    await ada.choose("recall");
    await ada.click("recall");
    await ada.seesNo(".thumbnail");
  });

  test("a block and a recall remove the thumbnails of a photo that is not on the page", async () => {
    const [mia, own, kai] = await Promise.all([fixture.visit(), fixture.client("mia"), fixture.client("kai")]);
    const room = await kai.createRoom("Album", ["mia"]);
    const { seq } = await room.sendFile(blobOf(await paintPicture(mia.page)));
    await times(120, number => room.send(`${number}`));
    await becomes(() => own.conversation(room.id).unread, 121); // The answer reads only what has arrived.
    await own.conversation(room.id).send({ text: "nice", reply_to: seq });
    await mia.signIn("mia");
    await mia.openChat("Album");
    await mia.click("roomDetails");
    await mia.tab("sharedMedia");
    await showsPhoto(mia, ".tiles img");
    await own.changeContact("kai", "block");
    await mia.seesNo(".thumbnail");
    await own.changeContact("kai", "unblock");
    await showsPhoto(mia, ".quote img");
    assert.equal(await mia.page.locator(".picture").count(), 0);
    await room.recall(seq);
    await mia.seesNo(".thumbnail");
  });

  test("the list's ticks follow receipts, and only its first rows ask for them", async () => {
    const [lea, own, max] = await Promise.all([fixture.visit(), fixture.client("lea"), fixture.client("max")]);
    await max.with("lea").send("hello"); // A stranger gets no receipts.
    const oldest = await own.with("max").send("first");
    await times(12, async number => {
      const { conversation, seq } = await (await own.createRoom(`Room ${number}`, ["max"])).send("hello");
      await becomes(() => max.conversation(conversation).info?.head, seq);
      await max.conversation(conversation).read(seq);
      await becomes(() => own.conversation(conversation).receipts.get(max.userId)?.read, seq);
    });
    let requests = 0;
    lea.page.on("websocket", socket =>
      socket.on("framesent", ({ payload }) => requests += String(payload).split('"members":').length - 1));
    await lea.signIn("lea");
    await becomes(() => lea.page.locator(".ticks-read").count(), 5);
    await max.with("lea").read(oldest.seq);
    await lea.row("max").locator(".ticks-read").waitFor();
    assert.equal(requests, 5);
    await max.with("lea").send("answer");
    await lea.row("max").locator(".ticks").waitFor({ state: "detached" });
  });
});
