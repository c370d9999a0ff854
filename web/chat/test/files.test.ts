import assert from "node:assert/strict";
import { test } from "node:test";

import type { Conversation, Said } from "../../client/src/index.js";
import { inFirefox } from "../../test/browser.js";
import { suite } from "../../test/suite.js";
import { becomes, eventually, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { blobOf, paintPicture, plugMicrophone, recordFilm } from "./media.js";
import type { TestFile, Visitor } from "./visitor.js";

const fixture = await Fixture.start(["--file-limit", "50"]);

const bytesOf = (file: number | TestFile) => typeof file === "number" ? file : [...file.buffer];

/** Pastes or drops files: a picture, or so many zeros. */
const give = ({ box }: Visitor, how: "paste" | "drop", files: Record<string, number | TestFile>) =>
  box.evaluate((box, [how, files]) => {
    const data = new DataTransfer();
    for (const [name, content] of files)
      data.items.add(typeof content === "number" ? new File([new Uint8Array(content)], name)
        : new File([new Uint8Array(content)], name, { type: "image/png" }));
    const event = how === "paste" ? new Event(how) : new DragEvent(how, { bubbles: true });
    Object.defineProperty(event, how === "paste" ? "clipboardData" : "dataTransfer", { value: data });
    box.dispatchEvent(event);
  }, [how, Object.entries(files).map(([name, x]) => [name, bytesOf(x)] as const)] as const);

const lastWithFiles = (conversation: Conversation) => eventually(() => {
  const last = conversation.last as Said;
  assert.ok(last.file ?? last.attachments);
  return last;
});

const widthOf = ({ page }: Visitor, selector: string) =>
  page.locator(selector).last().evaluate((img: HTMLImageElement) => img.naturalWidth);

suite("files", fixture.stop, () => {
  test("pasted and dropped pictures wait for their caption, and become one album", async () => {
    const { ada, toAda } = await fixture.pair();
    const picture = await paintPicture(ada.page);
    await give(ada, "paste", { "a.png": picture });
    await give(ada, "drop", { "b.png": picture, "wrong.png": picture, "c.png": picture });
    await becomes(() => widthOf(ada, ".staged img"), 900);
    await ada.click("remove", "wrong.png");
    await ada.box.fill("the ridge");
    await ada.box.press("Enter");
    const { seq, text, attachments } = await lastWithFiles(toAda);
    assert.deepEqual([seq, text, attachments?.map(file => file.name)], [2, "the ridge", ["a.png", "b.png", "c.png"]]);
    await becomes(() => ada.message("the ridge").locator(".album img").count(), 3);
    await ada.seesNo(".staged");
  });

  test("a bubble loads only the thumbnail, and the viewer zooms, pages and closes with its picture", async () => {
    const { ada, toAda } = await fixture.pair();
    const photo = await paintPicture(ada.page, "first.jpg", 3);
    await ada.sendFiles([photo]);
    const { file } = await lastWithFiles(toAda);
    assert.ok(file?.thumbnail && file.thumbnail.size < file.size / 4, JSON.stringify(file));
    await becomes(() => widthOf(ada, ".picture img"), 640);
    const second = await toAda.sendFile(blobOf(await paintPicture(ada.page, "second.png")));
    await ada.page.getByRole("button", { name: "second.png" }).waitFor();

    await ada.page.getByRole("button", { name: "first.jpg" }).click();
    await becomes(() => widthOf(ada, ".viewer img"), 2700);
    assert.deepEqual(await ada.page.locator(".viewer").boundingBox(), { x: 0, y: 0, ...ada.page.viewportSize() });
    await ada.click("zoomIn");
    await until(async () => (await ada.page.locator(".viewer img").last().boundingBox())!.width > 2100);
    await ada.press("-", "ArrowRight");
    await ada.sees(".viewer img[alt='second.png']");
    await ada.sees(".viewer", "2 of 2");
    await toAda.recall(second.seq);
    await ada.seesNo(".viewer");
  });

  test("a file over the limit is refused with the limit before it is read", async () => {
    const { ada } = await fixture.pair();
    await give(ada, "drop", { huge: 60e6 });
    await ada.sees(".staged .error", "huge: This server takes files of up to 52.4 MB.");
    assert.ok(await ada.button("send").isDisabled());
  });

  test("an upload shows its progress from the start, and gives its caption back when it is cancelled", async () => {
    const { ada } = await fixture.pair();
    await ada.page.route(/files\/.*from=[1-9]/, () => undefined); // Only the first part of a file gets through.
    const phases = await ada.record(".uploads .task:has(progress[value^='0.']) .phase");
    await give(ada, "drop", { large: 5e6 });
    await ada.write("the film");
    await give(ada, "paste", { small: 20 });
    await ada.write("");
    await becomes(phases, ["Preparing…", "Uploading…"]);
    await ada.button("cancel").first().click();
    await becomes(() => ada.page.locator(".file[href] strong").allTextContents(), ["small"]);
    assert.equal(await ada.box.inputValue(), "the film");
  });

  test("a voice note is recorded, sent with its length and waveform, and played", async () => {
    const { ada, toAda } = await fixture.pair();
    const streams = await plugMicrophone(ada.page);
    await ada.click("record");
    await ada.sees(".recording");
    await ada.click("discard");
    await ada.click("record");
    await ada.sees(".recording time", /0:0[1-9]|[1-9]\d/);
    await ada.click("send");
    const { seq, file } = await lastWithFiles(toAda);
    assert.ok(seq === 2 && file!.type.startsWith("audio/") && file!.duration_ms! >= 500, JSON.stringify(file));
    await becomes(() => streams.evaluate(all => all.map(stream => stream.active)), [false, false]);
    await ada.sees(".row", "Voice message");
    if (!inFirefox) { // It neither analyses nor plays sound on a machine without loudspeakers.
      assert.match(file!.waveform!, /^(?=.*ff)[\da-f]{96}$/);
      await ada.sees(".own:not(.waiting) .voice-note");
      await ada.click("play");
      await until(() => ada.page.locator("audio").evaluate((audio: HTMLAudioElement) => audio.played.length > 0));
    }

    await ada.page.evaluate(() => void (navigator.mediaDevices.getUserMedia = () => Promise.reject(new Error())));
    await ada.click("record");
    await ada.sees(".toast", "no microphone");
  });

  test("a recording ends at a look into another chat, and waits as an attachment", async () => {
    const [{ ada, bob, toAda }, eve] = await Promise.all([fixture.pair(), fixture.client("listener")]);
    await eve.with(ada.name).send("psst");
    const streams = await plugMicrophone(ada.page);
    await ada.click("record");
    await ada.sees(".recording time", /0:0[1-9]|[1-9]\d/);
    await ada.openChat("listener");
    await becomes(() => streams.evaluate(all => all.map(stream => stream.active)), [false]);
    await ada.openChat(bob.user);
    await ada.sees(".staged", "voice");
    await ada.click("send");
    assert.ok((await lastWithFiles(toAda)).file!.duration_ms! >= 500);
  });

  test("a picture that could not be loaded appears when the network is back", async () => {
    const { ada, toAda } = await fixture.pair({ serviceWorkers: "block" });
    await ada.page.route("**/messages/2/file*", route => route.abort());
    await toAda.sendFile(blobOf(await paintPicture(ada.page)));
    await ada.sees(".message .file");
    await ada.page.context().setOffline(true);
    await ada.page.unrouteAll();
    await ada.page.context().setOffline(false);
    if (inFirefox) // Playwright's setOffline does nothing there.
      await ada.page.evaluate(() => dispatchEvent(new Event("online")));
    await becomes(() => widthOf(ada, ".picture img"), 900);
  });

  test("a portrait film has a frame of its own shape, and a poster", async () => {
    const { ada } = await fixture.pair();
    await ada.sendFiles([await recordFilm(ada.page)]);
    const { width, height } = (await ada.page.locator("video[poster]").boundingBox())!;
    assert.deepEqual([width, height], [180, 320]);
  });
});
