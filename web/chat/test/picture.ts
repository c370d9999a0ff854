import type { Page } from "playwright-core";

import type { TestFile } from "./visitor.js";

/** Hills at dusk, 900 by 450 pixels. */
export async function paintPicture(page: Page, name = "hills.png"): Promise<TestFile> {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 900, height: 450 });
    const context = canvas.getContext("2d")!;
    for (const [colour, path] of Object.entries({
      "#f9d9b4": "M0 0h900v450H0",
      "#fff6e3": "M640 70a60 60 0 1 0 1 0",
      "#b4a5c4": "M0 250 150 130l110 80 130-120 190 160 130-60 190 90v170H0",
      "#7480ad": "M0 320l210-90 200 90 160-50 180 60 150-70v190H0",
      "#3c4f78": "M0 370q220-60 450 10t450-20v90H0",
    })) {
      context.fillStyle = colour;
      context.fill(new Path2D(path));
    }
    return canvas.toDataURL();
  });
  return { name, mimeType: "image/png", buffer: Buffer.from(url.split(",")[1]!, "base64") };
}
