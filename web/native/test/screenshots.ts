// Makes the pictures of docs/build/react-native.md: a sheet of screens in light colours, in dark ones, and in Arabic.
// With OUT it saves sheets of all screens there. After test.sh:
//
//   [OUT=folder] web/test/run.sh native/test/screenshots.ts

import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";

import type { Page } from "playwright-core";

import { ar } from "../../chat/src/texts/ar.js";
import { blobOf, paintPicture } from "../../chat/test/media.js";
import { grow } from "../../client/src/growing.js";
import { Proxy } from "../../test/proxy.js";
import { suite } from "../../test/suite.js";
import { browser, button, fileOf, inTimeline, node, open, person, stop } from "./support.js";

const { OUT } = process.env;
const [width, height, gap] = [360, 780, 16];
const inManual = ["list", "room", "cards", "actions"];
const english = {
  ada: "Ada Lovelace", bob: "Bob Okafor", mei: "Mei Chen", noor: "Noor Haddad", hike: "Weekend hike",
  club: "Book club", release: "Release planning", lunch: "See you at one", next: "Next up: Middlemarch",
  thanks: "Thanks, that fixed it!", ridge: "The ridge last autumn. The same way again?",
  yes: "Yes! And down by the **lake** this time.", hut: "can you book the hut for lunch?",
  done: "Done, a table for four",
  plan: "**The plan**\n1. Freeze on Monday\n2. Run `make test`", when: "When do we ship?", monday: "Monday",
  friday: "Thursday", notes: "Release notes", file: "Checklist.pdf", place: "Launch party", key: "I have the map.",
};
const arabic: typeof english = {
  ada: "ليلى حسن", bob: "عمر خالد", mei: "سارة يوسف", noor: "نور حداد", hike: "رحلة نهاية الأسبوع",
  club: "نادي الكتاب", release: "خطة الإصدار", lunch: "أراك في الواحدة", next: "الكتاب التالي: الأيام",
  thanks: "شكرًا، تم حل المشكلة!", ridge: "الجبل في الخريف الماضي. هل نسلك الطريق نفسه؟",
  yes: "نعم! وننزل عند **البحيرة** هذه المرة.", hut: "هل يمكنك حجز الغداء؟", done: "تم، طاولة لأربعة",
  plan: "**الخطة**\n1. التجميد يوم الاثنين\n2. تشغيل `make test`", when: "متى نطلق الإصدار؟", monday: "الاثنين",
  friday: "الخميس", notes: "ملاحظات الإصدار", file: "القائمة.pdf", place: "حفل الإطلاق", key: "الخريطة معي.",
};

/** Android's fonts, under the name that react-native-web asks for. */
const fonts = [["roboto", "latin", "0-5ff, U+2000-206f"], ["noto-sans-arabic", "arabic", "600-6ff"]]
  .map(([name, script, range]) => `@font-face { font-family: Roboto; font-weight: 100 900; unicode-range: U+${range};
    src: url(data:font/woff2;base64,${readFileSync(
      `native/node_modules/@fontsource-variable/${name}/files/${name}-${script}-wght-normal.woff2`, "base64")}) }`);

async function createSample(painter: Page, words: typeof english) {
  const [ada, bob, mei, noor] =
    await Promise.all([person(words.ada), person(words.bob), person(words.mei), person(words.noor)]);
  const club = await noor.createRoom(words.club, [ada.user]);
  await club.send(words.next);
  await ada.conversation(club.id).change({ muted_until: "forever" });
  await ada.with(bob.user).send(words.lunch);
  await mei.with(ada.user).send(words.thanks);

  const release = await bob.createRoom(words.release, [ada.user, mei.user]);
  await release.send(words.plan);
  const poll = await release.send({ text: words.when, poll: { options: [words.monday, words.friday] } });
  await Promise.all([ada, bob, mei].map((x, at) => x.conversation(release.id).vote(poll.seq, [at < 2 ? 1 : 0])));
  const url = "https://example.org/notes";
  const link = await ada.conversation(release.id).send(url);
  await node.backend.annotateMessage(release.id, link.seq, "preview", { data: { url, title: words.notes } });
  await mei.conversation(release.id).sendFile(fileOf(words.file, "application/pdf", new Uint8Array(48_000)));
  await mei.conversation(release.id).send({ location: { latitude: 52.52, longitude: 13.405, label: words.place } });

  const hike = await ada.createRoom(words.hike, [bob.user, mei.user]);
  const [asBob, asMei] = [bob.conversation(hike.id), mei.conversation(hike.id)];
  await hike.change({ pinned: true });
  const photo = { file: blobOf(await paintPicture(painter, "ridge.png")), width: 900, height: 450 };
  const { seq } = await asMei.sendFiles([photo], { text: words.ridge });
  await Promise.all([asBob.react(seq, "😍"), hike.react(seq, "😍"), asBob.react(seq, "👍")]);
  await hike.send({ text: words.yes, thread: seq });
  await asBob.sendFile(fileOf("voice.m4a", "audio/mp4"),
    { duration_ms: 14_000, waveform: "2060a0e0c080b0ffd0906040a0d0b07030508090c0e0a06030204070b0d09050a0c0804020" });
  await asBob.send({ text: `@a ${words.hut}`, mention_spans: [{ user: ada.user, offset: 0, length: 2 }] });
  return { ada, bob };
}

interface Scene extends Awaited<ReturnType<typeof createSample>> {
  page: Page;
  proxy: Proxy;
  words: typeof english;
}

async function tour({ page, proxy, words, ada, bob }: Scene, look: (name: string) => Promise<void>): Promise<void> {
  const inArabic = words === arabic;
  const press = (key: keyof typeof ar, label: string) => button(page, inArabic ? ar[key] as string : label).click();
  await page.getByText(words.hut).waitFor();
  await look("list");
  await button(page, new RegExp(`^${words.release}`)).click();
  await inTimeline(page, words.place).waitFor();
  await look("cards");
  await press("goBack", "Back");
  await button(page, new RegExp(`^${words.hike}`)).click();
  await page.getByRole("textbox").fill(words.done);
  await look("room");
  await press("send", "Send");
  await inTimeline(page, new RegExp(words.hut)).click({ position: { x: 100, y: 10 } });
  await look("actions");
  await press("reportMessage", "Report message");
  await look("report");
  await press("cancel", "Cancel");
  await press("attach", "Attach files");
  await press("files", "Files");
  await page.getByRole("textbox").fill("@");
  await look("composer");
  await button(page, "ridge.png").click();
  await look("viewer");
  await press("close", "Close");
  await button(page, inArabic ? /^رد/ : "1 reply").click();
  await look("thread");
  await press("goBack", "Back");
  await press("goBack", "Back");
  await page.getByRole("searchbox").fill(words.next.split(" ")[0]!);
  await page.getByRole("heading").nth(1).waitFor();
  await look("search");
  await press("cancel", "Cancel");
  await button(page, new RegExp(`^${words.bob}`)).click();
  await node.backend.putAppWords("refuse", new Blob(["weeds"]));
  await page.getByRole("textbox").fill("weeds");
  await press("send", "Send");
  await page.getByRole("alert").waitFor();
  await node.backend.putAppWords("refuse", new Blob([""]));
  await grow(bob, bob.with(ada.user), async function* () {
    yield `${words.plan}\n\n> ${words.key}\n\n\`\`\`\nmake release\n\`\`\``;
    await press("record", "Record a voice message");
    await look("streaming");
  }());
  await press("goBack", "Back");
  await bob.createRoom(words.place, [ada.user]);
  await button(page, new RegExp(`^${words.place}`)).click();
  await look("empty");
  await press("goBack", "Back");
  proxy.goDown();
  await button(page, new RegExp(`^${words.club}`)).click({ delay: 800 });
  await look("offline");
}

suite("screenshots", stop, () => {
  for (const [name, look] of Object.entries({ light: {}, dark: { theme: "dark" }, arabic: { lang: "ar" } }))
    test(name, async () => {
      const words = name === "arabic" ? arabic : english;
      const sheet = await browser.newPage();
      const sample = await createSample(sheet, words);
      const proxy = await new Proxy(Number(new URL(node.url).port)).start();
      const page = await open(sample.ada, { url: proxy.url, look: { ...look, insets: { top: 12, bottom: 8 } } },
        { viewport: { width, height }, deviceScaleFactor: 2 });
      await page.addStyleTag({ content: fonts.join("") });
      const pictures = new Map<string, string>();
      await tour({ ...sample, page, proxy, words }, async screen => {
        await page.waitForTimeout(1000); // Names, pictures and receipts follow.
        pictures.set(screen, (await page.screenshot({ caret: "hide" })).toString("base64"));
      });
      const shown = OUT ? [...pictures.keys()] : inManual;
      await sheet.setViewportSize({ width: 4 * (width + gap) + gap, height: shown.length / 4 * (height + gap) + gap });
      await sheet.setContent(`<!doctype html>
        <body style="display: flex; flex-wrap: wrap; gap: ${gap}px; margin: ${gap}px; background: #c9ced8">
        ${shown.map(screen => `<img src="data:image/png;base64,${pictures.get(screen)}" width="${width}"
          style="border-radius: 20px">`).join("")}`);
      const devtools = await sheet.context().newCDPSession(sheet);
      const { data } = await devtools.send("Page.captureScreenshot", { format: OUT ? "png" : "webp", quality: 88 });
      writeFileSync(OUT ? `${OUT}/${name}.png` : `../docs/build/react-native-${name}.webp`, data, "base64");
    });
});
