// Makes the manual's pictures. Each has a scene on a desktop in light colours, and on a phone in dark ones:
//
//   [OUT=folder] [SCHEMES=dark,light] web/test/run.sh examples/gallery/pictures.ts

import { writeFileSync } from "node:fs";

import { openBrowser } from "../../test/browser.js";
import { scenes } from "./pages.js";
import { openGallery } from "./gallery.js";

const { OUT = "../docs/build", SCHEMES = "light,dark" } = process.env;
const [onDesktop, onPhone] = SCHEMES.split(",") as ("light" | "dark")[];
const [desktopWidth, phoneWidth, height] = [960, 360, 620];
const [gallery, browser] = await Promise.all([openGallery(), openBrowser()]);

async function picture(scene: string, isPhone: boolean): Promise<string> {
  const page = await browser.newPage({
    viewport: { width: isPhone ? phoneWidth : desktopWidth, height }, colorScheme: isPhone ? onPhone : onDesktop,
    hasTouch: isPhone, reducedMotion: "reduce", locale: "en-GB",
  });
  await page.goto(`${gallery.url}/${scene}`);
  if (scene === "desk" || (scene === "support" && !isPhone))
    await page.locator(".launcher").click();
  if (scene === "desk")
    await page.locator("textarea").fill("Do you ship to Riga?");
  if (scene === "desk" && isPhone)
    await page.locator(".button-send").click();
  await page.locator(scene === "support" && isPhone ? ".badge" : "ol:not([aria-busy=true]) .message").first().waitFor();
  await page.waitForTimeout(1000); // Names, receipts and the data of rooms follow.
  const png = await page.screenshot();
  await page.close();
  return `<img src="data:image/png;base64,${png.toString("base64")}" style="border-radius: 12px">`;
}

const sheet = await browser.newPage({ viewport: { width: desktopWidth + phoneWidth + 48, height: height + 32 } });
const devtools = await sheet.context().newCDPSession(sheet);
for (const { name } of scenes) {
  const phone = await picture(name, true); // It comes first, while the bubble still has unread messages.
  await sheet.setContent(`<!doctype html><body style="display: flex; gap: 16px; margin: 16px; background: #c9ced8">
    ${await picture(name, false)}${phone}`);
  const { data } = await devtools.send("Page.captureScreenshot", { format: "webp", quality: 85 });
  writeFileSync(`${OUT}/gallery-${name}.webp`, data, "base64");
}
await Promise.all([browser.close(), gallery.stop()]);
