// What leaves the browser with a photo, and what stays in it after a logout.

import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

import type { Page } from "playwright-core";

import type { Chat, Conversation } from "../../client/src/index.js";
import { databasesOf, openProfile } from "../../test/browser.js";
import { defer, suite } from "../../test/suite.js";
import { becomes, eventually, until } from "../../test/wait.js";
import { Fixture } from "./fixture.js";
import { paintPicture } from "./media.js";
import { Visitor, type TestFile } from "./visitor.js";

const fixture = await Fixture.start();

/**
 * Each has "secret" in every kind of metadata that its format takes: EXIF with a position, XMP and comments. A film
 * follows the JPEG. They are 32 by 16 pixels, and all but the GIF are to be turned by a quarter.
 */
function photo(extension: string): TestFile {
  const name = `photo.${extension}`;
  const mimeType = `image/${extension.replace("jpg", "jpeg")}`;
  return { name, mimeType, buffer: readFileSync(`chat/test/photos/${name}`) };
}

async function received(chat: Chat, conversation: Conversation, name: string): Promise<Buffer> {
  const url = await eventually(() => {
    assert.ok(conversation.last?.type === "message" && conversation.last.file?.name === name);
    return conversation.last.file.url!;
  });
  return Buffer.from(await (await fetch(chat.link(url))).arrayBuffer());
}

/** What a browser shows of a file. */
const looksOf = (page: Page, bytes: Buffer) => page.evaluate(async bytes => {
  const bitmap = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
  const { width, height } = bitmap;
  const context = new OffscreenCanvas(width, height).getContext("2d")!;
  context.drawImage(bitmap, 0, 0);
  return { width, height, pixels: context.getImageData(0, 0, width, height).data.join() };
}, [...bytes]);

/** Browsers store a text with one or two bytes for a character. */
function filesWith(folder: string, text: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry => {
    const path = join(folder, entry.name);
    if (!entry.isFile())
      return entry.isDirectory() ? filesWith(path, text) : [];
    const bytes = readFileSync(path);
    return bytes.includes(text) || bytes.includes(Buffer.from(text, "utf16le")) ? [path] : [];
  });
}

suite("privacy", fixture.stop, () => {
  test("photos leave without their metadata and look the same, unless the original is sent", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    for (const file of ["jpg", "png", "webp", "avif", "gif", "heic"].map(photo)) {
      await ada.sendFiles([file]);
      const bytes = await received(bob, toAda, file.name);
      assert.ok(file.buffer.includes("secret") && !bytes.includes("secret"), `${file.name} has its metadata`);
      if (file.mimeType !== "image/heic") // Chromium cannot show it.
        assert.deepEqual(await looksOf(ada.page, bytes), await looksOf(ada.page, file.buffer), file.name);
    }
    assert.equal((await looksOf(ada.page, photo("jpg").buffer)).width, 16);

    await ada.sendFiles([{ ...photo("avif"), buffer: photo("avif").buffer.subarray(0, 60) }]);
    await ada.sees(".uploads", ada.text("error_damaged_photo"));
    await ada.pickFiles("attach", [photo("jpg")]);
    await ada.checkbox("sendOriginals").check();
    await ada.click("send");
    assert.deepEqual(await received(bob, toAda, "photo.jpg"), photo("jpg").buffer);
  });

  test("after a logout the browser's profile has no message, draft or picture", async () => {
    const profile = mkdtempSync(join(tmpdir(), "parley-profile-"));
    defer(() => rmSync(profile, { recursive: true }));
    const [bob] = await Promise.all([fixture.client("bob"), fixture.client("ada")]);
    const { name, mimeType, buffer } = photo("png");
    await bob.with("ada").sendFile(Object.assign(new Blob([new Uint8Array(buffer)], { type: mimeType }), { name }));
    await bob.with("ada").send("a private word");
    const context = await openProfile(profile);
    defer(() => context.close());
    const ada = await Visitor.open(context, `${fixture.node.url}/#chat/@bob`);
    await ada.signIn("ada");
    await becomes(() => ada.page.locator(".picture img").evaluate((img: HTMLImageElement) => img.complete), true);
    await ada.box.fill("a private draft");
    await until(() => ["a private word", "a private draft"].every(text => filesWith(profile, text).length > 0));
    await Visitor.open(context, fixture.node.url).then(tab => tab.sees(".row", "a private draft"));
    await ada.click("settings");
    await ada.click("logOut");
    await becomes(() => databasesOf(ada.page), []);
    await context.close();
    assert.deepEqual(["a private", "secret place"].flatMap(text => filesWith(profile, text)), []);
  });

  test("a picture and an avatar are fetched once, though no cache may keep them", async () => {
    const { ada, bob, toAda } = await fixture.pair();
    const fetched: string[] = [];
    ada.page.on("request", request => fetched.push(.../(\w+)\?.*ticket=/.exec(request.url())?.slice(1) ?? []));
    const { name, mimeType, buffer } = await paintPicture(ada.page);
    const file = Object.assign(new Blob([new Uint8Array(buffer)], { type: mimeType }), { name });
    await bob.setProfile({ avatar: `file:${(await bob.upload(file)).sha256}` });
    const room = await bob.createRoom("Album", [ada.name]);
    await room.sendFile(file);
    const loaded = (selector: string) =>
      becomes(() => ada.page.locator(selector).last().evaluate((img: HTMLImageElement) => img.naturalWidth), 900);
    for (let round = 0; round < 3; ++round) {
      await ada.openChat("Album");
      await loaded(".picture img");
      await ada.page.click(".picture");
      await loaded(".viewer img");
      await ada.press("Escape");
      await ada.write("nice");
      await room.send("thanks");
      await toAda.send("again");
      await ada.openChat(bob.user);
      await loaded("header .avatar img");
      await (await ada.page.context().newCDPSession(ada.page)).send("HeapProfiler.collectGarbage");
    }
    assert.deepEqual(fetched.sort(), ["avatar", "file"]);
  });
});
